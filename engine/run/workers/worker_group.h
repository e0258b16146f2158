// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/random_faults.h"
#include "engine/run/workers/group_view.h"
#include "engine/run/workers/message_router.h"
#include "engine/run/workers/presence.h"
#include "engine/run/workers/replica_directory.h"
#include "engine/run/workers/replica_lifecycle.h"
#include "engine/run/workers/resume_point.h"

#include <cstdint>
#include <optional>

namespace gossip {

/// Identifies a step in progress.
struct StepTicket {
    int worker = 0;
    std::uint64_t incarnation = 0;  ///< The worker's crash count when the step started.
};

/// The replicas of a run and the operations that step them and deliver their messages. A worker group has no threads
/// and no clock; its GroupDriver calls it and passes in the time.
///
/// Threading: all members are thread-safe.
class WorkerGroup : public GroupView {
public:
    WorkerGroup(const GroupSetup& setup, GroupDriver& driver);

    // --- The three phases of a step ---

    /// Returns true if the worker is alive, is not suspended, and the step limit allows another step.
    [[nodiscard]] bool isRunnable(int worker) const;
    /// Mixes the inbox and freezes the step's input. Returns nullopt if the worker cannot step now or the step limit is
    /// reached.
    std::optional<StepTicket> beginStep(int worker, double nowS, Outbox& outbox);
    /// Computes the gradient without holding a lock and returns the loss.
    float computeStep(const StepTicket& ticket, nn::ExecutionSlot* slot);
    /// Applies the update and lets the protocol send.
    /// \return False if the step was dropped because its worker crashed or diverged.
    bool finishStep(const StepTicket& ticket, float loss, double nowS, Outbox& outbox);
    /// False if the worker has crashed since the step started.
    [[nodiscard]] bool isCurrent(const StepTicket& ticket) const;
    /// Returns the worker's step time relative to the fastest worker's, including slowdown faults.
    [[nodiscard]] double slowFactor(int worker) const { return m_shared.slowFactor(worker); }

    /// Returns the random faults that the sites have under their present conditions.
    [[nodiscard]] RandomFaults randomFaults() const
    {
        return {m_shared.scenario, *activeInterventions(), m_shared.exchanges};
    }

    // --- Communication between replicas ---

    [[nodiscard]] ReplicaLifecycle& lifecycle() { return m_lifecycle; }
    [[nodiscard]] ReplicaDirectory directory() { return ReplicaDirectory(m_shared); }
    [[nodiscard]] MessageRouter& router() { return m_router; }
    [[nodiscard]] const MessageRouter& router() const { return m_router; }
    using GroupView::network;
    [[nodiscard]] Network& network() { return m_shared.network; }
    /// Returns the pool from which messages borrow their arrays.
    [[nodiscard]] ArrayPool& arrays() { return m_shared.arrays; }
    /// Delivers a message: it is passed to the protocol, answered, used to restore state, rejected, or lost (because of
    /// a partition or a crashed receiver). A message for another process is passed to the Transport.
    void deliver(RoutedMessage&& message, double nowS, Outbox& outbox);
    /// Returns true if a message from another process is addressed to a local replica and is valid for its protocol.
    [[nodiscard]] bool isValidMessage(const RoutedMessage& message) const;
    /// Passes a message to its local receiver.
    /// \return False if the receiver cannot accept it now; the message is then unchanged.
    bool receive(RoutedMessage& message, double nowS, Outbox& outbox);
    /// Fires a protocol timer, unless its replica has crashed since the timer was set.
    void fireTimer(const TimerTicket& ticket, double nowS, Outbox& outbox);

    /// Saves or loads all state that does not follow from the scenario, so that the run can resume exactly. Future
    /// events are left to the GroupDriver. It also sets the archive's array pool, replica count and header types.
    /// While saving, no gradient may be in computation: each worker must be between steps or between computeStep() and
    /// finishStep(). Loading must be the first call on a new worker group of the same scenario (stop limits may
    /// differ).
    void serialize(Archive& archive);
    /// Takes the place of loading. The protocols and the optimizers begin afresh.
    void resumeAt(const ResumePoint& point);

private:
    bool applyUpdate(Replica& worker, float loss) GOSSIP_REQUIRES(worker.mutex);
    void completeStep(Replica& worker, float loss, ReplicaContext& context) GOSSIP_REQUIRES(worker.mutex);
    [[nodiscard]] bool canAccept(const Replica& receiver, const RoutedMessage& message) const
        GOSSIP_REQUIRES(receiver.mutex);
    bool passNetwork(const RoutedMessage& message);
    [[nodiscard]] bool maySendState(const Replica& worker, int rejoiner) const GOSSIP_REQUIRES(worker.mutex);
    void handleMessage(Replica& receiver, RoutedMessage&& message, ReplicaContext& context)
        GOSSIP_REQUIRES(receiver.mutex);
    bool extendTimeout(Replica& worker, std::uint32_t token, ReplicaContext& context) const
        GOSSIP_REQUIRES(worker.mutex);
    void reject(Replica& receiver, RoutedMessage&& message, ReplicaContext& context) GOSSIP_REQUIRES(receiver.mutex);

    MessageRouter m_router;
    ReplicaLifecycle m_lifecycle;
    Presence m_presence;
};

}  // namespace gossip
