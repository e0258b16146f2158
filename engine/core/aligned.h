// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"

#include <cstddef>
#include <memory>
#include <new>
#include <utility>
#include <vector>

/// Aligned arrays of parameters, and a pool that reuses them.
namespace gossip {

/// Allocates memory aligned to 64 bytes, the size of a cache line and of the widest vector register.
template <class T>
struct AlignedAllocator {
    using value_type = T;
    static constexpr std::align_val_t kAlignment{64};

    AlignedAllocator() = default;
    template <class U>
    explicit AlignedAllocator(const AlignedAllocator<U>&)
    {}
    T* allocate(std::size_t n) { return static_cast<T*>(::operator new(n * sizeof(T), kAlignment)); }
    void deallocate(T* p, std::size_t) { ::operator delete(p, kAlignment); }
    bool operator==(const AlignedAllocator&) const = default;
};

/// A flat parameter array that holds the whole model of one worker.
using FlatArray = std::vector<float, AlignedAllocator<float>>;

/// A pool of flat arrays for message payloads, so that no allocation is needed in the steady state.
/// Threading: thread-safe. The pool must outlive every array acquired from it.
class ArrayPool {
public:
    /// \param size  The number of floats in a whole array.
    explicit ArrayPool(std::size_t size) : m_size(size) {}

    /// Deleter that returns an array to its pool.
    struct Deleter {
        ArrayPool* pool = nullptr;
        void operator()(FlatArray* array) const { pool->recycle(std::unique_ptr<FlatArray>(array)); }
    };
    using PooledArray = std::unique_ptr<FlatArray, Deleter>;

    /// Returns the number of floats in a whole array.
    [[nodiscard]] std::size_t arraySize() const { return m_size; }
    /// Returns the number of arrays that have been acquired and not returned yet.
    [[nodiscard]] std::size_t lentCount() const
    {
        const Lock lock(m_mutex);
        return m_lentCount;
    }

    /// Returns a free array, allocating one if necessary. A reused array keeps its previous contents.
    [[nodiscard]] PooledArray acquire() { return acquire(m_size); }
    /// Like acquire(), for an array of \p size floats, which must not exceed arraySize().
    [[nodiscard]] PooledArray acquire(std::size_t size)
    {
        const Lock lock(m_mutex);
        ++m_lentCount;
        FreeList& free = freeListFor(size);
        if (free.empty()) {
            return PooledArray(new FlatArray(size), Deleter{this});
        }
        free.back()->resize(size);
        PooledArray array(free.back().release(), Deleter{this});
        free.pop_back();
        return array;
    }

private:
    using FreeList = std::vector<std::unique_ptr<FlatArray>>;

    /// Shorter arrays are kept apart, so that whole arrays never need to be resized.
    FreeList& freeListFor(std::size_t size) GOSSIP_REQUIRES(m_mutex)
    {
        return size == m_size ? m_freeWhole : m_freeShorter;
    }

    void recycle(std::unique_ptr<FlatArray> array)
    {
        const Lock lock(m_mutex);
        --m_lentCount;
        FreeList& free = freeListFor(array->size());
        free.push_back(std::move(array));
    }

    std::size_t m_size;
    mutable Mutex m_mutex;
    std::size_t m_lentCount GOSSIP_GUARDED_BY(m_mutex) = 0;
    FreeList m_freeWhole GOSSIP_GUARDED_BY(m_mutex);
    FreeList m_freeShorter GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip
