// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <thread>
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
/// bytes in memory is bounded.
class DecodePool {
public:
    using Work = std::function<void(std::size_t number, const std::vector<std::uint8_t>& content)>;

    /// \param work  Called from several threads at once; must not throw.
    /// \param bytes  Limit per core on the size of queued and running files. A single file may exceed the total limit.
    explicit DecodePool(Work work, std::size_t bytes = std::size_t{64} << 20U);
    /// Discards the jobs that have not started.
    ~DecodePool();
    DecodePool(const DecodePool&) = delete;
    DecodePool& operator=(const DecodePool&) = delete;

    /// Queues a file. Blocks while the memory limit is reached.
    void add(std::size_t number, std::vector<std::uint8_t> content);
    /// Waits for all jobs to finish. No files may be added afterwards.
    void finish();

private:
    struct Job {
        std::size_t number = 0;
        std::vector<std::uint8_t> content;
    };
    void threadLoop();

    const Work m_work;
    Mutex m_mutex;
    ConditionVariable m_changed;
    std::deque<Job> m_jobs GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_maxBytes = 0;
    std::size_t m_bytes GOSSIP_GUARDED_BY(m_mutex) = 0;  ///< Total size of the unfinished jobs.
    bool m_isClosed GOSSIP_GUARDED_BY(m_mutex) = false;
    std::vector<std::thread> m_threads;
};

}  // namespace gossip::datasets
