// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/routed_message.h"

#include <cstdint>
#include <vector>

namespace gossip {

/// Carries messages to replicas hosted by other processes. It reports the outcome of each message exactly once, through
/// MessageRouter::onDelivered(), MessageRouter::onUndeliverable() or MessageRouter::onReceiverLost().
class Transport {
public:
    /// Queues a message and returns immediately. May be called from any thread, with no lock held.
    virtual void send(RoutedMessage&& message) = 0;
    /// Returns the number of the replica's messages that are queued for a link. May be called from any thread, under
    /// any lock.
    [[nodiscard]] virtual int queuedCount(int replica) const = 0;

protected:
    ~Transport() = default;
};

/// The assignment of replicas to processes. By default, this process hosts all replicas.
struct Placement {
    static constexpr int kObserver = -1;

    std::vector<int> hostOf = {};  ///< Host of each replica; hosts are numbered from 0 to at most 63.
    int localHost = 0;             ///< This process's host number, or kObserver.
    Transport* transport = nullptr;

    [[nodiscard]] int host(int replica) const { return hostOf.empty() ? localHost : hostOf[std::size_t(replica)]; }
    [[nodiscard]] bool isLocal(int replica) const { return host(replica) == localHost; }
};

}  // namespace gossip
