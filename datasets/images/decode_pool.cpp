// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/decode_pool.h"

#include "engine/core/platform/process.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace gossip::datasets {
namespace {

/// The queue is short, because nobody can cancel while the last jobs run.
constexpr std::size_t kMaxJobsPerThread = 4;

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

DecodePool::DecodePool(Work work, std::size_t bytes)
    : m_work(std::move(work)),
      m_maxBytes(std::size_t(threadBudget()) * bytes),
      m_budget(m_maxBytes),
      m_executor(threadBudget())
{}

void DecodePool::add(std::size_t number, std::vector<std::uint8_t> content)
{
    m_executor.wait(kMaxJobsPerThread * std::size_t(m_executor.threads()));
    const auto memory = std::make_shared<MemoryReservation>(m_budget);
    // A file that exceeds the budget takes all of it, because waiting for more would never end. The task holds the
    // reservation until it is destroyed.
    memory->acquire(std::min(content.size(), m_maxBytes));
    m_executor.enqueue([this, number, memory, bytes = std::move(content)] { m_work(number, bytes); });
}

}  // namespace gossip::datasets
