// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/topology/topology.h"

#include "engine/exchange/topology/graphs.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace gossip {

namespace {

/// Builds the links of any topology but the complete one.
Result<topology::AdjacencyLists> linksOf(const TopologySpec& spec, int workers, std::uint64_t seed)
{
    if (spec.id == "ring") {
        return topology::ring(workers);
    }
    if (spec.id == "torus") {
        return topology::torus(workers);
    }
    if (spec.id == "star") {
        return topology::star(workers);
    }
    if (spec.id == "erdos-renyi") {
        return topology::erdosRenyi(workers, spec.parameters.at("edge_probability"), seed);
    }
    if (spec.id == "small-world") {
        return topology::smallWorld(workers, int(spec.parameters.at("degree")), spec.parameters.at("rewire"), seed);
    }
    if (spec.id == "edges") {
        return topology::edgeList(workers, spec.edges);
    }
    return topology::exponential(workers, topology::HopDirection::forward);  // Both exponential topologies.
}

}  // namespace

Result<Topology> Topology::make(const TopologySpec& spec, int workers, std::uint64_t seed)
{
    Topology made(spec.id, workers);
    made.m_complete = spec.id == "complete" || workers == 1;
    if (made.m_complete) {
        return made;
    }
    GOSSIP_TRY_ASSIGN(const topology::AdjacencyLists links, linksOf(spec, workers, seed));
    // Only an explicit list of edges can fail here, because the generators return connected graphs.
    if (const auto missingPath = topology::findUnreachablePair(links)) {
        return error(GOSSIP_TEXT("topology.edges: there is no path from worker %1 to worker %2. Add links until every "
                                 "worker can reach every other; [from, to] is one direction."),
                     {std::to_string(missingPath->first), std::to_string(missingPath->second)});
    }
    const bool isExponential = spec.id == "exponential" || spec.id == "one-peer-exponential";
    topology::AdjacencyLists back;
    if (isExponential) {  // The incoming links must be ordered by hop too, so that both ends agree on a round's link.
        back = topology::exponential(workers, topology::HopDirection::backward);
    } else {
        back = topology::reversed(links);
    }
    made.m_circulant = isExponential || spec.id == "ring";
    made.m_symmetric = back == links;
    made.m_out = PackedLists(links);
    if (!made.m_symmetric) {
        made.m_in = PackedLists(back);
    }
    if (spec.id == "one-peer-exponential") {
        made.m_period = int(made.out(0).size());
    }
    return made;
}

Topology::PackedLists::PackedLists(const std::vector<std::vector<int>>& links)
{
    begin.push_back(0);
    for (const auto& list : links) {
        workers.insert(workers.end(), list.begin(), list.end());
        begin.push_back(workers.size());
    }
}

Neighbors Topology::neighbors(const PackedLists& lists, int worker) const
{
    if (m_complete) {
        return Neighbors::allExcept(worker, m_workers);
    }
    const std::size_t first = lists.begin[std::size_t(worker)];
    const std::size_t end = lists.begin[std::size_t(worker) + 1];
    return Neighbors(std::span(lists.workers).subspan(first, end - first));
}

Neighbors Topology::out(int worker) const
{
    return neighbors(m_out, worker);
}

Neighbors Topology::in(int worker) const
{
    return neighbors(m_symmetric ? m_out : m_in, worker);
}

Neighbors Topology::out(int worker, std::uint64_t round) const
{
    if (m_period == 1) {
        return out(worker);
    }
    return out(worker).only(round % std::uint64_t(m_period));
}

Neighbors Topology::in(int worker, std::uint64_t round) const
{
    if (m_period == 1) {
        return in(worker);
    }
    return in(worker).only(round % std::uint64_t(m_period));
}

std::uint64_t Topology::linkCount() const
{
    if (m_complete) {
        return std::uint64_t(m_workers) * std::uint64_t(m_workers - 1);
    }
    return m_out.workers.size();
}

bool Topology::linked(int from, int to) const
{
    if (m_complete) {
        return from != to;
    }
    const Neighbors receivers = out(from);
    return std::any_of(receivers.begin(), receivers.end(), [to](int worker) { return worker == to; });
}

std::vector<Topology::Weight> Topology::mixingRow(int worker, std::uint64_t round) const
{
    assert(worker >= 0);
    assert(worker < m_workers);
    const std::size_t ownDegree = out(worker, round).size();
    std::vector<Weight> row{{worker, 1.0 / double(1 + ownDegree)}};
    double others = 0.0;
    for (const int from : in(worker, round)) {
        std::size_t degree = out(from, round).size();
        if (m_symmetric) {
            degree = std::max(ownDegree, degree);
        }
        row.push_back({from, 1.0 / double(1 + degree)});
        others += row.back().weight;
    }
    if (m_symmetric) {
        row.front().weight = 1.0 - others;
    }
    return row;
}

}  // namespace gossip
