// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/roster.h"

#include "engine/run/workers/presence.h"
#include "engine/run/workers/rank_mask.h"

#include <algorithm>

namespace gossip::remote {

bool Roster::holds(int rank, int replica) const
{
    return std::size_t(replica) < rankOf.size() && rankOf[std::size_t(replica)] == rank;
}

bool Roster::isInitialNode() const
{
    return std::ranges::any_of(log.manifest.initialNodes,
                               [this](const auto& each) { return each.second == role.process; });
}

std::uint64_t Roster::unreachableRanks() const
{
    std::uint64_t unreachable = 0;
    for (int rank = 0; rank < nodeCount(); ++rank) {
        if (rank != role.rank && !nodeAt(rank).isUp()) {
            unreachable |= rankBit(rank);
        }
    }
    return unreachable;
}

std::uint64_t Roster::missedRanks(double nowS) const
{
    std::uint64_t missed = unreachableRanks();
    for (int rank = 0; rank < nodeCount(); ++rank) {
        if (rank != role.rank && nowS - nodeAt(rank).lastReportS > kMissedHeartbeats * 1e-3 * spec().heartbeatMs) {
            missed |= rankBit(rank);
        }
    }
    return missed;
}

bool Roster::hearsAllThatOthersHear() const
{
    const std::uint64_t unheard = unreachableRanks();
    return std::ranges::none_of(nodes, [unheard](const RemoteProcess& node) {
        const std::uint64_t heardOnlyThere = unheard & ~node.report.unreachableRanks;
        return node.isUp() && heardOnlyThere != 0;
    });
}

bool Roster::isHeardByLeader(int rank) const
{
    const RemoteProcess& leader = nodes.front();
    return leader.isUp() && !hasRank(leader.report.unreachableRanks, rank);
}

bool Roster::hasLostLink() const
{
    std::uint64_t running = 0;
    std::uint64_t noLongerHeard = 0;
    for (int rank = 0; rank < nodeCount(); ++rank) {
        const RemoteProcess& node = nodeAt(rank);
        if (node.isUp() && node.report.phase == SessionPhase::running) {
            running |= rankBit(rank);
            noLongerHeard |= node.report.unreachableRanks & node.heardRanks;
        }
    }
    return (running & noLongerHeard) != 0;
}

double Roster::pushFactor() const
{
    constexpr double kMinImbalance = 1.5;  // The sum-weights make up for less.
    const bool linksAllWorkers = log.run.scenario.topology.id == TopologySpec().id;
    if (isObserver() || !linksAllWorkers) {
        return 1.0;
    }
    // If each worker pushes once, to a random peer that it reaches, one worker of this node receives this many pushes.
    double received = 0.0;
    for (int rank = 0; rank < nodeCount(); ++rank) {
        const bool isOwn = rank == role.rank;
        const std::uint64_t unreachable = isOwn ? unreachableRanks() : nodeAt(rank).report.unreachableRanks;
        const bool pushesHere = isOwn || (nodeAt(rank).isUp() && !hasRank(unreachable, role.rank));
        const auto peers = std::ranges::count_if(rankOf, [&](int other) { return !hasRank(unreachable, other); }) - 1;
        if (!pushesHere || peers < 1) {
            continue;
        }
        auto senders = std::ranges::count(rankOf, rank);
        if (isOwn) {
            --senders;  // No worker pushes to itself.
        }
        received += double(senders) / double(peers);
    }
    return received > kMinImbalance ? received : 1.0;
}

bool Roster::allHaveReached(SessionPhase phase) const
{
    return std::ranges::all_of(
        nodes, [phase](const RemoteProcess& node) { return !node.isUp() || node.report.phase >= phase; });
}

bool Roster::mayJoin(double waitedS, bool isRunEnding) const
{
    // Initial nodes wait longer, because the others have agreed to take part.
    constexpr double kInitialNodeTimeoutFactor = 5.0;
    bool allAreHeard = true;
    bool hasAnotherBegun = false;
    bool isLowerRankHeard = false;
    for (int rank = 0; rank < nodeCount(); ++rank) {
        const RemoteProcess& node = nodeAt(rank);
        // A node counts only if both have the same commands, so that this process does not begin without a fault or a
        // pause that is in effect there.
        const bool isHeard = node.isUp() && node.report.logDigest == log.digest();
        if (isHeard) {
            hasAnotherBegun = hasAnotherBegun || node.report.phase != SessionPhase::waiting;
            isLowerRankHeard = isLowerRankHeard || rank < role.rank;
        } else if (isExpectedAtStart(rank)) {
            allAreHeard = false;
        }
    }
    if (isInitialNode()) {
        return allAreHeard || waitedS > kInitialNodeTimeoutFactor * spec().silentS;
    }
    // This process is late or the observer. It needs a node that has begun, from which a late one gets its models.
    const bool hasTimedOut = waitedS > spec().silentS;
    if (hasAnotherBegun) {
        return allAreHeard || hasTimedOut;
    }
    // If all nodes restart at once, the one with the lowest rank goes first.
    // An observer has nothing to record until a node has begun. In a run that is ending, no replica rejoins, so there
    // is no order to keep.
    const bool mayBeFirst = (!isObserver() && !isLowerRankHeard) || isRunEnding;
    return hasTimedOut && mayBeFirst;
}

/// A node that the leader hears, but to which this process has no link, will never report here.
bool Roster::isExpectedAtStart(int rank) const
{
    const bool isOtherInitialNode = rank != role.rank && log.manifest.initialNodes.contains(nameOf(rank));
    return isOtherInitialNode && (nodeAt(rank).isLinked || !isHeardByLeader(rank));
}

std::map<ProcessId, WeightBalance> Roster::finalBalances(const WeightBalance& own) const
{
    std::map<ProcessId, WeightBalance> balances{{role.process, own}};
    for (const RemoteProcess& node : nodes) {
        // The node need not be up. It may have exited after its end, and its final balance still holds.
        if (node.report.balance) {
            balances[node.process] = *node.report.balance;
        }
    }
    return balances;
}

void Roster::completeNodeStatus(std::vector<ClusterNodeStatus>& statuses) const
{
    for (ClusterNodeStatus& status : statuses) {
        const std::optional<int> rank = log.findRank(status.name);
        if (!rank) {
            status.workers.clear();
            continue;
        }
        status.workers = spec().hosts[std::size_t(*rank)].second;
        const RemoteProcess& node = nodeAt(*rank);
        if (!node.clockSamples.empty()) {
            const ClockSample& best = *std::min_element(node.clockSamples.begin(), node.clockSamples.end());
            status.clockErrorMs = 1e3 * best.errorS;
            status.clockOffsetMs = 1e3 * best.offsetS;
        }
    }
}

}  // namespace gossip::remote
