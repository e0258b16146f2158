// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/islands.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>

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

/// Reachability between workers at one instant.
class Reachability {
public:
    explicit Reachability(const GroupState& shared)
        : m_shared(shared),
          // A worker group has no clock, so the time of its latest step or message stands for the present.
          m_nowS(shared.lastProgressS),
          m_topology(shared.topologyAt(m_nowS)),
          m_interventions(shared.activeInterventions()),
          m_living(std::size_t(shared.workers()))
    {
        for (int worker = 0; worker < shared.workers(); ++worker) {
            m_living[std::size_t(worker)] = shared.at(worker).isAlive();
            if (isAlive(worker)) {
                ++m_aliveCountBySide[sideOf(worker)];
            }
        }
    }

    [[nodiscard]] bool isAlive(int worker) const { return m_living[std::size_t(worker)]; }
    [[nodiscard]] bool anyWorkerExchanges() const
    {
        const bool hasProbability = initialExchangeProbability(m_shared.scenario.protocol).has_value();
        return m_shared.exchanges && (!hasProbability || m_interventions->highestProbability() > 0.0);
    }
    /// Returns, per worker, whether it and the live worker \p start can reach each other.
    [[nodiscard]] std::vector<bool> mutuallyReachable(int start) const
    {
        std::vector<bool> there = search(start, Direction::forward);
        // Links may be directed, so an island is a strongly connected component.
        if (!m_shared.server() && (!m_topology.isSymmetric() || m_interventions->hasLinkFaults())) {
            const std::vector<bool> back = search(start, Direction::backward);
            std::transform(there.begin(), there.end(), back.begin(), there.begin(), std::logical_and<>());
        }
        return there;
    }

private:
    enum class Direction { forward, backward };

    /// Returns, per worker, whether a breadth-first search from \p start finds it along or against the links.
    [[nodiscard]] std::vector<bool> search(int start, Direction direction) const
    {
        std::vector<bool> seen(m_living.size(), false);
        std::vector<int> queue{start};
        // Stopping once the whole side of the partition is found saves much time in a complete graph.
        const std::size_t maxReachable = m_aliveCountBySide.at(sideOf(start));
        seen[std::size_t(start)] = true;
        for (std::size_t next = 0; next < queue.size() && queue.size() < maxReachable; ++next) {
            const int worker = queue[next];
            for (const int peer : partners(worker, direction)) {
                if (isAlive(peer) && !seen[std::size_t(peer)] && canTraverse(worker, peer, direction)) {
                    seen[std::size_t(peer)] = true;
                    queue.push_back(peer);
                }
            }
        }
        return seen;
    }
    [[nodiscard]] int sideOf(int worker) const { return m_interventions->sides()[std::size_t(worker)]; }
    [[nodiscard]] Neighbors partners(int worker, Direction direction) const
    {
        if (!m_shared.server()) {
            return direction == Direction::forward ? m_topology.out(worker) : m_topology.in(worker);
        }
        if (!isConnectedToServer(worker)) {
            return {};
        }
        return Neighbors::allExcept(worker, m_shared.workers());  // The server connects all workers.
    }
    [[nodiscard]] bool canTraverse(int worker, int peer, Direction direction) const
    {
        if (direction == Direction::forward) {
            return carriesModels(worker, peer);
        }
        return carriesModels(peer, worker);
    }
    [[nodiscard]] bool carriesModels(int sender, int receiver) const
    {
        if (m_shared.server()) {
            return isConnectedToServer(receiver);
        }
        return !hasGivenUp(sender, receiver) && isLinkOpen(m_shared, *m_interventions, sender, receiver);
    }
    [[nodiscard]] bool isConnectedToServer(int worker) const
    {
        const int server = *m_shared.server();
        return m_shared.at(server).isAlive() && !hasGivenUp(worker, server) &&
               networkConnects(m_shared, *m_interventions, worker, server);
    }
    /// A shorter dropout goes unnoticed, and only delays messages.
    [[nodiscard]] bool hasGivenUp(int a, int b) const
    {
        return m_nowS >= m_interventions->silenceBetween(a, b).givenUpS();
    }

    const GroupState& m_shared;
    double m_nowS;
    const Topology& m_topology;
    std::shared_ptr<const ActiveInterventions> m_interventions;
    std::vector<bool> m_living;
    std::map<int, std::size_t> m_aliveCountBySide;  ///< Keyed by the side of the partition.
};

}  // namespace

std::vector<std::vector<int>> islandsOf(const GroupState& shared)
{
    const Reachability reach(shared);
    const bool exchanges = reach.anyWorkerExchanges();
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
        const std::vector<bool> reached = reach.mutuallyReachable(start);
        for (int peer = start + 1; peer < shared.workers(); ++peer) {
            if (reached[std::size_t(peer)]) {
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
