// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

/// Graph generators for each kind of topology.
namespace gossip::topology {

/// Limit on directed links. Denser graphs should use the complete topology, which stores none.
inline constexpr std::size_t kMaxLinks = 4'000'000;

/// Adjacency lists: for each worker, the workers that it may send to, in ascending order unless stated otherwise.
using AdjacencyLists = std::vector<std::vector<int>>;

/// Builds a ring in which each worker is linked to the previous and the next one.
AdjacencyLists ring(int workers);
/// Builds a torus whose grid is as close to square as the worker count allows. Fails if the count has no such factors.
Result<AdjacencyLists> torus(int workers);
/// Returns the number of rows of that grid: the largest divisor of \p workers that does not exceed its square root.
int torusRows(int workers);
/// Selects outgoing links (forward) or incoming links (backward).
enum class HopDirection { forward, backward };
/// Builds the exponential graph, with hops of 1, 2, 4, … < n in that order.
AdjacencyLists exponential(int workers, HopDirection direction);
/// Builds a star with worker 0 at the center.
AdjacencyLists star(int workers);
/// Builds an Erdős–Rényi graph that links each pair with \p probability (0 selects 2 ln n ÷ n). Redraws until the graph
/// is connected.
Result<AdjacencyLists> erdosRenyi(int workers, double probability, std::uint64_t seed);
/// Builds a small-world graph (Watts and Strogatz 1998): a ring with \p degree neighbors whose links are rewired with
/// probability \p rewire. Redraws until the graph is connected.
Result<AdjacencyLists> smallWorld(int workers, int degree, double rewire, std::uint64_t seed);
/// Builds a graph from directed links {from, to}. Fails for an unknown worker, a self-loop or a repeated link.
Result<AdjacencyLists> edgeList(int workers, const std::vector<std::pair<int, int>>& edges);

/// Returns, for each worker, the workers that may send to it, in ascending order.
AdjacencyLists reversed(const AdjacencyLists& links);

/// Returns a pair {from, to} without a path between them, or nullopt if the graph is strongly connected.
std::optional<std::pair<int, int>> findUnreachablePair(const AdjacencyLists& links);

}  // namespace gossip::topology
