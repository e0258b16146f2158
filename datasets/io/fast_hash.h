// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

namespace gossip::datasets {

/// A fast, non-cryptographic 64-bit hash. It detects duplicates and accidental changes, but not deliberate collisions.
class FastHash {
public:
    void add(std::uint64_t bits)
    {
        m_value = (m_value ^ bits) * 0x9E3779B97F4A7C15U;  // Propagates differences to the high bits.
        m_value ^= m_value >> 32U;                         // Folds them back into the low bits.
    }
    void add(std::span<const std::byte> bytes)
    {
        add(std::uint64_t(bytes.size()));
        while (!bytes.empty()) {
            std::uint64_t word = 0;
            const std::size_t taken = std::min(bytes.size(), sizeof word);
            std::memcpy(&word, bytes.data(), taken);
            add(word);
            bytes = bytes.subspan(taken);
        }
    }
    [[nodiscard]] std::uint64_t value() const { return m_value; }

private:
    std::uint64_t m_value = 0;
};

}  // namespace gossip::datasets
