// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/lab.h"
#include "ui/window/language.h"
#include "ui/window/page_rail.h"

#include <QMainWindow>
#include <QStackedWidget>

#include <functional>

namespace gossip {
struct Lesson;
struct Remedy;
}  // namespace gossip

namespace gossip::ui {

class Actions;
class ComparePages;
class FinishedRunsPage;
class ImportPage;
class ImportSession;
class LearnPage;
class LessonLock;
class MessageBar;
class OngoingWork;
class PresenterPage;
class RacePage;
class Recovery;
class RunBar;
class RunHistory;
class RunPage;
class ScenarioFiles;
class StatusLine;
class TourBar;

/// The window: menu, run bar, page rail, pages, status line; and the state that outlives it (QSettings).
class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    /// \param language  must outlive the window
    explicit MainWindow(Language& language, QWidget* parent = nullptr);
    ~MainWindow() override;

    /// A scenario file, run folder or own data; empty: the first example.
    void openAtStart(const QString& path);
    /// Begins the tour over the first example, if this person was never offered it.
    void greet();
    void beginLesson(const gossip::Lesson& lesson);
    /// For good, see LessonLock. \param handIn  folder for the guesses
    void lockTo(const gossip::Lesson& lesson, const QString& handIn);

    [[nodiscard]] Lab& lab() { return *m_lab; }
    [[nodiscard]] Actions& actions() { return *m_actions; }
    [[nodiscard]] RunPage& runPage() { return *m_runPage; }
    [[nodiscard]] MessageBar& messages() { return *m_messages; }
    [[nodiscard]] Page page() const;

public Q_SLOTS:
    void setPage(gossip::ui::Page page);
    void present(bool on);  ///< the presenter mode, on the whole screen
    /// The session ends: the run is ended and written, unsaved edits wait for the next start, and the program ends.
    void leaveUnasked();

protected:
    void showEvent(QShowEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void makePages();
    QWidget* makeImport();
    QWidget* makeLearn();
    void connectTour();
    void showData();
    enum class Comparison { race, search, finishedRuns };  ///< as ComparePages has them
    void compare(Comparison what);
    void showImport(bool inFront);  ///< on the page Prepare: the import of own data, or the scenario's form
    void layOut();
    void connectFiles();
    void connectRun();
    void connectView();
    [[nodiscard]] QSize roomOnScreen() const;
    void fitToScreen();
    void restoreState();
    void acceptFiles();
    void offerWhatWasLeft();
    void offerBrokenRun(const QString& folder, const std::function<void()>& decided);
    void copyCommand();
    bool leadToFailure();
    void tryRemedy(const gossip::Remedy& remedy);
    void copyDiagnostics();
    void offerModel();
    void setDetailed(bool detailed);  ///< a person's choice: kept
    void showDetailed(bool detailed);
    void refreshActions();
    void refreshTitle();

    Language& m_language;
    Lab* m_lab;
    RunHistory* m_history;
    OngoingWork* m_work = nullptr;
    ScenarioFiles* m_files = nullptr;
    ImportSession* m_import;
    ImportPage* m_importPage = nullptr;
    QStackedWidget* m_prepare;  ///< the scenario's form, the import of own data
    Recovery* m_recovery;
    RunBar* m_runBar;
    MessageBar* m_messages;
    PageRail* m_rail;
    QStackedWidget* m_pages;
    QStackedWidget* m_everything;  ///< the usual window, the presenter
    RunPage* m_runPage = nullptr;
    RacePage* m_race = nullptr;
    ComparePages* m_compare = nullptr;
    FinishedRunsPage* m_finished = nullptr;
    LearnPage* m_learn = nullptr;
    TourBar* m_tour = nullptr;
    LessonLock* m_lock = nullptr;  ///< null: the window is as usual
    StatusLine* m_status = nullptr;
    PresenterPage* m_presenter = nullptr;
    Actions* m_actions;
    QString m_hindrance;     ///< the last sentence on why nothing begins
    bool m_closing = false;  ///< all is decided; what goes on is being written
};

}  // namespace gossip::ui
