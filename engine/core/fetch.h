// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>

namespace gossip {

/// How many events before its turn an event's memory is asked for. Three times, as it is found by pointers: what has
/// come after one time says where the next lies.
enum class Nearness : std::uint8_t { far = 16, middle = 8, close = 4 };

/// Asks for memory that will be needed soon, so that it is in the processor's cache by then. Never wrong, at worst
/// useless.
inline void fetchSoon(const void* begin, std::size_t bytes)
{
    constexpr std::size_t kCacheLine = 64;
    asm volatile("");  // else GCC finds that a function which only fetches does nothing, and leaves its call out
    for (std::size_t at = 0; at < bytes; at += kCacheLine) {
        __builtin_prefetch(static_cast<const char*>(begin) + at);
    }
    if (bytes > 1) {  // which need not begin where a line does
        __builtin_prefetch(static_cast<const char*>(begin) + bytes - 1);
    }
}

}  // namespace gossip
