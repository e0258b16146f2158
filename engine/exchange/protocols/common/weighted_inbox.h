// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/worker.h"

#include <optional>
#include <vector>

namespace gossip {

/// The received models of a protocol with sum-weights. They are merged by weight on arrival, which leaves Σ w and Σ w·x
/// unchanged, so the inbox holds one array however many messages arrive.
class WeightedInbox {
public:
    void add(Message message);
    /// Mixes the inbox (x_s, w_s), which must not be empty, into the parameters: x ← (w x + w_s x_s)/(w + w_s), where w
    /// is \p own. Records each sender's staleness and empties the inbox.
    /// \return w_s
    SumWeight mixInto(Worker& worker, const SumWeight& own);
    /// Returns all pending models as one message, or null if the inbox is empty.
    [[nodiscard]] const Message* merged() const { return m_merged ? &*m_merged : nullptr; }
    void clear();
    void serialize(Archive& archive);

private:
    /// A sender that contributed to the inbox. There is one entry per sender, however many messages it has sent.
    struct Origin {
        int from = 0;
        double senderStep = 0.0;  ///< Weighted mean over that sender's merged messages.
        SumWeight weight;
    };
    void recordOrigin(const Message& message);

    std::optional<Message> m_merged;
    std::vector<Origin> m_origins;
};

}  // namespace gossip
