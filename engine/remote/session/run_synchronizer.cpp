// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/run_synchronizer.h"

#include <cmath>

namespace gossip::remote {

void RunSynchronizer::applyNewEntries()
{
    for (const LogEntry& entry : m_roster.log.entries(m_appliedCount)) {
        ++m_appliedCount;
        // Once the run is ending, m_isStopped must keep its value. A later entry must not clear it, and a later stop
        // must not set it in a process that is already leaving.
        if (m_run.isEnding()) {
            continue;
        }
        // A checkpoint may already contain the effect of a command. It holds no pause or stop, so flow commands are
        // always applied again.
        if (!std::holds_alternative<FlowCommand>(entry.command)) {
            const bool isNew = m_appliedIds.insert(entry.id).second;
            if (!isNew) {
                continue;
            }
        }
        m_isStopped = entry.endsRun();
        m_run.scheduler.catchUp(entry.atS);
        m_run.engine.apply(entry.command, entry.atS);
    }
}

bool RunSynchronizer::isLeaving() const
{
    return m_run.scheduler.endReason() == EndReason::requested && !m_isStopped;
}

bool RunSynchronizer::catchUpWith(const StatusReport& report)
{
    applyNewEntries();
    // With different logs, catching up could move the clock past the time of a command that has not arrived yet.
    if (report.logDigest != m_roster.log.digest() || !isValidMessageTime(report.timeS) || m_run.isEnding()) {
        return false;
    }
    m_run.scheduler.catchUp(report.timeS);
    return true;
}

void RunSynchronizer::synchronizeClock(RemoteProcess& node, SessionPhase ownPhase)
{
    constexpr std::size_t kMaxClockSamples = 16;
    const StatusReport& report = node.report;
    if (!catchUpWith(report)) {
        return;
    }
    const bool areBothRunning = report.phase == SessionPhase::running && ownPhase == SessionPhase::running;
    if (!report.echoS || !areBothRunning) {
        return;
    }
    // This is Cristian's algorithm: the report is assumed to have traveled for half the round-trip time.
    const double oneWayS = std::abs(node.lastReportS - *report.echoS) / 2;
    node.clockSamples.push_back({.errorS = oneWayS, .offsetS = report.timeS + oneWayS - m_run.scheduler.now()});
    if (node.clockSamples.size() > kMaxClockSamples) {
        node.clockSamples.pop_front();
    }
}

}  // namespace gossip::remote
