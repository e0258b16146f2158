// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/lab.h"

namespace gossip::ui {

Lab::Lab(QObject* parent) : QObject(parent)
{
    connect(&m_document, &ScenarioDocument::changed, this, [this] {  // before any view hears of it
        if (m_document.change() != ScenarioChange::judged) {
            m_run.rest();
        }
        if (m_document.change() == ScenarioChange::replaced) {
            m_run.forgetFailure();
        }
    });
}

const gossip::Scenario& Lab::scenario() const
{
    return m_run.isActive() ? m_run.scenario() : m_document.scenario();
}

void Lab::setObstacle(Obstacle what, bool stands)
{
    if (stands == has(what)) {
        return;
    }
    if (stands) {
        m_obstacles.insert(what);
        Q_EMIT arisen(what);
    } else {
        m_obstacles.erase(what);
        Q_EMIT cleared(what);
    }
}

bool Lab::isHinderedBy(Obstacle what)
{
    Q_EMIT entriesWanted();
    const bool hindered = m_obstacles.contains(what);
    if (hindered) {
        Q_EMIT refused(what);
    }
    return hindered;
}

bool Lab::mayBegin()
{
    return !m_run.isActive() && !isHinderedBy(Obstacle::invalidEntry) && !isHinderedBy(Obstacle::race) &&
           !isHinderedBy(Obstacle::search) && !isHinderedBy(Obstacle::data) && !isHinderedBy(Obstacle::guess);
}

void Lab::start()
{
    if (mayBegin()) {
        m_run.start(m_document.scenario());
    }
}

void Lab::step()
{
    if (m_run.isActive()) {
        m_run.step();
    } else if (mayBegin()) {
        m_run.start(m_document.scenario(), true);
    }
}

void Lab::goOn(const QString& folder)
{
    if (m_run.isActive() || isHinderedBy(Obstacle::race) || isHinderedBy(Obstacle::search)) {
        return;
    }
    if (QString why; m_document.open(folder, &why)) {
        m_run.goOn(folder, m_document.scenario());
    } else {
        Q_EMIT m_run.failed(why);
    }
}

}  // namespace gossip::ui
