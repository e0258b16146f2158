// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/model_message.h"

#include <cstdint>
#include <vector>

namespace gossip {

/// Carries messages to nodes hosted by other processes. It reports the outcome of each message exactly once, through
/// MessageRouter::onDelivered(), MessageRouter::onUndeliverable() or MessageRouter::onReceiverLost().
class Transport {
public:
    /// Queues a message and returns immediately. May be called from any thread, with no lock held.
    virtual void send(ModelMessage&& message) = 0;
    /// Returns the number of the node's messages that are queued for a link. May be called from any thread, under any
    /// lock.
    [[nodiscard]] virtual int queuedCount(int node) const = 0;

protected:
    ~Transport() = default;
};

/// The assignment of nodes to processes. By default, this process hosts all nodes.
struct Placement {
    static constexpr int kObserver = -1;

    std::vector<int> hostOf = {};  ///< Host of each node; hosts are numbered from 0 to at most 63.
    int localHost = 0;             ///< This process's host number, or kObserver.
    Transport* transport = nullptr;
    /// Steps that each local worker takes on its own before any of its parameters leave it. A model that has seen only
    /// one batch would give that batch away.
    std::uint64_t privateSteps = 0;

    [[nodiscard]] int host(int node) const { return hostOf.empty() ? localHost : hostOf[std::size_t(node)]; }
    [[nodiscard]] bool isLocal(int node) const { return host(node) == localHost; }
};

}  // namespace gossip
