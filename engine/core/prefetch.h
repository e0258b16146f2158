// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>

namespace gossip {

/// How many events ahead the memory of an event is prefetched. There are three stages because the memory is reached
/// through pointers: each stage loads the addresses that the next one needs.
enum class PrefetchDistance : std::uint8_t { far = 16, middle = 8, close = 4 };

/// Hints the processor to load a memory range into its cache. This never affects correctness; \p begin may be null.
inline void prefetch(const void* begin, std::size_t bytes)
{
    constexpr std::size_t kCacheLine = 64;
    if (begin == nullptr) {
        return;
    }
    asm volatile("");  // Without this, GCC considers the function free of side effects and removes the call.
    for (std::size_t at = 0; at < bytes; at += kCacheLine) {
        __builtin_prefetch(static_cast<const char*>(begin) + at);
    }
    if (bytes > 1) {  // The range need not start on a cache line boundary.
        __builtin_prefetch(static_cast<const char*>(begin) + bytes - 1);
    }
}

}  // namespace gossip
