// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/outage_recovery.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/workers/rank_mask.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace gossip::remote {

void OutageRecovery::handleReport(int rank, ProcessId from, const StatusReport& report, double arrivedS)
{
    const RemoteProcess& node = m_roster.nodeAt(rank);
    // The node has restarted, or its reports have had a gap.
    const bool wasOutage = node.process != from || report.stampS - node.report.stampS > m_roster.spec().silentS;
    const std::uint64_t ourSide = ~m_roster.unreachableRanks() & ~rankBit(rank);
    if (!wasOutage || !hasFallenBehind(node, ourSide, report)) {
        return;
    }
    m_fellBehindS = arrivedS;
    // Replacing the models takes a request and an answer between two running nodes. Otherwise they are kept, and only
    // left out of the final averaging.
    m_endsBehind = report.phase != SessionPhase::running || m_run.isEnding();
    if (!m_endsBehind) {
        m_run.withChannelContext(
            [&](const auto& context) { context.group.lifecycle().discardModels(ourSide, context.nowS); });
        m_outdatedRanks = ourSide;
    }
}

/// A request for a model is answered only by a node that hears this one, so requests follow the changes of that set.
void OutageRecovery::requestModelsIfDue()
{
    if (m_roster.isObserver() || m_run.isEnding()) {
        return;
    }
    std::uint64_t up = 0;
    std::uint64_t listening = 0;
    for (int rank = 0; rank < m_roster.nodeCount(); ++rank) {
        const RemoteProcess& node = m_roster.nodeAt(rank);
        if (!node.isUp()) {
            continue;
        }
        up |= rankBit(rank);
        if (!hasRank(node.report.unreachableRanks, m_roster.role.rank)) {
            listening |= rankBit(rank);
        }
    }
    const std::uint64_t changed = listening ^ m_listeningRanks;
    m_listeningRanks = listening;
    if (changed != 0) {
        m_run.withChannelContext([changed](const auto& context) {
            context.group.lifecycle().repeatStateRequests(changed, context.nowS, context.outbox);
        });
    }
    // The request waits until a node that is up to date can hear it. If all of those are gone again, waiting is of no
    // use, and the replicas rejoin without such a node.
    const bool canAskCurrentNode = (listening & ~m_outdatedRanks) != 0;
    const bool areAllOutdated = (up & ~m_outdatedRanks) == 0;
    if (m_outdatedRanks != 0 && (canAskCurrentNode || areAllOutdated)) {
        m_outdatedRanks = 0;
        m_run.withChannelContext(
            [](const auto& context) { context.group.lifecycle().adoptModels(context.nowS, context.outbox); });
    }
}

/// Returns true if, during the outage that \p report ends, the other side has trained clearly more than this one: this
/// node was frozen, or cut off with a minority. Mixing its models in would then undo part of the others' progress.
/// Sides of similar size merge as their protocol has it.
/// \param ourSide  Bit mask of this node and the others that it is already connected to.
bool OutageRecovery::hasFallenBehind(const RemoteProcess& node, std::uint64_t ourSide, const StatusReport& report) const
{
    const Scenario& scenario = m_roster.log.run.scenario;
    const bool trainsTogether =
        m_run.engine.setup().net && !m_roster.isObserver() && !m_run.group().isLocalOnlyTraining();
    // The nodes of the other side return one by one. If the models were found outdated after the last report of `node`,
    // its return ends the same outage, and must not discard the models that have been adopted since.
    const bool isAlreadyHandled = m_fellBehindS > node.lastReportS;
    if (!trainsTogether || isAlreadyHandled) {
        return false;
    }
    // Workers that wait for each other indefinitely cannot get ahead.
    const bool canGetAhead = effectiveTimeout(scenario.protocol) != 0.0;
    const bool hasRunningReplica = std::ranges::any_of(
        report.replicas, [](const ReplicaReport& replica) { return replica.state == ReplicaState::running; });
    if (!canGetAhead || !hasRunningReplica) {
        return false;
    }
    // Each side's steps are counted from the last report before the outage. If there was none, they are counted from
    // the lower of the two counts, which both sides know of.
    const std::vector<std::uint64_t> known = m_run.group().directory().steps();
    double ourSteps = 0.0;
    double theirSteps = 0.0;
    for (std::size_t replica = 0; replica < known.size(); ++replica) {
        const auto before = double(node.stepsAtReport.empty() ? std::min(known[replica], report.steps[replica])
                                                              : node.stepsAtReport[replica]);
        if (hasRank(ourSide, m_roster.rankOf[replica])) {
            ourSteps += std::max(0.0, double(known[replica]) - before);
        } else {
            theirSteps += std::max(0.0, double(report.steps[replica]) - before);
        }
    }
    // The margin of one step per worker keeps a handful of steps from deciding.
    return theirSteps > kClearlyMoreSteps * ourSteps + scenario.workers.count;
}

}  // namespace gossip::remote
