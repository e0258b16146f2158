// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/mutex.h>

#include <memory>
#include <string>
#include <vector>

namespace gossip::transport {

/// Lends room for bodies of letters: fresh memory for a large model costs five times what filling it does.
/// Threading: safe from every thread. What it lends may outlive it.
class Buffers {
public:
    /// With whatever was in it.
    [[nodiscard]] std::shared_ptr<std::string> take() const
    {
        std::shared_ptr<std::string> lent(new std::string, [shelf = m_shelf](std::string* bytes) {
            const std::unique_ptr<std::string> back(bytes);
            const Lock lock(shelf->mutex);
            if (shelf->spare.size() < kKept) {
                shelf->spare.push_back(std::move(*back));
            }
        });
        const Lock lock(m_shelf->mutex);
        if (!m_shelf->spare.empty()) {
            lent->swap(m_shelf->spare.back());
            m_shelf->spare.pop_back();
        }
        return lent;
    }

private:
    static constexpr std::size_t kKept = 2;
    struct Shelf {
        Mutex mutex;
        std::vector<std::string> spare GUARDED_BY(mutex);
    };
    std::shared_ptr<Shelf> m_shelf = std::make_shared<Shelf>();
};

}  // namespace gossip::transport
