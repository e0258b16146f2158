// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/counter.h"
#include "engine/run/workers/nodes.h"

#include <cstdint>
#include <optional>

namespace gossip {

/// A message in flight and its timing.
struct Flight {
    ModelMessage message;
    Network::Departure departure;
};

/// Hands messages to the modeled network and deals with loss, retransmission and expiry.
/// Threading: thread-safe. The caller must not hold a replica's lock, except for recordLoss() and trace().
class MessageRouter {
public:
    explicit MessageRouter(Nodes& nodes);

    /// Hands a message to the network. Returns nullopt if it is lost, in which case it has been accounted for or
    /// scheduled for retransmission.
    std::optional<Flight> send(ModelMessage&& message, double nowS);
    /// Handles a message that did not arrive: schedules its retransmission with the host, or drops it.
    void onLost(ModelMessage&& message, double nowS);
    /// Called by the Transport when another process has accepted the message.
    void onDelivered(const ModelMessage& message, double nowS);
    /// Called by the Transport when it is certain that no process has accepted or will accept the message. Unless it is
    /// retransmitted, the sender gets its weight back.
    void onUndeliverable(ModelMessage&& message, double nowS);
    /// Called by the Transport when the receiving process is gone and may have accepted the message. Its weight is lost
    /// with that process.
    void onReceiverLost(ModelMessage&& message, double nowS);
    /// Returns true if \p message carries a sum-weight that should go back to its sender rather than arrive late. In
    /// training, late weight would pull its receiver back to the old model that travels with it.
    [[nodiscard]] bool isWeightPerishable(const ModelMessage& message, double nowS) const;
    /// Returns true if the sender has discarded the model that \p message carries.
    [[nodiscard]] bool isOutdated(const ModelMessage& message) const;
    /// Returns true if a message awaiting retransmission could be delivered under the current conditions.
    [[nodiscard]] bool couldArrive(const ModelMessage& message) const;
    /// Records the sum-weight, or the half of a pairwise exchange, that is lost with the message.
    void recordLoss(const ModelMessage& message);
    void trace(const ModelMessage& message, MessageStatus fate, double arrivesS);

    void serialize(Archive& archive) { archive(m_ids); }

private:
    bool reclaim(ModelMessage& message, double nowS);
    bool parkAtSender(ModelMessage& message);
    bool takeParked(ModelMessage& message);
    void drop(const ModelMessage& message);
    [[nodiscard]] int receiverOf(const ModelMessage& message) const;
    [[nodiscard]] bool mayRetry(const ModelMessage& message, double atS) const;

    Nodes& m_nodes;
    const bool m_reliable;  ///< True if lost messages are retransmitted.
    const bool m_isTraining;
    Counter m_ids;
};

}  // namespace gossip
