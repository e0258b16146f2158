// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <xxhash.h>

#include <cstddef>
#include <cstdint>
#include <span>

namespace gossip::datasets {

/// A fast, non-cryptographic 64-bit hash. It detects duplicates and accidental changes, but not deliberate collisions.
/// Each call seeds the next, so the value also depends on how the bytes are divided among the calls. Lists of
/// corrections store these hashes, so another function would detach them from their images.
class FastHash {
public:
    void add(std::uint64_t bits) { add(std::as_bytes(std::span(&bits, 1))); }
    void add(std::span<const std::byte> bytes) { m_value = XXH64(bytes.data(), bytes.size(), m_value); }
    [[nodiscard]] std::uint64_t value() const { return m_value; }

private:
    std::uint64_t m_value = 0;
};

}  // namespace gossip::datasets
