// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/worker.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/robust_aggregator.h"

#include <cstdio>
#include <cstdlib>
#include <utility>

namespace gossip {

void Worker::mix(Message& message, double share)
{
    if (isStepping()) {
        std::fputs("A protocol called mix() during a step. It must keep the message until beforeStep().\n", stderr);
        std::abort();
    }
    mixInto(message.partOf(parameters()), read(message, share).first(message.count), float(share));
}

std::span<float> Worker::read(Message& message, double share)
{
    robustify(message);
    recordMix(message.from, message.senderStep, share);
    return message.rawValues();
}

void Worker::admit(int from, std::uint64_t senderStep, std::span<float> values, std::span<const float> reference,
                   double share)
{
    if (hasRobustAggregator()) {
        m_parts.aggregator->apply({from, values}, reference);
    }
    if (from != id()) {
        recordMix(from, senderStep, share);
    }
}

void Worker::robustify(Message& message, std::optional<std::span<const float>> reference, std::uint32_t modelCount)
{
    if (hasRobustAggregator() && message.hasValues() && !std::exchange(message.isTrusted, true)) {
        m_parts.aggregator->apply(
            {message.from, message.rawValues().first(message.count), message.offset, message.weight, modelCount},
            reference.value_or(message.partOf(parameters())));
    }
}

std::optional<int> randomNeighbor(Worker& worker)
{
    const auto neighbors = worker.neighbors();
    return neighbors.empty() ? std::nullopt
                             : std::optional(neighbors[worker.random().below(std::uint32_t(neighbors.size()))]);
}

std::optional<int> randomNeighbor(Worker& worker, double probability)
{
    // Draw even if p is 0 or 1, so that a worker's choice of peers does not depend on the history of p.
    return worker.random().uniform() < probability ? randomNeighbor(worker) : std::nullopt;
}

WorkerSet reachableWorkers(const Worker& worker)
{
    WorkerSet workers;
    for (int id = 0; id < worker.workers(); ++id) {
        if (id == worker.id() || worker.canReach(id)) {
            workers.insert(id);
        }
    }
    return workers;
}

}  // namespace gossip
