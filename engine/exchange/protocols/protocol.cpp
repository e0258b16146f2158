// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol.h"

#include "engine/core/vector_ops.h"

#include <algorithm>

namespace gossip {

void Protocol::restoreState(NodeContext& context, const ModelMessage& message)
{
    std::copy(message.parameters->begin(), message.parameters->end(), context.parameters().begin());
}

void ModelMessage::merge(const ModelMessage& other)
{
    const double share = mergePolicy == MergePolicy::byWeight ? SumWeight::share(other.weight, weight) : 1.0;
    if (mergePolicy == MergePolicy::byWeight) {
        mixInto(*parameters, *other.parameters, float(share));
    } else {
        addScaled(*parameters, *other.parameters, 1.0F);
    }
    weight += other.weight;
    round = std::max(round, other.round);
    const double step = double(senderStep);
    senderStep = std::uint64_t(step + share * (double(other.senderStep) - step));
}

std::uint32_t Membership::rankOf(const WorkerSet& nodes)
{
    return 2 * std::uint32_t(nodes.size()) + (nodes.contains(0) ? 1 : 0);
}

WorkerSet reachableWorkers(const NodeContext& context)
{
    WorkerSet nodes;
    for (int node = 0; node < context.workers(); ++node) {
        if (node == context.id() || context.canReach(node)) {
            nodes.insert(node);
        }
    }
    return nodes;
}

void MixingBalance::begin(std::span<const float> x)
{
    change.resize(x.size());
    addScaled(change, x, -1.0F);
}

void MixingBalance::end(std::span<const float> x)
{
    addScaled(change, x, 1.0F);
}

std::optional<int> randomNeighbor(NodeContext& context)
{
    const auto neighbors = context.neighbors();
    return neighbors.empty() ? std::nullopt
                             : std::optional(neighbors[context.random().below(std::uint32_t(neighbors.size()))]);
}

}  // namespace gossip
