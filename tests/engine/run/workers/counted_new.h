// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <new>

// Replaces operator new to count all allocations. Only one source file of a program may include this header.
namespace {

std::atomic<std::size_t> g_watchedSize{SIZE_MAX};
std::atomic<std::size_t> g_watched{0};  ///< allocations of at least g_watchedSize bytes
std::atomic<std::size_t> g_bytes{0};

void* counted(std::size_t bytes, void* memory)
{
    g_bytes += bytes;
    g_watched += bytes >= g_watchedSize ? 1 : 0;
    if (memory == nullptr) {
        std::abort();
    }
    return memory;
}

/// Not inlined, because GCC 14 warns about a mismatched free() when it sees it inside operator delete.
[[gnu::noinline]] void release(void* memory)
{
    std::free(memory);
}

#ifdef _WIN32
auto& allocateAligned = _aligned_malloc;
auto& releaseAligned = _aligned_free;
#else
void* allocateAligned(std::size_t bytes, std::size_t alignment)
{
    return std::aligned_alloc(alignment, (bytes + alignment - 1) / alignment * alignment);
}
auto& releaseAligned = release;
#endif

}  // namespace

void* operator new(std::size_t bytes)
{
    return counted(bytes, std::malloc(bytes));
}
/// std::stable_sort() uses this form. A sanitizer would otherwise supply its own, which does not match the deletion.
void* operator new(std::size_t bytes, const std::nothrow_t&) noexcept
{
    return counted(bytes, std::malloc(bytes));
}
void* operator new(std::size_t bytes, std::align_val_t alignment)
{
    return counted(bytes, allocateAligned(bytes, std::size_t(alignment)));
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
    releaseAligned(memory);
}
void operator delete(void* memory, std::size_t, std::align_val_t) noexcept
{
    releaseAligned(memory);
}
