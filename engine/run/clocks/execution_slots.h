// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/net.h"

#include <memory>
#include <utility>
#include <vector>

namespace gossip {

/// The memory in which each thread of a scheduler runs the network. It is allocated when a thread first needs it.
/// Threading: each index may be used by one thread at a time.
class ExecutionSlots {
public:
    /// \param net  Null for workloads without a network, whose slots are null too.
    ExecutionSlots(std::shared_ptr<const nn::Net> net, int lastIndex)
        : m_net(std::move(net)),
          m_slots(std::size_t(lastIndex) + 1)
    {}

    /// Returns the slot with \p index, from 0 to `lastIndex`. Also restricts oneDNN to the calling thread.
    nn::ExecutionSlot* at(int index)
    {
        nn::useOneThread();
        std::unique_ptr<nn::ExecutionSlot>& slot = m_slots[std::size_t(index)];
        if (m_net && !slot) {
            slot = std::make_unique<nn::ExecutionSlot>(m_net);
        }
        return slot.get();
    }

private:
    std::shared_ptr<const nn::Net> m_net;
    std::vector<std::unique_ptr<nn::ExecutionSlot>> m_slots;
};

}  // namespace gossip
