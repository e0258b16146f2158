// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <utility>

namespace gossip {

/// Global, so that it predates every thread pool. ThreadSanitizer could not see the construction of a member either.
inline std::atomic<unsigned> orderedTasks{0};

/// Wraps a function enqueued in TBB with an explicit happens-before edge from the enqueuing thread, covering its
/// captures. TBB guarantees this too, but inside a library that ThreadSanitizer cannot see into, which would cause
/// false reports.
template <typename Function>
class OrderedTask {
public:
    explicit OrderedTask(Function function) : m_function(std::move(function)) {}
    /// TBB copies the function into its task, so the release must come after that copy.
    OrderedTask(const OrderedTask& other) : m_function(other.m_function)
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
