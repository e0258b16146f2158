// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <new>

// Every allocation of the program is counted; only one of its sources may include this.
namespace {

std::atomic<std::size_t> g_watchedSize{SIZE_MAX};
std::atomic<std::size_t> g_watched{0};  ///< allocations of at least g_watchedSize bytes
std::atomic<std::size_t> g_bytes{0};

void* counted(std::size_t bytes, std::size_t alignment)
{
    g_bytes += bytes;
    g_watched += bytes >= g_watchedSize ? 1 : 0;
    void* memory = std::aligned_alloc(alignment, (bytes + alignment - 1) / alignment * alignment);
    if (memory == nullptr) {
        std::abort();
    }
    return memory;
}

/// Not inlined: GCC 14 takes free() for a mistake where it sees that operator delete comes to it.
[[gnu::noinline]] void release(void* memory)
{
    std::free(memory);
}

}  // namespace

void* operator new(std::size_t bytes)
{
    return counted(bytes, alignof(std::max_align_t));
}
void* operator new(std::size_t bytes, std::align_val_t alignment)
{
    return counted(bytes, std::size_t(alignment));
}
void operator delete(void* memory) noexcept
{
    release(memory);
}
void operator delete(void* memory, std::size_t) noexcept
{
    release(memory);
}
void operator delete(void* memory, std::align_val_t) noexcept
{
    release(memory);
}
void operator delete(void* memory, std::size_t, std::align_val_t) noexcept
{
    release(memory);
}
