// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/records.h"
#include "engine/run/metrics/run_status.h"
#include "engine/run/workers/routed_message.h"

#include <cstdint>

namespace gossip {

/// Receives notifications from a worker group as things happen.
/// Threading: called on any engine thread, sometimes under a worker's lock. Implementations must return quickly and
/// must not call back into the worker group.
class GroupListener {
public:
    virtual ~GroupListener() = default;
    virtual void onEvent(const Event& event) = 0;
    /// Called when a message is sent, and again when its final status is known.
    virtual void onMessage(const MessageTrace& trace) = 0;
    /// Called when a worker completes a step, starts or stops waiting, or goes down.
    virtual void onActivity(const Activity&) {}
    virtual void onMix(const Mix&) {}  ///< Called only while wantsMixes().
    [[nodiscard]] virtual bool wantsMixes() const { return false; }
};

/// A timer that a protocol has set.
struct TimerTicket {
    int replica = 0;
    std::uint64_t incarnation = 0;  ///< The replica's crash count when the timer was set.
    std::uint32_t token = 0;
};

/// Identifies a rejoining replica that is waiting for a peer's reply.
struct RejoinTicket {
    int replica = 0;
    std::uint64_t incarnation = 0;
};

/// The services that a worker group, which has no clock of its own, needs from its scheduler.
/// Threading: called from within WorkerGroup members on the caller's thread, never under a worker's lock.
class GroupDriver {
public:
    /// Signals that the worker can step again.
    virtual void onRunnable(int worker) = 0;
    /// Schedules the message to be passed to MessageRouter::send() again at \p atS.
    virtual void scheduleResend(RoutedMessage message, double atS) = 0;
    /// Schedules a call of WorkerGroup::fireTimer() at \p atS.
    virtual void scheduleTimer(const TimerTicket& ticket, double atS) = 0;
    /// Schedules a call of ReplicaLifecycle::retryRejoin() at \p untilS.
    virtual void scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS) = 0;

protected:
    ~GroupDriver() = default;
};

}  // namespace gossip
