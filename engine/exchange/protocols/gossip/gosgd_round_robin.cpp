// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/gosgd_round_robin.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <iterator>

namespace gossip {

namespace {

/// Returns ⌈log₂M⌉, the number of powers of two below M.
unsigned exponentialHopCount(int workers)
{
    return unsigned(std::bit_width(unsigned(workers - 1)));
}

/// Returns the position of the first out-neighbor with a number above \p worker, or their count if there is none.
std::size_t positionOfSuccessor(const Topology& topology, int worker)
{
    if (topology.isComplete()) {  // This avoids a search through all workers.
        return std::size_t(worker);
    }
    const Neighbors all = topology.out(worker);
    return std::size_t(
        std::distance(all.begin(), std::find_if(all.begin(), all.end(), [worker](int to) { return to > worker; })));
}

}  // namespace

std::optional<int> GoSgdRoundRobin::nextReceiver(NodeContext& context, double probability)
{
    m_credit = (m_credit ? *m_credit : context.random().uniform()) + probability;
    if (*m_credit < 1.0) {
        return std::nullopt;
    }
    *m_credit -= 1.0;
    if (context.workers() < 2 || !context.linkIsFree()) {
        return std::nullopt;
    }
    if (context.topology().isComplete()) {
        const int hop = 1 << (m_hopTurn++ % exponentialHopCount(context.workers()));
        if (const int to = (context.id() + hop) % context.workers(); context.canReach(to)) {
            return to;
        }
    }
    return nextReachableNeighbor(context);
}

std::optional<int> GoSgdRoundRobin::nextReachableNeighbor(const NodeContext& context)
{
    // NodeContext::neighbors() would not do: on a graph that changes with every step, regular pushes could always fall
    // on the same link.
    const Neighbors all = context.topology().out(context.id());
    const std::size_t first = positionOfSuccessor(context.topology(), context.id());
    for (std::size_t tried = 0; tried < all.size(); ++tried) {
        if (const int to = all[(first + m_neighborTurn++) % all.size()]; context.canReach(to)) {
            return to;
        }
    }
    return std::nullopt;
}

void GoSgdRoundRobin::serialize(Archive& archive)
{
    GoSgd::serialize(archive);
    archive.optional(m_credit, [&](double& credit) { archive.bounded(credit, 0.0, 1.0); });
    archive(m_hopTurn, m_neighborTurn);
}

}  // namespace gossip
