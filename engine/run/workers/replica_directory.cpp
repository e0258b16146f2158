// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/replica_directory.h"

#include <utility>

namespace gossip {

namespace {

/// Returns what has been added between two reports of cumulative statistics.
StepStatistics statisticsIncrement(const StepStatistics& before, const StepStatistics& now)
{
    const bool processRestarted = now.lossCount < before.lossCount;
    if (processRestarted) {
        return now;
    }
    return {.lossSum = now.lossSum - before.lossSum,
            .lossCount = now.lossCount - before.lossCount,
            .stalenessSum = now.stalenessSum - before.stalenessSum,
            .stalenessShare = now.stalenessShare - before.stalenessShare};
}

}  // namespace

std::vector<ReplicaReport> ReplicaDirectory::localReports(double nowS) const
{
    std::vector<ReplicaReport> reports;
    for (const auto& replica : m_shared.replicas) {
        if (m_shared.placement.isLocal(replica->id)) {
            const Lock lock(replica->mutex);
            const ProtocolState shown = replica->protocol->state();
            StepStatistics cumulative = replica->earlierStatistics;
            cumulative += replica->statistics;
            reports.push_back({.replica = replica->id,
                               .state = replica->state,
                               .suspended = replica->suspended,
                               .waitedS = replica->waitedUntil(nowS),
                               .newestLoss = replica->newestLoss,
                               .statistics = cumulative,
                               .inbox = shown.inbox,
                               .weight = shown.weight,
                               .probability = shown.probability});
        }
    }
    return reports;
}

std::vector<std::uint64_t> ReplicaDirectory::steps() const
{
    return {m_shared.stepsByReplica.begin(), m_shared.stepsByReplica.end()};
}

void ReplicaDirectory::updateProxy(const ReplicaReport& report, std::uint64_t unreachableRanks, double nowS)
{
    Replica& proxy = m_shared.at(report.replica);
    const Lock lock(proxy.mutex);
    ReplicaReport& newest = static_cast<ProxyProtocol&>(*proxy.protocol).newest;
    proxy.statistics += statisticsIncrement(newest.statistics, report.statistics);
    newest = report;
    proxy.state = report.state;
    proxy.suspended = report.suspended;
    // The reported time already includes the current wait so far, so waitedUntil() must add only what follows.
    proxy.suspendedSinceS = nowS;
    proxy.waitedS = report.waitedS;
    proxy.newestLoss = report.newestLoss;
    proxy.unreachableRanks = unreachableRanks;
    proxy.leftS = HUGE_VAL;
    ++m_shared.changeCount;
}

void ReplicaDirectory::updateSteps(int id, std::uint64_t steps, double nowS)
{
    Replica& replica = m_shared.at(id);
    if (steps <= replica.steps) {
        return;
    }
    const Lock lock(replica.mutex);
    const bool countsItsOwnSteps = m_shared.placement.isLocal(id) && replica.state != ReplicaState::crashed;
    if (steps > replica.steps && !countsItsOwnSteps) {
        const std::uint64_t before = replica.steps.exchange(steps);
        m_shared.steps.addRemote(steps - before);
        m_shared.lastProgressS = nowS;
    }
}

void ReplicaDirectory::markRankDown(int rank)
{
    for (const auto& replica : m_shared.replicas) {
        if (m_shared.placement.rank(replica->id) == rank) {
            const Lock lock(replica->mutex);
            if (replica->state != ReplicaState::diverged) {  // The outcome of the run still depends on it.
                replica->state = ReplicaState::crashed;
            }
            replica->suspended = false;
        }
    }
    ++m_shared.changeCount;
}

bool ReplicaDirectory::setMissedRanks(int rank, std::uint64_t missed)
{
    const bool isNew = m_shared.missedRanks[std::size_t(rank)].exchange(missed) != missed;
    m_shared.changeCount += isNew ? 1 : 0;
    return isNew;
}

void ReplicaDirectory::markRankLeft(int rank, double nowS)
{
    for (const auto& replica : m_shared.replicas) {
        if (m_shared.placement.rank(replica->id) == rank) {
            replica->leftS = nowS;
        }
    }
}

void ReplicaDirectory::setRemoteModel(int replica, FlatArray x)
{
    Replica& proxy = m_shared.at(replica);
    const Lock lock(proxy.mutex);
    proxy.x = std::move(x);
    proxy.hasFreshModel = true;
}

}  // namespace gossip
