// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/outage_recovery.h"

#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace gossip::remote {

void OutageRecovery::handleReport(int hostIndex, ProcessId from, const StatusReport& report, double arrivedS)
{
    const RemoteProcess& host = m_roster.hosts[std::size_t(hostIndex)];
    const bool wasOutage = host.process != from || report.stampS - host.report.stampS > m_roster.spec().silentS;
    const std::uint64_t ourSide = ~m_roster.unreachableHosts() & ~(std::uint64_t{1} << hostIndex);
    const bool isBehind = wasOutage && hasFallenBehind(host, ourSide, report);
    const bool adopts = isBehind && report.phase == SessionPhase::running && !m_run.isEnding();
    if (isBehind) {
        m_fellBehindS = arrivedS;
        m_endsBehind = !adopts;
    }
    if (adopts) {
        m_run.withChannelContext([&](const auto& turn) { turn.group.lifecycle().discardModels(ourSide, turn.nowS); });
        m_outdatedHosts = ourSide;
    }
}

/// A request for a model is answered only by a host that hears this one, so requests follow the changes of that set.
void OutageRecovery::requestModelsIfDue()
{
    if (m_roster.isObserver() || m_run.isEnding()) {
        return;
    }
    std::uint64_t up = 0;
    std::uint64_t listening = 0;
    for (std::size_t index = 0; index < m_roster.hosts.size(); ++index) {
        const RemoteProcess& host = m_roster.hosts[index];
        up |= std::uint64_t(host.isUp()) << index;
        listening |= std::uint64_t(host.isUp() && (host.report.unreachableHosts >> m_roster.role.host & 1U) == 0)
                     << index;
    }
    if (const std::uint64_t changed = std::exchange(m_listeningHosts, listening) ^ listening; changed != 0) {
        m_run.withChannelContext([changed](const auto& turn) {
            turn.group.lifecycle().repeatStateRequests(changed, turn.nowS, turn.outbox);
        });
    }
    if (m_outdatedHosts != 0 && ((listening & ~m_outdatedHosts) != 0 || (up & ~m_outdatedHosts) == 0)) {
        m_outdatedHosts = 0;
        m_run.withChannelContext([](const auto& turn) { turn.group.lifecycle().adoptModels(turn.nowS, turn.outbox); });
    }
}

/// Returns true if, during the outage that \p report ends, the other side has trained clearly more than this one: this
/// PC was frozen, or cut off with a minority. Mixing its models in would then undo part of the others' progress. Sides
/// of similar size merge as their protocol has it.
/// \param ourSide  Bit mask of this host and the others that it is already connected to.
bool OutageRecovery::hasFallenBehind(const RemoteProcess& host, std::uint64_t ourSide, const StatusReport& report) const
{
    constexpr double kClearlyMore = 1.4;
    const Scenario& scenario = m_roster.log.run.scenario;
    // Workers that wait for each other indefinitely cannot get ahead.
    if (!m_run.engine.setup().net || m_roster.isObserver() || m_fellBehindS > host.lastReportS ||
        effectiveTimeout(scenario.protocol) == 0.0 || m_run.group().isTrainingAlone() ||
        std::ranges::none_of(report.replicas,
                             [](const ReplicaReport& replica) { return replica.state == ReplicaState::running; })) {
        return false;
    }
    const std::vector<std::uint64_t> known = m_run.group().directory().steps();
    double ours = 0.0;
    double theirs = 0.0;
    for (std::size_t replica = 0; replica < known.size(); ++replica) {
        const bool isOurSide = (ourSide >> m_roster.hostOf[replica] & 1U) != 0;
        const auto before = double(host.stepsAtReport.empty() ? std::min(known[replica], report.steps[replica])
                                                              : host.stepsAtReport[replica]);
        (isOurSide ? ours : theirs) +=
            std::max(0.0, double(isOurSide ? known[replica] : report.steps[replica]) - before);
    }
    return theirs > kClearlyMore * ours + scenario.workers.count;
}

}  // namespace gossip::remote
