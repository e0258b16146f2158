// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"

#include <cstddef>
#include <deque>
#include <exception>
#include <functional>
#include <memory>

namespace gossip {

/// Runs tasks on TBB's threads, first come, first served, at a lower priority than the window. Training, evaluation,
/// decoding and feature extraction all use it. Executors that exist at the same time each get their number of threads.
///
/// An exception does not leave its thread. The first one is kept, and wait() and throwIfFailed() throw it at every
/// later call. The remaining tasks still run.
///
/// Threading: thread-safe. A task may enqueue others, but must not wait().
class Executor {
public:
    /// \param threads  How many tasks run at once. With 0, nothing may be enqueued.
    explicit Executor(int threads);
    /// Discards the tasks that have not started, and waits for the others.
    ~Executor();

    void enqueue(std::function<void()> task);
    /// Blocks until at most \p unfinished tasks are queued or running, and then calls throwIfFailed().
    void wait(std::size_t unfinished = 0);
    void throwIfFailed() const;
    /// Runs \p action on the calling thread, and keeps an exception like that of a task.
    /// \return False if \p action has thrown.
    bool attempt(const auto& action)
    {
        try {
            action();
            return true;
        } catch (...) {
            keepFailure(std::current_exception());
            return false;
        }
    }

    [[nodiscard]] int threads() const { return m_threads; }
    /// Within a task, returns a number from 0 to threads(), inclusive, that no other running task of its executor has.
    [[nodiscard]] static int threadIndex();

private:
    struct Arena;
    void runNext();
    void keepFailure(const std::exception_ptr& failure);

    const int m_threads;
    mutable Mutex m_mutex;
    ConditionVariable m_taskEnded;
    std::deque<std::function<void()>> m_queue GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_unfinished GOSSIP_GUARDED_BY(m_mutex) = 0;
    bool m_isClosing GOSSIP_GUARDED_BY(m_mutex) = false;
    std::exception_ptr m_failure GOSSIP_GUARDED_BY(m_mutex);
    std::unique_ptr<Arena> m_arena;
};

}  // namespace gossip
