// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/forms/field_editor.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <array>
#include <map>
#include <optional>
#include <vector>

class QCheckBox;
class QFrame;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;

namespace gossip::ui {

class Workspace;
class PreviewPanel;
class ScenarioList;

/// The Prepare page: the list of bundled scenarios, the form for the scenario being edited, and a preview of its
/// consequences. The engine validates every input. Invalid input is reported next to its field and leaves the scenario
/// unchanged. Simple mode shows only the list and the main settings.
class PreparePage : public QWidget {
    Q_OBJECT
public:
    explicit PreparePage(Workspace* workspace, QWidget* parent = nullptr);

    void setAdvanced(bool advanced);  ///< Does not emit advancedToggled().

    /// Returns the editor for a scenario key, or null if the form is not currently showing it.
    [[nodiscard]] FieldEditor* editor(const std::string& path) const;
    /// Returns the error message of the first invalid field, or an empty string.
    [[nodiscard]] QString firstError() const;
    void revealFirstError();  ///< Scrolls to the first invalid field and focuses it.

Q_SIGNALS:
    void advancedToggled(bool advanced);
    void saveRequested();  ///< The user wants to save the scenario to a file.
    void dataRequested();  ///< The user wants to view or import a user dataset.

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeForm();
    QWidget* makeLeft();
    QWidget* makeMiddle();
    QWidget* makeRight();
    QWidget* makeNavigation();
    void connectWorkspace();
    void fillSections();
    [[nodiscard]] std::string rowsKey() const;
    void retranslate();
    void updateColumnWidths();
    void clearErrors();
    void syncWithDocument();  ///< Displays the workspace's current scenario.
    FieldEditor* updateEditors();
    void showNotes();
    void commitEntries();
    void updateInvalidEntryBlocker();  ///< Reports to the workspace whether any field is invalid.
    [[nodiscard]] FieldEditor* firstInvalidEditor() const;
    void revalidate(const std::map<std::string, std::pair<std::string, QString>>& refused);
    void apply(const std::string& path, const std::string& json);
    void loadScenario(const QString& path);
    void restoreEdits();
    void jumpTo(std::size_t section);
    void pinSection(std::size_t section);
    void highlightCurrentSection();  ///< Checks the current section's button in the navigation bar.

    struct Section {
        QFrame* frame = nullptr;
        QLabel* title = nullptr;
        QPushButton* jump = nullptr;
        std::vector<FieldEditor*> editors;
    };

    Workspace* m_workspace;
    bool m_isAdvanced = false;
    std::string m_shownRows;  ///< The rowsKey() for which the rows were made.
    std::array<Section, std::size_t(FormSection::Count)> m_sections;
    std::optional<std::size_t> m_pinnedSection;  ///< The section that the user navigated to.
    int m_undoIndexBeforeSwitch = 0;             ///< The undo stack index before another scenario was chosen.
    QWidget* m_left = nullptr;
    QFrame* m_right = nullptr;
    QLineEdit* m_find = nullptr;
    ScenarioList* m_list = nullptr;
    PreviewPanel* m_preview = nullptr;
    QScrollArea* m_scroll = nullptr;
    QLabel* m_listTitle = nullptr;
    QLabel* m_title = nullptr;
    QLabel* m_description = nullptr;
    QLabel* m_runNote = nullptr;
    QLabel* m_loadError = nullptr;
    QPushButton* m_restoreEditsButton = nullptr;
    QWidget* m_navigation = nullptr;
    QCheckBox* m_advanced = nullptr;
    QPushButton* m_save = nullptr;
    QPushButton* m_data = nullptr;
    QPointer<FieldEditor> m_revealed;
    std::string m_shownName;    ///< The name of the displayed scenario.
    bool m_isApplying = false;  ///< True while an edit from this page is being applied.
    QTimer m_revealTimer;       ///< Defers scrolling until the layout has made space for the error message.
    QTimer m_previewTimer;      ///< Partitions the images (up to 60,000) only once per burst of edits.
};

}  // namespace gossip::ui
