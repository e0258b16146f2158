// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/run_synchronizer.h"

#include <cmath>

namespace gossip::remote {

void RunSynchronizer::applyNewEntries()
{
    for (const LogEntry& entry : m_roster.log.entries(m_appliedCount)) {
        ++m_appliedCount;
        const FlowCommand* flow = std::get_if<FlowCommand>(&entry.command);
        if (!m_run.isEnding() && (flow || m_appliedIds.insert(entry.id).second)) {
            m_isStopped = flow && *flow >= FlowCommand::stop;
            m_run.scheduler.catchUp(entry.atS);
            m_run.engine.apply(entry.command, entry.atS);
        }
    }
}

bool RunSynchronizer::isLeaving() const
{
    return m_run.scheduler.endReason() == EndReason::requested && !m_isStopped;
}

bool RunSynchronizer::catchUpWith(const StatusReport& report)
{
    applyNewEntries();
    const bool may = report.logDigest == m_roster.log.digest() && isValidMessageTime(report.timeS) && !m_run.isEnding();
    if (may) {
        m_run.scheduler.catchUp(report.timeS);
    }
    return may;
}

void RunSynchronizer::synchronizeClock(RemoteProcess& host, SessionPhase ownPhase)
{
    constexpr std::size_t kMaxClockSamples = 16;
    const StatusReport& report = host.report;
    if (catchUpWith(report) && report.echoS && report.phase == SessionPhase::running &&
        ownPhase == SessionPhase::running) {
        const double oneWayS = std::abs(host.lastReportS - *report.echoS) / 2;
        host.clockSamples.emplace_back(oneWayS, report.timeS + oneWayS - m_run.scheduler.now());
        if (host.clockSamples.size() > kMaxClockSamples) {
            host.clockSamples.pop_front();
        }
    }
}

}  // namespace gossip::remote
