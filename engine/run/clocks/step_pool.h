// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/executor.h"
#include "engine/core/mutex.h"
#include "engine/run/clocks/execution_slots.h"
#include "engine/run/clocks/scheduler.h"

#include <deque>
#include <memory>
#include <vector>

namespace gossip {

/// Computes the gradients of steps in progress on a thread pool while the owning thread continues. The owner adds a
/// step when it starts and takes its loss when it ends; while the result is not ready, the owner computes that step or
/// another one itself. The owner counts as one of the threads, and an Executor has the rest. With one thread, each step
/// is computed when it is taken.
///
/// Threading: only the owning thread may call the members. The destructor waits for running computations.
class StepPool {
public:
    /// \param net  If null, steps are assumed to be cheap and are computed when they are taken.
    StepPool(WorkerGroup& group, std::shared_ptr<const nn::Net> net, int threads);

    /// Queues the gradient computation of a step that has just started.
    void add(const StepTicket& ticket);
    /// Waits until the step's gradient is computed and returns its loss.
    float take(const StepTicket& ticket);
    /// Waits until every step in progress has its gradient.
    void computeAll();
    /// Registers a step as already computed, when resuming from a checkpoint.
    void restore(const StepTicket& ticket, float loss);
    /// Returns the loss of a step after computeAll() or restore().
    [[nodiscard]] float loss(const StepTicket& ticket) const;
    /// Discards a step. Blocks while it is being computed.
    void drop(const StepTicket& ticket);
    /// Queues a job. Jobs run before queued steps.
    void enqueue(Scheduler::Job job);
    /// Runs one job or step, or waits briefly for the threads that are running them.
    void runPendingWork();
    void waitUntilIdle() { m_helpers.wait(); }
    [[nodiscard]] int threads() const { return m_threads; }

private:
    enum class Stage { none, queued, computing, done };
    struct Step {
        Stage stage = Stage::none;
        StepTicket ticket;
        float loss = 0.0F;
    };

    Step& stepOf(const StepTicket& ticket) GOSSIP_REQUIRES(m_mutex) { return m_steps[std::size_t(ticket.worker)]; }
    bool runNext(nn::ExecutionSlot* slot) GOSSIP_REQUIRES(m_mutex);
    void finish(Step& step) GOSSIP_REQUIRES(m_mutex);
    void compute(Step& step, nn::ExecutionSlot* slot) GOSSIP_REQUIRES(m_mutex);
    void enqueueHelperTask();
    nn::ExecutionSlot* ownSlot();

    WorkerGroup& m_group;
    const bool m_hasNet;
    const int m_threads;

    mutable Mutex m_mutex;
    ConditionVariable m_changed;
    std::vector<Step> m_steps GOSSIP_GUARDED_BY(m_mutex);  // One per worker.
    // The workers whose step was added. Some of those steps may have been taken since.
    std::deque<int> m_queue GOSSIP_GUARDED_BY(m_mutex);
    std::deque<Scheduler::Job> m_jobs GOSSIP_GUARDED_BY(m_mutex);

    bool m_hasLowPriority = false;
    ExecutionSlots m_slots;
    Executor m_helpers;  // Declared last, so that its tasks end before the other members are destroyed.
};

}  // namespace gossip
