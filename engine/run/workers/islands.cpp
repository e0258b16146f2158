// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/islands.h"

#include "engine/run/workers/reachability.h"

#include <algorithm>
#include <ranges>

namespace gossip {

namespace {

bool isLinkOpen(const GroupState& shared, const ActiveInterventions& interventions, int from, int to)
{
    // Beyond this loss, a connection that tries 16 times, as TCP does, fails more often than it succeeds.
    constexpr double kMaxUsableLoss = 0.958;
    const Link link = interventions.link(from, to);
    const bool isUsable = std::max(link.packetLoss, link.loss) <= kMaxUsableLoss;
    return isUsable && !interventions.isPartitionedBetween(from, to) && shared.receivesFrom(from, to) &&
           shared.receivesFrom(to, from);
}

/// Returns the links as they are now. The result refers to both arguments.
Reachability reachabilityOf(const GroupState& shared, const ActiveInterventions& interventions)
{
    // A worker group has no clock, so the time of its latest step or message stands for the present.
    const double nowS = shared.lastProgressS;
    const auto works = [&shared, &interventions, nowS](int from, int to) {
        // A shorter dropout goes unnoticed, and only delays messages.
        return nowS < interventions.silenceBetween(from, to).givenUpS() && isLinkOpen(shared, interventions, from, to);
    };
    const auto living = shared.replicas | std::views::transform(&Replica::isAlive) | std::ranges::to<std::vector>();
    return {shared.topologyAt(nowS), shared.workers(), {living, interventions.sides(), works}};
}

}  // namespace

std::vector<std::vector<int>> islandsOf(const GroupState& shared)
{
    const std::shared_ptr<const ActiveInterventions> interventions = shared.activeInterventions();
    const Reachability reach = reachabilityOf(shared, *interventions);
    const bool exchanges = shared.doesAnyWorkerExchange(*interventions);
    const bool isDirected =
        !shared.server() && (!shared.topologyAt(shared.lastProgressS).isSymmetric() || interventions->hasLinkFaults());
    std::vector<std::vector<int>> islands;
    std::vector<bool> placed(std::size_t(shared.workers()), false);
    for (int start = 0; start < shared.workers(); ++start) {
        if (placed[std::size_t(start)] || !reach.isAlive(start)) {
            continue;
        }
        std::vector<int>& island = islands.emplace_back(1, start);
        if (!exchanges) {
            continue;
        }
        // Links may be directed, so an island is a strongly connected component.
        const std::vector<bool> there = reach.search(start, Reachability::Direction::forward);
        const std::vector<bool> back = isDirected ? reach.search(start, Reachability::Direction::backward) : there;
        for (int peer = start + 1; peer < shared.workers(); ++peer) {
            if (there[std::size_t(peer)] && back[std::size_t(peer)]) {
                island.push_back(peer);
                placed[std::size_t(peer)] = true;
            }
        }
    }
    return islands;
}

bool networkConnects(const GroupState& shared, const ActiveInterventions& interventions, int a, int b)
{
    return isLinkOpen(shared, interventions, a, b) && isLinkOpen(shared, interventions, b, a);
}

std::vector<std::vector<int>> networkComponentsOf(const GroupState& shared)
{
    const std::shared_ptr<const ActiveInterventions> interventions = shared.activeInterventions();
    std::vector<int> unplaced;
    for (const auto& replica : shared.replicas) {
        if (replica->isAlive()) {
            unplaced.push_back(replica->id);
        }
    }
    std::vector<std::vector<int>> components;
    while (!unplaced.empty()) {
        std::vector<int>& component = components.emplace_back(1, unplaced.back());
        unplaced.pop_back();
        for (std::size_t next = 0; next < component.size(); ++next) {
            const auto isApart = [&](int other) {
                return !networkConnects(shared, *interventions, component[next], other);
            };
            const auto reached = std::partition(unplaced.begin(), unplaced.end(), isApart);
            component.insert(component.end(), reached, unplaced.end());
            unplaced.erase(reached, unplaced.end());
        }
    }
    return components;
}

}  // namespace gossip
