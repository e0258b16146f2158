// SPDX-License-Identifier: GPL-3.0-or-later
// The part of MainWindow that starts and opens studies, and that returns to the user's last work.
#include "ui/shell/main_window.h"

#include "ui/common/message_bar.h"
#include "ui/documents/ongoing_work.h"
#include "ui/documents/recovery.h"
#include "ui/documents/scenario_files.h"
#include "ui/run/run_bar.h"
#include "ui/shell/actions.h"
#include "ui/study/study_screen.h"

namespace gossip::ui {

QWidget* MainWindow::makeStudy()
{
    m_study = new StudyScreen(m_workspace);
    StudySession* session = &m_study->session();
    m_files->addToRecentOnStart(&session->experiment());
    connect(m_actions->study, &QAction::triggered, this, &MainWindow::startStudy);
    connect(m_study, &StudyScreen::startRequested, this, &MainWindow::startStudy);
    connect(m_study, &StudyScreen::resumeRequested, this, [this, session] {
        m_work->afterEndingRun(tr("End it and run the study"), [session] { session->resume(); });
    });
    connect(m_study, &StudyScreen::dataRequested, this, [this] {
        showData();
        setPage(Page::prepare);
    });
    connect(m_study, &StudyScreen::trainingRequested, this, [this](const gossip::Scenario& scenario) {
        m_files->openScenario(scenario, tr("Scenario of the study"), [this] { m_workspace->start(); });
    });
    connect(m_files, &ScenarioFiles::studyOpened, this, [this, session](const QString& folder) {
        m_messageBar->hide();
        if (!session->open(folder)) {
            m_messageBar->showError(tr("A study is running. Wait until the study has finished, or cancel it."));
        }
        setPage(Page::study);
    });
    connect(session, &StudySession::changed, this, &MainWindow::refreshTitle);
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &MainWindow::refreshRunBar);
    return m_study;
}

void MainWindow::startStudy()
{
    m_work->afterEndingRun(tr("End it and run the study"), [this] {
        if (m_study->session().start()) {
            m_messageBar->hide();
            setPage(Page::study);
        }
    });
}

/// The run bar is about the scenario being edited, which need not be the study's.
void MainWindow::refreshRunBar()
{
    m_runBar->setVisible(page() != Page::study || m_workspace->run()->isActive());
}

bool MainWindow::openLastWork()
{
    const QString path = m_recovery->find() ? QString() : ScenarioFiles::lastWorkIfAvailable();
    openAtStart(path);
    return !path.isEmpty();
}

}  // namespace gossip::ui
