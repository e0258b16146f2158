// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/run/workers/worker_group.h"

#include <functional>
#include <memory>

namespace gossip {

/// Why a scheduler stopped stepping.
enum class EndReason {
    none,       ///< The run has not ended.
    limit,      ///< All steps are done.
    seconds,    ///< The time limit is reached.
    stalled,    ///< No worker can step, and nothing will change that.
    diverged,   ///< All workers have diverged.
    requested,  ///< Scheduler::requestStop() was called.
};

/// The settings of a scheduler that are not part of the scenario.
struct SchedulerOptions {
    int threads = 1;               ///< Number of threads that compute steps and jobs.
    bool waitWhenStalled = false;  ///< Keeps a stalled run open, because a user may still revive workers.
    /// State written by Scheduler::serialize() to resume from; used only during construction.
    Archive* saved = nullptr;
    const ResumePoint* resumePoint = nullptr;  ///< The same, for a run whose protocol begins afresh.
};

/// Drives a worker group on one clock: decides when workers step, when messages arrive and when faults take effect.
///
/// An exception in a step, an event or a job, such as std::bad_alloc, comes out of advance(), runPendingWork(),
/// runQuiesced() or, at the latest, waitUntilIdle(). The run cannot continue after that.
///
/// Threading: a single thread calls advance(), runPendingWork() and runQuiesced() in turn until ended(). All other
/// members are thread-safe and never wait for training. The destructor stops the run and may block for one mini-batch.
class Scheduler : private GroupDriver {
public:
    /// A task that runs alongside the workers' steps. It receives the executing thread's slot, which is null for
    /// workloads without a neural network.
    using Job = std::function<void(nn::ExecutionSlot*)>;

    virtual ~Scheduler() = default;
    [[nodiscard]] WorkerGroup& group() { return m_group; }

    /// Starts the run, unless it has already been paused.
    virtual void start() = 0;
    /// Prevents further steps from starting. isPaused() becomes true once the clock has stopped.
    virtual void pause() = 0;
    virtual void resume() = 0;
    /// Prevents further steps from starting. Does not block; ended() becomes true shortly afterward.
    virtual void requestStop() = 0;
    /// Queues a command, which the scheduler applies as soon as it can.
    virtual void post(PostedInterventionCommand command) = 0;
    /// Sets the number of virtual seconds per real second; 0 means as fast as possible. The live clock ignores it.
    virtual void setPace(double timesRealTime) = 0;
    virtual void enqueue(Job job) = 0;

    /// Lets the run proceed for about 10 ms of real time. A simulated clock advances at most to \p untilS, handling all
    /// events due by then, and also returns when the run's last steps begin (WorkerGroup::isInLastSteps()).
    virtual void advance(double untilS) = 0;
    /// Runs some of the enqueued work, or waits briefly for the threads that are running it.
    virtual void runPendingWork() = 0;
    /// Waits until no other thread runs a step or a job. Call it after requestStop().
    virtual void waitUntilIdle() = 0;
    /// Calls \p callback while the worker group is quiescent, then continues. Blocks for about one step. Of this class,
    /// \p callback may call only serialize(), visitMessages() and now().
    virtual void runQuiesced(const std::function<void()>& callback) = 0;
    /// Saves the worker group, the clock and all future events. Call only within runQuiesced(). The constructor uses it
    /// to load them.
    virtual void serialize(Archive& archive) = 0;
    /// Calls \p visit with every message in flight or awaiting retransmission. Call only within runQuiesced().
    virtual void visitMessages(const std::function<void(const RoutedMessage&)>& visit) const = 0;
    /// Returns true if time advances only inside advance(), as on the simulated clock.
    [[nodiscard]] virtual bool isCallerDriven() const = 0;

    [[nodiscard]] virtual double now() const = 0;  ///< The time on the run's clock [s].
    [[nodiscard]] virtual int threads() const = 0;
    [[nodiscard]] virtual bool isPaused() const = 0;
    [[nodiscard]] virtual EndReason endReason() const = 0;
    /// Returns true if no worker can step and no message in flight or timeline entry would change that.
    [[nodiscard]] virtual bool isStalled() const = 0;
    [[nodiscard]] virtual bool ended() const = 0;  ///< True if endReason() is set and no step is in progress.

protected:
    explicit Scheduler(const GroupSetup& setup) : m_group(setup, *this) {}

    WorkerGroup m_group;
};

/// Creates the scheduler for the scenario's clock, along with its worker group.
std::unique_ptr<Scheduler> makeScheduler(const GroupSetup& setup, std::shared_ptr<const nn::Net> net,
                                         const SchedulerOptions& options);

}  // namespace gossip
