// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/documents/ongoing_work.h"

#include <QDir>
#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

OngoingWork::OngoingWork(Workspace* workspace, RaceController* race, ExperimentController* sweep, QWidget* window)
    : QObject(window),
      m_workspace(workspace),
      m_race(race),
      m_sweep(sweep),
      m_window(window)
{
    // Queued, so that other receivers are notified of the end first.
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &OngoingWork::onPhaseChanged, Qt::QueuedConnection);
    connect(m_race, &RaceController::phaseChanged, this, &OngoingWork::onPhaseChanged, Qt::QueuedConnection);
    connect(m_sweep, &ExperimentController::phaseChanged, this, &OngoingWork::onPhaseChanged, Qt::QueuedConnection);
}

void OngoingWork::trackStudy(ExperimentController* study)
{
    m_study = study;
    connect(m_study, &ExperimentController::phaseChanged, this, &OngoingWork::onPhaseChanged, Qt::QueuedConnection);
}

void OngoingWork::onPhaseChanged()
{
    if (m_afterRunEnds && !m_workspace->run()->isActive()) {
        std::exchange(m_afterRunEnds, nullptr)();
    }
    if (!isActive()) {
        Q_EMIT ended();
    }
}

bool OngoingWork::confirmEnd(const QString& acceptText) const
{
    if (m_workspace->run()->isInProgress()) {
        return ask(m_workspace->run()->isDistributed() ? tr("End the recording here? The other PCs go on with the run.")
                                                       : tr("A run is going on. End it?"),
                   m_workspace->run()->folder(), acceptText, tr("Keep running"));
    }
    if (m_race->phase() == RaceController::Phase::racing) {
        return ask(tr("A race is going on. End it?"), QString::fromStdString(m_race->options().folder), acceptText,
                   tr("Keep racing"));
    }
    if (m_sweep->phase() == ExperimentController::Phase::running ||
        m_sweep->phase() == ExperimentController::Phase::paused) {
        return ask(tr("A search is going on. End it?"), m_sweep->folder(), acceptText, tr("Keep searching"));
    }
    if (m_study->phase() == ExperimentController::Phase::running) {
        return ask(tr("A study is running. End it? You can resume it later."), m_study->folder(), acceptText,
                   tr("Keep running"));
    }
    return true;
}

bool OngoingWork::ask(const QString& question, const QString& folder, const QString& acceptText,
                      const QString& rejectText) const
{
    QMessageBox box(QMessageBox::Question, tr("Gossip Lab"), question, QMessageBox::NoButton, m_window);
    box.setInformativeText(
        tr("What it has done so far stays in its folder:\n%1").arg(QDir::toNativeSeparators(folder)));
    const QPushButton* yes = box.addButton(acceptText, QMessageBox::DestructiveRole);
    QPushButton* no = box.addButton(rejectText, QMessageBox::RejectRole);
    box.setDefaultButton(no);
    box.exec();  // The run continues while the dialog is open.
    return box.clickedButton() == yes;
}

void OngoingWork::stopAll()
{
    m_workspace->run()->leave();
    m_race->stop();
    m_sweep->stop();
    m_study->stop();
}

void OngoingWork::afterEndingRun(const QString& acceptText, const std::function<void()>& then)
{
    if (m_workspace->run()->isInProgress() && !confirmEnd(acceptText)) {
        return;
    }
    if (!m_workspace->run()->isActive()) {  // The run may have ended while the dialog was open.
        return then();
    }
    m_afterRunEnds = then;
    m_workspace->run()->leave();
}

}  // namespace gossip::ui
