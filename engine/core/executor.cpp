// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/executor.h"

#include "engine/core/ordered_task.h"
#include "engine/core/platform/system_info.h"

#include <tbb/global_control.h>
#include <tbb/task_arena.h>

#include <cassert>
#include <utility>

namespace gossip {

namespace {

thread_local bool hasRunTasks = false;

/// TBB's limit on threads applies to the whole process, and the lowest of several limits wins. If each executor set its
/// own, a busy one could keep all threads for good, so there is a single limit for their sum.
void changeReservedThreads(int change)
{
    static Mutex mutex;
    static int reserved = 0;
    static std::unique_ptr<tbb::global_control> limit;
    const Lock lock(mutex);
    reserved += change;
    if (reserved == 0) {
        limit.reset();
        return;
    }
    // TBB also counts a slot for the calling thread, which only enqueues.
    const std::size_t slots = std::size_t(reserved) + 1;
    limit = std::make_unique<tbb::global_control>(tbb::global_control::max_allowed_parallelism, slots);
}

}  // namespace

struct Executor::Arena : tbb::task_arena {
    using tbb::task_arena::task_arena;
};

// The 0 reserves no slot of the arena for the calling thread, which never runs tasks.
Executor::Executor(int threads) : m_threads(threads), m_arena(std::make_unique<Arena>(threads, 0U))
{
    assert(!hasRunTasks);
    changeReservedThreads(m_threads);
}

Executor::~Executor()
{
    const Lock lock(m_mutex);
    m_isClosing = true;
    while (m_unfinished > 0) {
        m_taskEnded.wait(m_mutex);
    }
    changeReservedThreads(-m_threads);
}

void Executor::enqueue(std::function<void()> task)
{
    const Lock lock(m_mutex);
    // TBB starts its tasks in no fixed order, so each of them runs whichever task is first in m_queue.
    m_queue.push_back(std::move(task));
    m_arena->enqueue(OrderedTask([this] { runNext(); }));
    ++m_unfinished;
}

void Executor::runNext()
{
    if (!std::exchange(hasRunTasks, true)) {
        platform::lowerThreadPriority();
    }
    const Lock lock(m_mutex);
    if (!m_isClosing) {
        std::function<void()> task = std::move(m_queue.front());
        m_queue.pop_front();
        const ScopedUnlock unlocked(m_mutex);
        attempt(task);
        task = nullptr;  // Its captures must be gone before it counts as finished.
    }
    --m_unfinished;
    m_taskEnded.notifyAll();
}

void Executor::wait(std::size_t unfinished)
{
    {
        const Lock lock(m_mutex);
        while (m_unfinished > unfinished) {
            m_taskEnded.wait(m_mutex);
        }
    }
    throwIfFailed();
}

void Executor::throwIfFailed() const
{
    const Lock lock(m_mutex);
    if (m_failure) {
        std::rethrow_exception(m_failure);
    }
}

void Executor::keepFailure(const std::exception_ptr& failure)
{
    const Lock lock(m_mutex);
    if (!m_failure) {
        m_failure = failure;
    }
}

int Executor::threadIndex()
{
    return tbb::this_task_arena::current_thread_index();
}

}  // namespace gossip
