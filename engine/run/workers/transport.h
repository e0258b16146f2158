// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/routed_message.h"

#include <vector>

namespace gossip {

/// Carries messages to the replicas of other processes. It reports the outcome of each message exactly once, through
/// MessageRouter::onDelivered(), MessageRouter::onUndeliverable() or MessageRouter::onReceiverLost().
class Transport {
public:
    /// Queues a message and returns immediately. May be called from any thread, with no lock held.
    virtual void send(RoutedMessage&& message) = 0;
    /// Returns the number of the replica's messages that are queued for a link. May be called from any thread, under
    /// any lock.
    [[nodiscard]] virtual int queuedCount(int replica) const = 0;
    /// Estimates how long a message to \p receiver would wait for the earlier ones [s]. May be called like
    /// queuedCount().
    [[nodiscard]] virtual double backlogS(int receiver, double nowS) const = 0;

protected:
    ~Transport() = default;
};

/// The assignment of replicas to processes. By default, all replicas are in this process.
struct Placement {
    /// The rank of an observer: a process that runs no replica, and follows all of them to record the whole run.
    static constexpr int kObserver = -1;

    std::vector<int> rankOf = {};  ///< The rank of each replica's node, from 0 to at most 63.
    int localRank = 0;             ///< This process's rank, or kObserver.
    Transport* transport = nullptr;

    /// Returns the rank of the node that runs \p replica.
    [[nodiscard]] int rank(int replica) const { return rankOf.empty() ? localRank : rankOf[std::size_t(replica)]; }
    [[nodiscard]] bool isLocal(int replica) const { return rank(replica) == localRank; }
};

}  // namespace gossip
