// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"

#include <memory>
#include <string>
#include <vector>

namespace gossip::transport {

/// Recycles the buffers for message bodies. For a large model, allocating fresh memory costs five times as much as
/// filling it.
/// Threading: thread-safe. A buffer may outlive the pool.
class BufferPool {
public:
    /// Returns a buffer with unspecified contents. It goes back to the pool when its last owner releases it.
    [[nodiscard]] std::shared_ptr<std::string> acquire() const
    {
        std::shared_ptr<std::string> buffer(new std::string, [freeList = m_freeList](std::string* bytes) {
            const std::unique_ptr<std::string> released(bytes);
            const Lock lock(freeList->mutex);
            if (freeList->spare.size() < kMaxSpareBuffers) {
                freeList->spare.push_back(std::move(*released));
            }
        });
        const Lock lock(m_freeList->mutex);
        if (!m_freeList->spare.empty()) {
            buffer->swap(m_freeList->spare.back());
            m_freeList->spare.pop_back();
        }
        return buffer;
    }

private:
    static constexpr std::size_t kMaxSpareBuffers = 2;
    struct FreeList {
        Mutex mutex;
        std::vector<std::string> spare GOSSIP_GUARDED_BY(mutex);
    };
    std::shared_ptr<FreeList> m_freeList = std::make_shared<FreeList>();
};

}  // namespace gossip::transport
