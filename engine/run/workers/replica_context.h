// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/group_state.h"

#include <utility>
#include <vector>

namespace gossip {

/// Messages produced by a call. The caller passes them to MessageRouter::send() after releasing all locks.
using Outbox = std::vector<RoutedMessage>;

/// The engine's implementation of Worker, valid for one protocol call under the replica's lock. Protocols know
/// nothing of that lock, so assertHeld() asserts it for clang's thread-safety analysis. Notifications for the driver
/// are deferred until flush().
class ReplicaContext final : public Worker {
public:
    ReplicaContext(GroupState& shared, Replica& replica, double atS, Outbox& outbox)
        : Worker({replica.id, atS, shared.timeout.seconds(), &shared.constants, &shared.topologyAt(atS), &replica.x,
                  &replica.stepping, &replica.steps, &replica.exchangeRandom}),
          m_shared(shared),
          m_replica(replica),
          m_outbox(outbox)
    {}

    void setGradientPoint(std::span<const float> point, std::span<const float> shift, float factor) override;
    [[nodiscard]] WorkerOptimizer* optimizer() override { return dynamic_cast<WorkerOptimizer*>(m_replica.work.get()); }
    [[nodiscard]] RunningAverage* runningAverage() override;
    [[nodiscard]] bool canReach(int replica) const override;
    [[nodiscard]] bool hasFallenSilent(int replica) const override;
    [[nodiscard]] std::optional<double> goodbyeS(int replica) const override;
    [[nodiscard]] WorkerSet mutuallyReachableWorkers() const override;
    [[nodiscard]] double pushFactor() const override { return m_shared.pushFactor; }
    [[nodiscard]] bool linkIsFree(std::size_t receivers) const override;
    [[nodiscard]] bool linkIsFreeTo(int receiver, std::size_t receivers) const override;
    [[nodiscard]] double uplinkBusyS() const override { return m_shared.network.uplinkBusyS(id(), nowS()); }
    [[nodiscard]] std::size_t messagesInMemory() const override { return m_shared.arrays.lentCount(); }
    void send(const OutgoingMessage& outgoing) override;
    void applyCorruption(std::span<float> values) override;
    void recordMix(int from, std::uint64_t senderStep, double share) override;
    void recordSharedMix() override;
    void wait(std::optional<std::uint32_t> timeoutToken) override;
    void resume() override;
    void startTimer(double delayS, std::uint32_t token) override;
    void print(const std::string& line) override;

    /// Runs \p call, which calls a hook of the protocol, and tells the listener what that hook has mixed in. The
    /// replica's lock must be held.
    template <class Call>
    void callAndReportMix(const Call& call)
    {
        if (!m_shared.listener.wantsMixes()) {
            call();
            return;
        }
        m_mix = Mix{.worker = id(), .before = double(parameters().front())};
        call();
        m_mix->after = double(parameters().front());
        if (m_mix->share > 0.0) {
            m_shared.listener.onMix(*m_mix);
        }
    }
    /// Makes flush() report to the driver that the worker can step.
    void makeRunnable() { m_runnable = true; }
    /// Passes the deferred notifications to the driver. Must be called without any lock held.
    void flush()
    {
        if (m_runnable || !m_timers.empty()) {
            notifyDriver();
        }
    }

private:
    [[nodiscard]] bool hasRoomInQueue(std::size_t receivers, std::optional<int> to) const;
    /// Returns true if a model for \p receiver would be out of date by the time that it leaves the queue.
    [[nodiscard]] bool wouldGrowStale(int receiver) const;
    /// Aborts the process with a message if the protocol has broken the contract of Worker.
    void require(bool condition, const char* violation) const;
    void requireReplica(int replica) const;
    void requireValid(const OutgoingMessage& outgoing) const;
    void notifyDriver();
    [[nodiscard]] Compression compressionOf(const OutgoingMessage& outgoing) const;
    [[nodiscard]] std::size_t payloadSize(const OutgoingMessage& outgoing) const;

    GroupState& m_shared;
    Replica& m_replica;
    Outbox& m_outbox;
    std::vector<std::pair<double, TimerTicket>> m_timers;
    std::optional<Mix> m_mix;
    bool m_runnable = false;
};

}  // namespace gossip
