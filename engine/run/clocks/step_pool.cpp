// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/step_pool.h"

#include "engine/core/platform/system_info.h"

#include <chrono>
#include <utility>

namespace gossip {

StepPool::StepPool(WorkerGroup& group, std::shared_ptr<const nn::Net> net, int threads)
    : m_group(group),
      m_hasNet(net != nullptr),
      m_threads(threads),
      m_steps(std::size_t(group.workers())),
      m_slots(std::move(net), threads),
      m_helpers(m_hasNet ? threads - 1 : 0)
{}

void StepPool::add(const StepTicket& ticket)
{
    if (!m_hasNet) {
        return;
    }
    {
        const Lock lock(m_mutex);
        stepOf(ticket) = {Stage::queued, ticket, 0.0F};
        // Without helpers, take() computes each step directly and never looks at the queue, which would keep growing.
        if (m_helpers.threads() > 0) {
            m_queue.push_back(ticket.worker);
        }
    }
    enqueueHelperTask();
}

float StepPool::take(const StepTicket& ticket)
{
    if (!m_hasNet) {
        return m_group.computeStep(ticket, nullptr);
    }
    const Lock lock(m_mutex);
    Step& step = stepOf(ticket);
    finish(step);
    step.stage = Stage::none;
    return step.loss;
}

/// Returns once \p step is computed. While another thread computes it, the owner does other work.
void StepPool::finish(Step& step)
{
    if (step.stage == Stage::queued) {
        compute(step, ownSlot());
    }
    while (step.stage != Stage::done) {
        if (!runNext(ownSlot())) {
            m_changed.wait(m_mutex);
        }
    }
    m_helpers.throwIfFailed();
}

void StepPool::computeAll()
{
    const Lock lock(m_mutex);
    for (Step& step : m_steps) {
        if (step.stage != Stage::none) {
            finish(step);
        }
    }
}

float StepPool::loss(const StepTicket& ticket) const
{
    const Lock lock(m_mutex);
    return m_steps[std::size_t(ticket.worker)].loss;
}

void StepPool::restore(const StepTicket& ticket, float loss)
{
    const Lock lock(m_mutex);
    stepOf(ticket) = {Stage::done, ticket, loss};
}

void StepPool::drop(const StepTicket& ticket)
{
    const Lock lock(m_mutex);
    Step& step = stepOf(ticket);
    while (step.stage == Stage::computing) {
        m_changed.wait(m_mutex);
    }
    step.stage = Stage::none;
}

void StepPool::enqueue(Scheduler::Job job)
{
    {
        const Lock lock(m_mutex);
        m_jobs.push_back(std::move(job));
    }
    enqueueHelperTask();
}

void StepPool::runPendingWork()
{
    m_helpers.throwIfFailed();
    const Lock lock(m_mutex);
    if (!runNext(ownSlot())) {
        m_changed.waitFor(m_mutex, std::chrono::milliseconds(2));
    }
}

/// Runs the first job or, if there is none, the first queued step. Returns false if there is neither.
bool StepPool::runNext(nn::ExecutionSlot* slot)
{
    if (!m_jobs.empty()) {
        Scheduler::Job job = std::move(m_jobs.front());
        m_jobs.pop_front();
        {
            const ScopedUnlock meanwhile(m_mutex);
            job(slot);
            job = nullptr;  // Destroy its captures before notifying other threads.
        }
        m_changed.notifyAll();
        return true;
    }
    while (!m_queue.empty()) {
        Step& step = m_steps[std::size_t(m_queue.front())];
        m_queue.pop_front();
        if (step.stage == Stage::queued) {
            compute(step, slot);
            return true;
        }
    }
    return false;
}

void StepPool::compute(Step& step, nn::ExecutionSlot* slot)
{
    step.stage = Stage::computing;
    const StepTicket ticket = step.ticket;
    float loss = 0.0F;
    {
        const ScopedUnlock meanwhile(m_mutex);
        m_helpers.attempt([&] { loss = m_group.computeStep(ticket, slot); });
    }
    step.loss = loss;
    step.stage = Stage::done;
    m_changed.notifyAll();
}

void StepPool::enqueueHelperTask()
{
    if (m_helpers.threads() > 0) {
        m_helpers.enqueue([this] {
            nn::ExecutionSlot* slot = m_slots.at(Executor::threadIndex());
            const Lock lock(m_mutex);
            runNext(slot);
        });
    }
}

/// Returns the owning thread's slot. Since that thread is about to compute, the first call lowers its priority.
nn::ExecutionSlot* StepPool::ownSlot()
{
    if (m_hasNet && !m_hasLowPriority) {
        m_hasLowPriority = true;
        platform::lowerThreadPriority();
    }
    // The helpers use the indices below m_threads.
    return m_slots.at(m_threads);
}

}  // namespace gossip
