// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <utility>

namespace gossip {

/// The atomic through which every OrderedTask synchronizes; its value means nothing. It is global so that it exists
/// before any thread pool. As a member, its own construction would look like a race to ThreadSanitizer.
inline std::atomic<unsigned> orderedTasks{0};

/// Wraps a function that TBB or Qt passes to another thread with an explicit happens-before edge, which covers its
/// captures. The libraries guarantee this too, but ThreadSanitizer cannot see into them, and no suppression is narrow
/// enough, because the false reports would be about whatever the function touches.
template <typename Function>
class OrderedTask {
public:
    explicit OrderedTask(Function function) : m_function(std::move(function)) {}
    /// Moving the task writes its captures, so the release must follow the last move before the hand-over. This is the
    /// only release: a task must be moved at least once, as it is into TBB's queue or into a Qt event.
    OrderedTask(OrderedTask&& other) noexcept : m_function(std::move(other.m_function))
    {
        orderedTasks.fetch_add(1, std::memory_order_release);
    }

    void operator()() const
    {
        (void)orderedTasks.load(std::memory_order_acquire);
        m_function();
    }

private:
    Function m_function;
};

}  // namespace gossip
