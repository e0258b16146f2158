// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/nodes.h"

#include <utility>
#include <vector>

namespace gossip {

/// Messages produced by a call. The caller passes them to MessageRouter::send() after releasing all locks.
using Outbox = std::vector<ModelMessage>;

/// The engine's implementation of Worker, valid for one protocol call under the node's lock. Protocols know
/// nothing of that lock, so assertHeld() asserts it for clang's thread-safety analysis. Notifications for the host are
/// deferred until flush().
class ReplicaContext final : public Worker {
public:
    ReplicaContext(Nodes& nodes, Replica& replica, double atS, Outbox& outbox)
        : Worker({replica.id, atS, &nodes.constants, &nodes.topologyAt(atS), &replica.x, &replica.stepping,
                  &replica.steps, &replica.exchangeRandom, replica.aggregator.get()}),
          m_nodes(nodes),
          m_replica(replica),
          m_outbox(outbox)
    {}

    void setGradientPoint(std::span<const float> point, std::span<const float> shift, float factor) override;
    [[nodiscard]] bool canReach(int node) const override;
    [[nodiscard]] bool linkIsFree(std::size_t receivers) const override;
    [[nodiscard]] double uplinkBusyS() const override { return m_nodes.network.uplinkBusyS(id(), nowS()); }
    void send(const OutgoingMessage& outgoing) override;
    void applyCorruption(std::span<float> values) override;
    void recordMix(int from, std::uint64_t senderStep, double share) override;
    void wait(std::optional<std::uint32_t> timeoutToken) override;
    void resume() override;
    void startTimer(double delayS, std::uint32_t token) override;

    /// Makes flush() report to the host that the worker can step.
    void makeRunnable() { m_runnable = true; }
    /// Passes the deferred notifications to the host. Must be called without any lock held.
    void flush()
    {
        if (m_runnable || !m_timers.empty()) {
            notifyHost();
        }
    }

private:
    /// Aborts the process with a message if the protocol has broken the contract of Worker.
    void require(bool condition, const char* violation) const;
    void requireNode(int node) const;
    void notifyHost();
    [[nodiscard]] Compression compressionOf(const OutgoingMessage& outgoing) const;
    [[nodiscard]] std::size_t payloadSize(const OutgoingMessage& outgoing) const;

    Nodes& m_nodes;
    Replica& m_replica;
    Outbox& m_outbox;
    std::vector<std::pair<double, TimerTicket>> m_timers;
    bool m_runnable = false;
};

}  // namespace gossip
