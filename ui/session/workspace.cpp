// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/workspace.h"

namespace gossip::ui {

Workspace::Workspace(QObject* parent) : QObject(parent)
{
    // Connected first, so that it runs before any view is notified.
    connect(&m_document, &ScenarioDocument::changed, this, [this] {
        if (m_document.lastChange() != ScenarioChange::analysisOnly) {
            m_run.resetToIdle();
        }
        if (m_document.lastChange() == ScenarioChange::replaced) {
            m_run.clearFailure();
        }
    });
}

const gossip::Scenario& Workspace::scenario() const
{
    return m_run.isActive() ? m_run.scenario() : m_document.scenario();
}

void Workspace::track(ExperimentController* experiment)
{
    m_experiments.emplace_back(experiment);
    connect(experiment, &ExperimentController::phaseChanged, this,
            [this] { setBlocker(Blocker::experiment, !activeExperiments().empty()); });
}

std::vector<ExperimentController*> Workspace::activeExperiments() const
{
    std::vector<ExperimentController*> active;
    for (const QPointer<ExperimentController>& experiment : m_experiments) {
        if (experiment && experiment->isActive()) {
            active.push_back(experiment);
        }
    }
    return active;
}

void Workspace::setBlocker(Blocker blocker, bool active)
{
    if (active == hasBlocker(blocker)) {
        return;
    }
    if (active) {
        m_blockers.insert(blocker);
        Q_EMIT blockerSet(blocker);
    } else {
        m_blockers.erase(blocker);
        Q_EMIT blockerCleared(blocker);
    }
}

bool Workspace::checkBlocked(Blocker blocker)
{
    Q_EMIT commitRequested();
    const bool blocked = m_blockers.contains(blocker);
    if (blocked) {
        Q_EMIT refused(blocker);
    }
    return blocked;
}

bool Workspace::checkCanStart()
{
    return !m_run.isActive() && !checkBlocked(Blocker::invalidEntry) && !checkBlocked(Blocker::experiment) &&
           !checkBlocked(Blocker::data) && !checkBlocked(Blocker::guess);
}

void Workspace::start()
{
    if (checkCanStart()) {
        m_run.start(m_document.scenario());
    }
}

void Workspace::step()
{
    if (m_run.isActive()) {
        m_run.step();
    } else if (checkCanStart()) {
        m_run.start(m_document.scenario(), true);
    }
}

void Workspace::resumeFromCheckpoint(const QString& folder)
{
    if (m_run.isActive() || checkBlocked(Blocker::experiment)) {
        return;
    }
    if (QString why; m_document.open(folder, &why)) {
        m_run.resumeFromCheckpoint(folder, m_document.scenario());
    } else {
        Q_EMIT m_run.failed(why);
    }
}

}  // namespace gossip::ui
