// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/executor.h"
#include "engine/core/mutex.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace gossip::datasets {

/// A counting semaphore that limits the memory used by several threads together.
class MemoryBudget {
public:
    explicit MemoryBudget(std::uint64_t bytes) : m_available(bytes) {}

    /// Blocks until \p bytes are available and reserves them. \p bytes must not exceed the whole budget.
    void acquire(std::uint64_t bytes);
    void release(std::uint64_t bytes);

private:
    Mutex m_mutex;
    ConditionVariable m_changed;
    std::uint64_t m_available GOSSIP_GUARDED_BY(m_mutex);
};

/// Holds a part of a MemoryBudget and releases it on destruction.
class MemoryReservation {
public:
    explicit MemoryReservation(MemoryBudget& budget) : m_budget(budget) {}
    ~MemoryReservation() { m_budget.release(m_bytes); }
    MemoryReservation(const MemoryReservation&) = delete;
    MemoryReservation& operator=(const MemoryReservation&) = delete;

    /// Reserves \p bytes. Call it at most once: two threads that each hold memory while waiting for more could
    /// deadlock.
    void acquire(std::uint64_t bytes)
    {
        m_budget.acquire(bytes);
        m_bytes = bytes;
    }

private:
    MemoryBudget& m_budget;
    std::uint64_t m_bytes = 0;
};

/// A thread pool that processes files on threadBudget() threads while the calling thread reads them. The number of
/// bytes in memory is bounded. Its destructor discards the files that have not been started.
class DecodePool {
public:
    using Work = std::function<void(std::size_t number, const std::vector<std::uint8_t>& content)>;

    /// \param work  Called from several threads at once. If it throws, so does a later add() or finish().
    /// \param bytes  Limit per core on the size of queued and running files. A single file may exceed the total limit.
    explicit DecodePool(Work work, std::size_t bytes = std::size_t{64} << 20U);

    /// Queues a file. Blocks while the memory limit is reached.
    void add(std::size_t number, std::vector<std::uint8_t> content);
    /// Waits for all jobs to finish.
    void finish() { m_executor.wait(); }

private:
    const Work m_work;
    const std::size_t m_maxBytes;
    MemoryBudget m_budget;
    Executor m_executor;  // Declared last, so that its tasks end before the other members are destroyed.
};

}  // namespace gossip::datasets
