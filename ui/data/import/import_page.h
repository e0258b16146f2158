// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"
#include "ui/session/workspace.h"

#include <QWidget>

#include <optional>
#include <string>

class QLabel;
class QMenu;
class QProgressBar;
class QPushButton;
class QStackedWidget;

namespace gossip::ui {

class ImportClasses;
class ImportColumns;
class ImportWarnings;
class ImportImages;
class ImportLevels;
class ImportAssignments;
class ImportProposal;
class ImportSplit;

/// The page for inspecting a user dataset before training: its content, its warnings and the proposed training
/// settings.
/// The page is synchronized with the workspace's scenario document in both directions: the document receives every
/// change as soon as the scan is complete, and the page follows edits made elsewhere. Until another scenario is chosen,
/// a run can start only with the settings shown here.
class ImportPage : public QWidget {
    Q_OBJECT
public:
    /// \p workspace and \p session must outlive the page.
    ImportPage(Workspace* workspace, ImportSession* session, QWidget* parent = nullptr);

    /// Opens the data at \p path.
    /// \param folders  The subfolders to use as classes; empty for all.
    void open(const QString& path, const QStringList& folders = {});
    /// Opens the data of a scenario, unless the page already shows it.
    void open(const gossip::Scenario& scenario);
    /// Returns why training cannot start yet, or an empty string if it can.
    [[nodiscard]] QString blockingReason() const;

Q_SIGNALS:
    void studyRequested();
    void trainingRequested();      ///< Requests a single run.
    void scenarioFormRequested();  ///< Requests the form of the whole scenario, which now uses this data.

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QPushButton* makeBackButton(QWidget* parent);
    QWidget* makeNotice();
    QWidget* makeContent();
    QWidget* makeHeader();
    QWidget* makeOverview();
    void connectSignals();
    void refresh();
    void refreshHeader();
    void applyExternalEdits();  ///< Adopts changes that were made to the document on another page.
    void loadFromDocument();
    void writeToDocument();  ///< Writes the shown settings to the workspace's document.
    void deactivate();       ///< Called when another scenario replaces this one.
    [[nodiscard]] std::string documentUndoKey() const;
    void showProgress(double share);
    void updateStartBlocker();  ///< Reports to the workspace whether anything prevents training on this data.
    void commitEditors();       ///< Commits the text that is being typed.
    void setExcluded(const std::vector<std::size_t>& samples, bool out);
    void showWarning(std::size_t warningIndex);
    void showOverview();
    void chooseFolder();
    void chooseFile();
    void relocateSource();  ///< Asks for the new location of data that has moved.
    void retranslate();
    [[nodiscard]] QString countsText() const;

    Workspace* m_workspace;
    ImportSession* m_session;
    /// The page's scenario at the last synchronization with the document.
    std::optional<gossip::Scenario> m_lastSynced;
    /// True if the data is being read for the document, whose settings then take precedence.
    bool m_isOpenedFromDocument = false;
    bool m_isLoadingFromDocument = false;
    bool m_isWritingToDocument = false;
    bool m_ownsScenario = false;              ///< True while the page's data defines the window's scenario.
    std::string m_documentDatasetPath;        ///< The `dataset.path` that identifies a document as using this data.
    std::vector<QPushButton*> m_backButtons;  ///< They return to the scenario form.
    QStackedWidget* m_stack = nullptr;        ///< Switches between the notice and the content.
    QLabel* m_title = nullptr;
    QLabel* m_pathLabel = nullptr;
    QPushButton* m_otherDataButton = nullptr;
    QMenu* m_otherMenu = nullptr;
    QPushButton* m_assignmentsButton = nullptr;
    QWidget* m_rescanBar = nullptr;  ///< Shown during a rescan or after it has failed.
    QLabel* m_rescanText = nullptr;
    QProgressBar* m_rescanProgress = nullptr;
    QPushButton* m_rescanCancel = nullptr;
    QStackedWidget* m_views = nullptr;  ///< Switches between the overview, the images and the assignments.
    ImportWarnings* m_warnings = nullptr;
    ImportLevels* m_levels = nullptr;
    ImportColumns* m_columns = nullptr;
    ImportClasses* m_classes = nullptr;
    ImportSplit* m_split = nullptr;
    ImportImages* m_images = nullptr;
    ImportAssignments* m_assignments = nullptr;
    ImportProposal* m_proposal = nullptr;
};

}  // namespace gossip::ui
