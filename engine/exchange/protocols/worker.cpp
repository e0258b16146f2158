// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/worker.h"

#include "engine/core/vector_ops.h"

#include <cstdio>
#include <cstdlib>
#include <vector>

namespace gossip {

namespace {

template <class Peers>
std::optional<int> drawPeer(const Peers& peers, RandomStream& random)
{
    if (peers.empty()) {
        return std::nullopt;
    }
    return peers[random.below(std::uint32_t(peers.size()))];
}

}  // namespace

void Worker::mix(const Message& message, double share)
{
    if (isStepping()) {
        std::fputs("A protocol called mix() during a step. It must keep the message until beforeStep().\n", stderr);
        std::abort();
    }
    recordMix(message.from, message.senderStep, share);
    mixInto(parameters().subspan(message.offset, message.count), message.rawValues().first(message.count),
            float(share));
}

void Worker::seePeerModel(std::span<const float> model)
{
    if (RunningAverage* average = runningAverage()) {
        average->addPeerModel(model);
    }
}

void Worker::seeSharedModel()
{
    if (RunningAverage* average = runningAverage()) {
        average->addOwnModel(parameters(), 1.0);
    }
}

std::optional<int> randomNeighbor(Worker& worker)
{
    const Neighbors neighbors = worker.neighbors();
    if (!worker.run().isDistributed) {
        const std::optional<int> drawn = drawPeer(neighbors, worker.random());
        if (!drawn || !worker.hasFallenSilent(*drawn)) {
            return drawn;
        }
    }
    std::vector<int> reachable;
    for (const int neighbor : neighbors) {
        if (worker.canReach(neighbor)) {
            reachable.push_back(neighbor);
        }
    }
    return drawPeer(reachable, worker.random());
}

std::optional<int> randomNeighbor(Worker& worker, double probability)
{
    // Draw even if p is 0 or 1, so that these limits use the random stream just as the values next to them do.
    if (worker.random().uniform() < probability) {
        return randomNeighbor(worker);
    }
    return std::nullopt;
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
