// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/islands.h"

#include <gossip/catalogue.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <utility>

namespace gossip {

namespace {

/// Who can reach whom at one moment.
class Reach {
public:
    explicit Reach(const Nodes& nodes)
        : m_nodes(nodes),
          m_topology(nodes.topologyAt(nodes.lastProgressS)),
          m_now(nodes.disturbances()),
          m_living(std::size_t(nodes.workers()))
    {
        for (int worker = 0; worker < nodes.workers(); ++worker) {
            m_living[std::size_t(worker)] = nodes.at(worker).isLiving();
            m_livingOfSide[sideOf(worker)] += isLiving(worker) ? 1 : 0;
        }
    }

    [[nodiscard]] bool isLiving(int worker) const { return m_living[std::size_t(worker)]; }
    [[nodiscard]] bool anybodyExchanges() const
    {
        const bool always = !startProbability(m_nodes.scenario.protocol);
        return m_nodes.exchanges && (always || m_now->highestProbability() > 0.0);
    }
    /// By worker: whom messages from \p start reach, and whose messages reach it.
    [[nodiscard]] std::vector<bool> bothWays(int start) const
    {
        std::vector<bool> there = from(start, false);
        // Links may be one-way: an island is who can be reached from here and can reach here.
        if (!m_nodes.server() && (!m_topology.isSymmetric() || m_now->disturbsSingleLinks())) {
            const std::vector<bool> back = from(start, true);
            std::transform(there.begin(), there.end(), back.begin(), there.begin(), std::logical_and<>());
        }
        return there;
    }

private:
    [[nodiscard]] std::vector<bool> from(int start, bool backwards) const
    {
        std::vector<bool> seen(m_living.size(), false);
        std::vector<int> queue{start};
        const std::size_t most = m_livingOfSide.at(sideOf(start));  // where all can reach all, the first one finds them
        seen[std::size_t(start)] = true;
        for (std::size_t next = 0; next < queue.size() && queue.size() < most; ++next) {
            for (const int peer : partners(queue[next], backwards)) {
                const auto [sender, receiver] = backwards ? std::pair(peer, queue[next]) : std::pair(queue[next], peer);
                if (isLiving(peer) && !seen[std::size_t(peer)] && passes(sender, receiver)) {
                    seen[std::size_t(peer)] = true;
                    queue.push_back(peer);
                }
            }
        }
        return seen;
    }
    [[nodiscard]] int sideOf(int worker) const { return m_now->sides()[std::size_t(worker)]; }
    [[nodiscard]] Neighbours partners(int worker, bool backwards) const
    {
        if (m_nodes.server()) {
            return meetsServer(worker) ? Neighbours::everyoneBut(worker, m_nodes.workers()) : Neighbours();
        }
        return backwards ? m_topology.in(worker) : m_topology.out(worker);
    }
    [[nodiscard]] bool passes(int sender, int receiver) const
    {
        return m_nodes.server() ? meetsServer(receiver) : isOpen(sender, receiver);
    }
    [[nodiscard]] bool isOpen(int from, int to) const
    {
        return m_now->passes(from, to) && m_nodes.hears(from, to) && m_nodes.hears(to, from);
    }
    [[nodiscard]] bool meetsServer(int worker) const
    {
        const int server = *m_nodes.server();
        return m_nodes.at(server).isLiving() && isOpen(worker, server) && isOpen(server, worker);
    }

    const Nodes& m_nodes;
    const Topology& m_topology;
    std::shared_ptr<const Disturbances> m_now;
    std::vector<bool> m_living;
    std::map<int, std::size_t> m_livingOfSide;  ///< of the cut
};

}  // namespace

std::vector<std::vector<int>> islandsOf(const Nodes& nodes)
{
    const Reach reach(nodes);
    const bool exchanges = reach.anybodyExchanges();
    std::vector<std::vector<int>> islands;
    std::vector<bool> placed(std::size_t(nodes.workers()), false);
    for (int start = 0; start < nodes.workers(); ++start) {
        if (placed[std::size_t(start)] || !reach.isLiving(start)) {
            continue;
        }
        std::vector<int>& island = islands.emplace_back(1, start);
        if (!exchanges) {
            continue;
        }
        const std::vector<bool> reached = reach.bothWays(start);
        for (int peer = start + 1; peer < nodes.workers(); ++peer) {
            if (reached[std::size_t(peer)]) {
                island.push_back(peer);
                placed[std::size_t(peer)] = true;
            }
        }
    }
    return islands;
}

}  // namespace gossip
