// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

#include <atomic>
#include <cstdint>

namespace gossip {

/// An atomic counter that any thread may read. With a single writer it avoids locked instructions, which would wait for
/// all pending stores of the processor.
class Counter {
public:
    explicit Counter(bool hasOneWriter) : m_hasOneWriter(hasOneWriter) {}
    /// Adds \p amount and returns the previous count.
    std::uint64_t add(std::uint64_t amount)
    {
        if (!m_hasOneWriter) {
            return m_count.fetch_add(amount);
        }
        const std::uint64_t before = m_count.load(std::memory_order_relaxed);
        m_count.store(before + amount, std::memory_order_release);
        return before;
    }
    /// Relies on the wraparound of unsigned numbers.
    void subtract(std::uint64_t amount) { add(0 - amount); }
    void set(std::uint64_t count) { m_count = count; }
    [[nodiscard]] std::uint64_t load() const { return m_count.load(); }
    void serialize(Archive& archive) { archive(m_count); }

private:
    std::atomic<std::uint64_t> m_count{0};
    const bool m_hasOneWriter;
};

}  // namespace gossip
