// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/topology/topology.h"

#include <functional>
#include <map>
#include <vector>

namespace gossip {

/// Finds the workers between which models can travel, directly or through others. With a server, they travel only
/// through it, and a worker needs both directions of its link to it.
/// Threading: immutable.
class Reachability {
public:
    /// The state of the replicas and their links. The server, if there is one, is the last replica.
    struct Links {
        std::vector<bool> living;
        std::vector<int> sides;  ///< No link works between different sides.
        std::function<bool(int from, int to)> works;
    };
    enum class Direction { forward, backward };

    /// \param topology  Must outlive this object.
    Reachability(const Topology& topology, int workers, Links links);

    [[nodiscard]] bool isAlive(int replica) const { return m_links.living[std::size_t(replica)]; }
    /// Returns, per worker, whether a breadth-first search from the live worker \p start finds it along or against the
    /// links.
    [[nodiscard]] std::vector<bool> search(int start, Direction direction) const;

private:
    [[nodiscard]] bool hasServer() const { return int(m_links.living.size()) > m_workers; }
    [[nodiscard]] int sideOf(int replica) const { return m_links.sides[std::size_t(replica)]; }
    [[nodiscard]] bool works(int from, int to) const { return sideOf(from) == sideOf(to) && m_links.works(from, to); }
    [[nodiscard]] bool isConnectedToServer(int worker) const;
    [[nodiscard]] Neighbors partners(int worker, Direction direction) const;
    [[nodiscard]] bool canTraverse(int worker, int peer, Direction direction) const;

    const Topology& m_topology;
    int m_workers;
    Links m_links;
    std::map<int, std::size_t> m_aliveCountBySide;
};

}  // namespace gossip
