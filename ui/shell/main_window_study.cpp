// SPDX-License-Identifier: GPL-3.0-or-later
// The part of MainWindow that handles the Start page, the demo and studies.
#include "ui/shell/main_window.h"

#include "ui/common/message_bar.h"
#include "ui/data/import/run_duration_estimator.h"
#include "ui/data/study/study_screen.h"
#include "ui/documents/ongoing_work.h"
#include "ui/documents/scenario_files.h"
#include "ui/results/results_page.h"
#include "ui/run/run_bar.h"
#include "ui/shell/actions.h"
#include "ui/shell/start_page.h"

#include <QScopedValueRollback>

#include <utility>

namespace gossip::ui {

namespace {

/// A study trains many times, so the demo trains on a quarter as many samples as the example does.
gossip::Scenario shortenedForDemo(gossip::Scenario example)
{
    example.stop.steps = 1500;
    example.training.batch = 8;
    example.training.learningRate = 0.07;
    return example;
}

}  // namespace

QWidget* MainWindow::makeStart()
{
    auto* start = new StartPage;
    connect(start, &StartPage::demoRequested, this, &MainWindow::startDemo);
    connect(start, &StartPage::dataRequested, this, &MainWindow::showData);
    connect(start, &StartPage::lessonsRequested, this, [this] { setPage(Page::learn); });
    connect(start, &StartPage::recentWorkChosen, m_files, &ScenarioFiles::openRecent);
    // Queued, so that the views have seen the start or the end of the run first.
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &MainWindow::continueDemo, Qt::QueuedConnection);
    return start;
}

/// The demo trains the first example once on the Run page, and then runs its study.
void MainWindow::startDemo()
{
    if (m_workspace->checkBlocked(Workspace::Blocker::experiment)) {
        return;
    }
    m_files->openFirstExample([this] {
        ScenarioDocument& document = *m_workspace->document();
        document.replaceWith(shortenedForDemo(document.scenario()), {});
        document.history()->clear();
        m_workspace->start();
        if (!m_workspace->run()->isActive()) {
            return;  // The start was refused, and the user's next run must not be taken for the demo.
        }
        m_demoMessage = tr("Demo: three factories train by exchanging models, never images. When the run ends, a study "
                           "compares this with training alone and with centralized training.");
    });
}

void MainWindow::continueDemo()
{
    const RunSession& run = *m_workspace->run();
    if (m_demoMessage.isEmpty()) {
        return;
    }
    if (run.isActive()) {
        if (m_messageBar->isHidden()) {
            m_messageBar->showPrompt(m_demoMessage, {});
        }
        return;
    }
    if (m_messageBar->message() == std::exchange(m_demoMessage, {})) {
        m_messageBar->hide();
    }
    // Stopping the run, editing the scenario or turning to other work ends the demo.
    const bool isWatched = page() == Page::run || page() == Page::results;
    if (isWatched && run.phase() == RunSession::Phase::ended && run.summary() != nullptr &&
        run.summary()->outcome == gossip::RunState::finished && !m_closing &&
        m_workspace->document()->history()->index() == 0) {
        startStudy();
    }
}

QWidget* MainWindow::makeStudy()
{
    m_study = new StudyScreen(m_workspace);
    StudySession* session = &m_study->session();
    m_files->addToRecentOnStart(&session->experiment());
    connect(m_actions->study, &QAction::triggered, this, &MainWindow::startStudy);
    connect(m_study, &StudyScreen::startRequested, this, &MainWindow::startStudy);
    connect(m_study, &StudyScreen::resumeRequested, this, [this, session] {
        m_work->afterEndingRun(tr("Stop and run the study"), [session] { session->resume(); });
    });
    connect(m_study, &StudyScreen::dataRequested, this, &MainWindow::showData);
    connect(m_study, &StudyScreen::trainingRequested, this, [this](const gossip::Scenario& scenario) {
        m_files->openScenario(scenario, tr("Scenario of the study"), [this] { m_workspace->start(); });
    });
    connect(m_files, &ScenarioFiles::studyOpened, this, [this, session](const QString& folder) {
        m_messageBar->hide();
        if (!session->open(folder)) {
            m_messageBar->showError(tr("A study is running. Wait for it to finish, or cancel it."));
        }
        setPage(Page::study);
    });
    connect(session, &StudySession::replaced, this, [this] { m_isStudyNewest = true; });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, [this](RunSession::Phase phase) {
        m_isStudyNewest = m_isStudyNewest && phase != RunSession::Phase::loading;
    });
    connect(session, &StudySession::changed, this, [this] {
        refreshTitle();
        showView();
        showStudyRun();
    });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &MainWindow::refreshRunBar);
    return m_study;
}

void MainWindow::startStudy()
{
    m_work->afterEndingRun(tr("Stop and run the study"), [this] {
        if (m_study->session().start()) {
            m_messageBar->hide();
            setPage(Page::study);
        }
    });
}

/// If the latest work is a study, the Results page shows the study's first gossip run. A run that the
/// user made or opened is never replaced by it.
void MainWindow::showStudyRun()
{
    const StudySession& session = m_study->session();
    if (page() != Page::results || !m_isStudyNewest || !session.hasResults() || session.isActive() ||
        session.isOutdated() || m_workspace->run()->isActive()) {
        return;
    }
    if (m_workspace->run()->hasRun() && !m_results->showsStudyRun()) {
        return;
    }
    const QString folder = QString::fromStdString(session.study()->arm(gossip::StudyArm::gossip).runFolder);
    if (folder.isEmpty()) {
        return;
    }
    const QScopedValueRollback<bool> keeping(m_keepsPage, true);
    m_workspace->run()->open(folder);
    m_results->setStudyRun(m_workspace->run()->folder());
}

/// The run bar is about the scenario being edited, so it is hidden on the pages that start something else.
void MainWindow::refreshRunBar()
{
    m_runBar->setVisible((page() != Page::start && page() != Page::study && page() != Page::compare) ||
                         m_workspace->run()->isActive());
}

}  // namespace gossip::ui
