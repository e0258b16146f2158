// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/reachability.h"

#include <utility>

namespace gossip {

Reachability::Reachability(const Topology& topology, int workers, Links links)
    : m_topology(topology),
      m_workers(workers),
      m_links(std::move(links))
{
    for (int worker = 0; worker < workers; ++worker) {
        m_aliveCountBySide[sideOf(worker)] += isAlive(worker) ? 1U : 0U;
    }
}

std::vector<bool> Reachability::search(int start, Direction direction) const
{
    std::vector<bool> seen(std::size_t(m_workers), false);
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

bool Reachability::isConnectedToServer(int worker) const
{
    const int server = m_workers;
    return isAlive(server) && works(worker, server) && works(server, worker);
}

Neighbors Reachability::partners(int worker, Direction direction) const
{
    if (!hasServer()) {
        return direction == Direction::forward ? m_topology.out(worker) : m_topology.in(worker);
    }
    return isConnectedToServer(worker) ? Neighbors::allExcept(worker, m_workers) : Neighbors();
}

bool Reachability::canTraverse(int worker, int peer, Direction direction) const
{
    if (hasServer()) {
        return isConnectedToServer(peer);
    }
    return direction == Direction::forward ? works(worker, peer) : works(peer, worker);
}

}  // namespace gossip
