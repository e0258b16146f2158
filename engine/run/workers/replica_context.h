// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/nodes.h"

#include <utility>
#include <vector>

namespace gossip {

/// Messages produced by a call. The caller passes them to MessageRouter::send() after releasing all locks.
using Outbox = std::vector<ModelMessage>;

/// The engine's implementation of NodeContext, valid for one protocol call under the node's lock. Protocols know
/// nothing of that lock, so isHeld() asserts it for clang's thread-safety analysis. Notifications for the host are
/// deferred until flush().
class ReplicaContext : public NodeContext {
public:
    ReplicaContext(Nodes& nodes, Replica& replica, double nowS, Outbox& outbox)
        : m_nodes(nodes),
          m_replica(replica),
          m_nowS(nowS),
          m_outbox(outbox)
    {}
    [[nodiscard]] int id() const override { return m_replica.id; }
    [[nodiscard]] int workers() const override { return m_nodes.workers(); }
    [[nodiscard]] double nowS() const override { return m_nowS; }
    std::span<float> parameters() override
    {
        m_replica.mutex.assertHeld();
        return m_replica.x;
    }
    [[nodiscard]] std::size_t parameterCount() const override { return m_nodes.work->parameterCount(); }
    RandomStream& random() override
    {
        m_replica.mutex.assertHeld();
        return m_replica.exchangeRandom;
    }
    [[nodiscard]] Neighbors neighbors() const override { return topology().out(m_replica.id, m_replica.steps.load()); }
    [[nodiscard]] const Topology& topology() const override { return m_nodes.topologyAt(m_nowS); }
    WeightLedger& ledger() override { return m_nodes.ledger; }
    [[nodiscard]] bool canReach(int node) const override;
    [[nodiscard]] double uplinkBusyS() const override { return m_nodes.network.uplinkBusyS(m_replica.id, m_nowS); }
    [[nodiscard]] std::uint64_t seed() const override { return m_nodes.scenario.seed; }
    [[nodiscard]] std::size_t wireSize(const OutgoingMessage& outgoing) const override
    {
        return payloadSize(outgoing) + kHeaderBytes;
    }
    void send(const OutgoingMessage& outgoing) override;
    void applyCorruption(std::span<float> values) override;
    void robustify(const ReceivedModel& received, std::span<const float> own) override;
    [[nodiscard]] bool hasRobustAggregator() const override { return m_replica.aggregator != nullptr; }
    [[nodiscard]] int messagesInFlight() const override;
    void recordMix(int from, std::uint64_t senderStep, double share) override;
    void suspend() override;
    void resume() override;
    /// Ends the node's suspension, for whatever reason, and records how long it waited.
    void endWait();
    [[nodiscard]] bool isStepping() const override
    {
        m_replica.mutex.assertHeld();
        return m_replica.stepping;
    }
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
    /// Aborts the process with a message if the protocol has broken the contract of NodeContext.
    void require(bool condition, const char* violation) const;
    void requireNode(int node) const;
    void notifyHost();
    [[nodiscard]] Compression compressionOf(const OutgoingMessage& outgoing) const;
    [[nodiscard]] std::size_t payloadSize(const OutgoingMessage& outgoing) const;

    Nodes& m_nodes;
    Replica& m_replica;
    double m_nowS;
    Outbox& m_outbox;
    std::vector<std::pair<double, TimerTicket>> m_timers;
    bool m_runnable = false;
};

}  // namespace gossip
