// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/node_directory.h"

#include <utility>

namespace gossip {

namespace {

StepStatistics tallyIncrement(const StepStatistics& before, const StepStatistics& now)
{
    const bool beganAnew = now.lossCount < before.lossCount;
    return beganAnew
               ? now
               : StepStatistics{now.lossSum - before.lossSum, now.lossCount - before.lossCount,
                                now.stalenessSum - before.stalenessSum, now.stalenessShare - before.stalenessShare};
}

}  // namespace

std::vector<NodeReport> NodeDirectory::localReports(double nowS) const
{
    std::vector<NodeReport> reports;
    for (const auto& replica : m_nodes.replicas) {
        if (m_nodes.placement.isLocal(replica->id)) {
            const Lock lock(replica->mutex);
            const ProtocolState shown = replica->protocol->state();
            reports.push_back({.node = replica->id,
                               .state = replica->state,
                               .suspended = replica->suspended,
                               .waitedS = replica->waitedUntil(nowS),
                               .newestLoss = replica->newestLoss,
                               .tally = StepStatistics(replica->earlierTally) += replica->tally,
                               .inbox = shown.inbox,
                               .weight = shown.weight,
                               .probability = shown.probability});
        }
    }
    return reports;
}

std::vector<std::uint64_t> NodeDirectory::steps() const
{
    return {m_nodes.stepsByNode.begin(), m_nodes.stepsByNode.end()};
}

void NodeDirectory::updateProxy(const NodeReport& report, std::uint64_t unreachableHosts, double nowS)
{
    Replica& proxy = m_nodes.at(report.node);
    const Lock lock(proxy.mutex);
    NodeReport& newest = static_cast<ProxyProtocol&>(*proxy.protocol).newest;
    proxy.tally += tallyIncrement(newest.tally, report.tally);
    newest = report;
    proxy.state = report.state;
    proxy.suspended = report.suspended;
    proxy.suspendedSinceS = nowS;
    proxy.waitedS = report.waitedS;
    proxy.newestLoss = report.newestLoss;
    proxy.unreachableHosts = unreachableHosts;
}

void NodeDirectory::updateSteps(int node, std::uint64_t steps, double nowS)
{
    Replica& replica = m_nodes.at(node);
    if (steps <= replica.steps) {
        return;
    }
    const Lock lock(replica.mutex);
    if (steps > replica.steps && (!m_nodes.placement.isLocal(node) || replica.state == ReplicaState::crashed)) {
        m_nodes.steps.addRemote(steps - replica.steps.exchange(steps));
        m_nodes.lastProgressS = nowS;
    }
}

void NodeDirectory::markHostDown(int host)
{
    for (const auto& replica : m_nodes.replicas) {
        if (m_nodes.placement.host(replica->id) == host) {
            const Lock lock(replica->mutex);
            if (replica->state != ReplicaState::diverged) {  // The outcome of the run still depends on it.
                replica->state = ReplicaState::crashed;
            }
            replica->suspended = false;
        }
    }
}

void NodeDirectory::setRemoteModel(int node, FlatArray x)
{
    Replica& proxy = m_nodes.at(node);
    const Lock lock(proxy.mutex);
    proxy.x = std::move(x);
    proxy.hasFreshModel = true;
}

}  // namespace gossip
