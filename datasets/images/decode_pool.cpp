// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/decode_pool.h"

#include "engine/core/system/process.h"

#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxQueuedJobs = 256;

}  // namespace

void MemoryBudget::acquire(std::uint64_t bytes)
{
    const Lock lock(m_mutex);
    while (m_available < bytes) {
        m_changed.wait(m_mutex);
    }
    m_available -= bytes;
}

void MemoryBudget::release(std::uint64_t bytes)
{
    const Lock lock(m_mutex);
    m_available += bytes;
    m_changed.notifyAll();
}

DecodePool::DecodePool(Work work, std::size_t bytes) : m_work(std::move(work))
{
    const auto cores = unsigned(threadBudget());
    m_maxBytes = cores * bytes;
    for (unsigned i = 0; i < cores; ++i) {
        m_threads.emplace_back([this] { this->threadLoop(); });
    }
}

DecodePool::~DecodePool()
{
    {
        const Lock lock(m_mutex);
        m_jobs.clear();
    }
    finish();
}

void DecodePool::add(std::size_t number, std::vector<std::uint8_t> content)
{
    const Lock lock(m_mutex);
    while (m_jobs.size() >= kMaxQueuedJobs || (m_bytes > 0 && m_bytes + content.size() > m_maxBytes)) {
        m_changed.wait(m_mutex);
    }
    m_bytes += content.size();
    m_jobs.push_back({number, std::move(content)});
    m_changed.notifyAll();
}

void DecodePool::finish()
{
    {
        const Lock lock(m_mutex);
        m_isClosed = true;
        m_changed.notifyAll();
    }
    for (std::thread& thread : m_threads) {
        thread.join();
    }
    m_threads.clear();
}

void DecodePool::threadLoop()
{
    const Lock lock(m_mutex);
    for (;;) {
        while (m_jobs.empty() && !m_isClosed) {
            m_changed.wait(m_mutex);
        }
        if (m_jobs.empty()) {
            return;
        }
        Job job = std::move(m_jobs.front());
        m_jobs.pop_front();
        m_changed.notifyAll();
        const std::size_t bytes = job.content.size();
        {
            const ScopedUnlock unlocked(m_mutex);
            m_work(job.number, job.content);
            job = {};
        }
        m_bytes -= bytes;
        m_changed.notifyAll();
    }
}

}  // namespace gossip::datasets
