// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/main_window.h"

#include <QWidget>

class QMenu;

namespace gossip::ui {

class ComparePage;
class DataPage;
class LabPage;
class MessageBar;
class TopRow;

/// Everything that the main window normally shows, in one language: the top row, the message bar and the pages.
class WindowContent : public QWidget {
    Q_OBJECT
public:
    /// All arguments must outlive the widget.
    WindowContent(MainWindow& mainWindow, WindowSessions& sessions, Language& language);

    [[nodiscard]] MainWindow::Page page() const;
    void setPage(MainWindow::Page shown);
    [[nodiscard]] MessageBar& messageBar() { return *m_messageBar; }

protected:
    bool focusNextPrevChild(bool isNext) override;

private:
    void clearMessages();
    void makePages();
    void makePcsPage();
    void makeMenus(MainWindow& mainWindow, Language& language);
    void fillExports(QMenu* menu);
    void showInLab(const Scenario& scenario);
    void confirmSaved(const QString& path, const QStringList& warnings = {});

    WindowSessions& m_sessions;
    TopRow* m_topRow;
    MessageBar* m_messageBar;
    QStackedWidget* m_pages;
    LabPage* m_labPage = nullptr;
    DataPage* m_dataPage = nullptr;
    ComparePage* m_comparePage = nullptr;
};

}  // namespace gossip::ui
