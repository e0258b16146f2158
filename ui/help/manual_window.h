// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/help/manual.h"

#include <QWidget>

#include <array>

class QLabel;
class QLineEdit;
class QPushButton;
class QTextBrowser;
class QTreeWidget;
class QTreeWidgetItem;

namespace gossip::ui {

/// The window that displays the manual, with the table of contents and the search on the left and a chapter on the
/// right.
class ManualWindow : public QWidget {
    Q_OBJECT
public:
    /// Returns the HTML reference of the controls that a window has now, in the current language.
    using ControlsReference = QString (*)(const QWidget* window);

    /// Opens or raises the manual of \p window at the section on \p control, or at the beginning if \p control is null.
    static void open(QWidget* window, const QWidget* control, ControlsReference controls);

    [[nodiscard]] QTextBrowser* page() const { return m_page; }

private:
    explicit ManualWindow(QWidget* window, ControlsReference controls);
    void layOut();
    void reloadManual();  ///< Regenerates the manual from the main window's current controls.
    void fillContents();
    void retranslate();
    void applyTheme();             ///< Sets the colors and the text size.
    void filterContents();         ///< Shows only the sections that contain all search terms, or says that none does.
    void syncContentsSelection();  ///< Selects the displayed section in the table of contents.
    void highlightSearchTerms();
    void showSection(QTreeWidgetItem* section);
    [[nodiscard]] QStringList searchTerms() const;
    [[nodiscard]] QTreeWidgetItem* bestHit() const;

    enum Button { back, forward, smaller, larger, kButtons };

    ControlsReference m_controls;
    Manual m_manual;
    QLineEdit* m_find;
    QLabel* m_noHits;
    QTreeWidget* m_contents;
    std::array<QPushButton*, kButtons> m_buttons{};
    QTextBrowser* m_page;
};

}  // namespace gossip::ui
