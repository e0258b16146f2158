// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/language.h"
#include "ui/common/page_rail.h"
#include "ui/session/workspace.h"

#include <QMainWindow>
#include <QStackedWidget>

#include <functional>

namespace gossip {
struct Lesson;
struct Remedy;
}  // namespace gossip

namespace gossip::ui {

class Actions;
class FinishedRunsPage;
class ImportPage;
class ImportSession;
class LearnPage;
class LessonLock;
class MessageBar;
class OngoingWork;
class PreparePage;
class PresenterPage;
class Recovery;
class ResultsPage;
class RunBar;
class RunHistory;
class RunPage;
class ScenarioFiles;
class StatusLine;
class StudyPresenter;
class StudyScreen;

/// The main window: menus, run bar, page rail, pages and status line. It stores its state in QSettings.
class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    /// \param language  Must outlive the window.
    explicit MainWindow(Language& language, QWidget* parent = nullptr);
    ~MainWindow() override;

    /// Opens a scenario file, run folder, experiment folder or user dataset at startup, and shows its page.
    void openAtStart(const QString& path);
    /// Shows the Start page, and opens what the user last worked on behind it. If that is gone, or if there is work to
    /// recover, opens the first example instead.
    void openLastWork();
    void beginLesson(const gossip::Lesson& lesson);
    /// Permanently locks the window to a lesson; see LessonLock.
    /// \param submissionFolder  The folder to which guesses are submitted.
    void lockTo(const gossip::Lesson& lesson, const QString& submissionFolder);

    [[nodiscard]] Workspace& workspace() { return *m_workspace; }
    [[nodiscard]] Actions& actions() { return *m_actions; }
    [[nodiscard]] RunPage& runPage() { return *m_runPage; }
    [[nodiscard]] MessageBar& messageBar() { return *m_messageBar; }
    [[nodiscard]] Page page() const;

public Q_SLOTS:
    void setPage(gossip::ui::Page page);
    void setPresenterMode(bool on);  ///< Presenter mode shows the current page alone, on the full screen.
    /// Quits without prompting because the desktop session is ending. The run is stopped and written, and unsaved edits
    /// are kept for the next start.
    void quitWithoutPrompt();

protected:
    void showEvent(QShowEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void makePages();
    QWidget* makeStart();
    void startDemo();
    void continueDemo();
    QWidget* makeImport();
    QWidget* makeStudy();
    void startStudy();
    void showStudyRun();
    void refreshRunBar();
    QWidget* makeLearn();
    void showData();
    void showView();
    void showImport(bool inFront);  ///< Switches the Prepare page between the dataset import and the scenario form.
    void layOut();
    void connectFiles();
    void connectRun();
    void connectView();
    [[nodiscard]] QSize availableScreenSize() const;
    void fitToScreen();
    void restoreSettings();
    void enableFileDrops();
    void offerRecovery();
    void offerInterruptedRun(const QString& folder, const std::function<void()>& decided);
    void copyCommand();
    bool showFailure();
    void showFailureOrWarning();
    void tryRemedy(const gossip::Remedy& remedy);
    void copyDiagnostics();
    void showModelExport();
    void setAdvanced(bool advanced);  ///< Applies the user's choice and stores it in the settings.
    void showMode(bool advanced);
    void refreshActions();
    void refreshTitle();

    Language& m_language;
    Workspace* m_workspace;
    RunHistory* m_history;
    OngoingWork* m_work = nullptr;
    ScenarioFiles* m_files = nullptr;
    ImportSession* m_import;
    ImportPage* m_importPage = nullptr;
    QStackedWidget* m_prepare;  ///< Holds the scenario form and the dataset import page.
    Recovery* m_recovery;
    RunBar* m_runBar;
    MessageBar* m_messageBar;
    PageRail* m_rail;
    QStackedWidget* m_pages;
    QStackedWidget* m_rootStack;  ///< Holds the normal view and the presenter views.
    PreparePage* m_form = nullptr;
    ResultsPage* m_results = nullptr;
    StudyScreen* m_study = nullptr;
    RunPage* m_runPage = nullptr;
    FinishedRunsPage* m_finished = nullptr;
    LearnPage* m_learn = nullptr;
    LessonLock* m_lock = nullptr;  ///< Null unless the window is locked to a lesson.
    StatusLine* m_status = nullptr;
    PresenterPage* m_presenter = nullptr;
    StudyPresenter* m_studyPresenter = nullptr;
    Actions* m_actions;
    QString m_blockerMessage;  ///< The last message that explained why a run cannot start.
    QString m_demoMessage;     ///< Explains the demo. Empty unless the run of the demo is active.
    bool m_isPresenting = false;
    bool m_isStudyNewest = false;  ///< A study has been started or opened since the last run.
    bool m_keepsPage = false;      ///< True while a run is opened without switching to the Run page.
    bool m_closing = false;        ///< Closing is confirmed, and the active work is writing its files.
};

}  // namespace gossip::ui
