// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/documents/ongoing_work.h"

#include <QDir>
#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

OngoingWork::OngoingWork(Workspace* workspace, QWidget* window)
    : QObject(window),
      m_workspace(workspace),
      m_window(window)
{
    // Queued, so that other receivers are notified of the end first.
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &OngoingWork::onPhaseChanged, Qt::QueuedConnection);
    connect(
        m_workspace, &Workspace::blockerCleared, this,
        [this](Workspace::Blocker blocker) {
            if (blocker == Workspace::Blocker::experiment) {
                onPhaseChanged();
            }
        },
        Qt::QueuedConnection);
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
        return ask(m_workspace->run()->isDistributed()
                       ? tr("Stop recording on this PC? The other PCs will keep running.")
                       : tr("A run is in progress. Stop it?"),
                   m_workspace->run()->folder(), acceptText);
    }
    for (const ExperimentController* experiment : m_workspace->activeExperiments()) {
        using Phase = ExperimentController::Phase;
        if (experiment->phase() == Phase::running) {
            return ask(tr("A study or comparison is running. Stop it? You can resume it later."), experiment->folder(),
                       acceptText);
        }
    }
    return true;
}

bool OngoingWork::ask(const QString& question, const QString& folder, const QString& acceptText) const
{
    QMessageBox box(QMessageBox::Question, tr("Gossip Lab"), question, QMessageBox::NoButton, m_window);
    box.setInformativeText(tr("The results so far are kept in:\n%1").arg(QDir::toNativeSeparators(folder)));
    const QPushButton* yes = box.addButton(acceptText, QMessageBox::DestructiveRole);
    QPushButton* no = box.addButton(tr("Keep running"), QMessageBox::RejectRole);
    box.setDefaultButton(no);
    box.exec();  // The run continues while the dialog is open.
    return box.clickedButton() == yes;
}

void OngoingWork::stopAll()
{
    m_workspace->run()->leave();
    for (ExperimentController* experiment : m_workspace->activeExperiments()) {
        experiment->stop();
    }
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
