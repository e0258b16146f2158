// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/counter.h"
#include "engine/run/workers/group_state.h"

#include <cstdint>
#include <optional>

namespace gossip {

/// A message in flight and its timing.
struct Flight {
    RoutedMessage message;
    Departure departure;
};

/// Hands messages to the modeled network and deals with loss, retransmission and expiry.
/// Threading: thread-safe. The caller must not hold a replica's lock, except for recordLoss() and trace().
class MessageRouter {
public:
    explicit MessageRouter(GroupState& shared);

    /// Hands a message to the network. Returns nullopt if it goes back to its sender, or if it is lost, in which case
    /// it has been accounted for or scheduled for retransmission.
    std::optional<Flight> send(RoutedMessage&& message, double nowS);
    /// Handles a message that did not arrive: schedules its retransmission with the driver, or drops it.
    void onLost(RoutedMessage&& message, double nowS);
    /// Called by the Transport when another process has accepted the message.
    void onDelivered(const RoutedMessage& message, double nowS);
    /// Called when it is certain that no process has accepted or will accept the message. Unless it is
    /// retransmitted, the sender gets its weight back.
    void onUndeliverable(RoutedMessage&& message, double nowS);
    /// Called by the Transport when the receiving process is gone and may have accepted the message. Its weight is lost
    /// with that process.
    void onReceiverLost(RoutedMessage&& message, double nowS);
    /// Returns true if \p message carries a sum-weight that should go back to its sender rather than arrive late. In
    /// training, late weight would pull its receiver back to the old model that travels with it.
    [[nodiscard]] bool isWeightPerishable(const RoutedMessage& message, double nowS) const;
    /// Returns true if the sender has discarded the model that \p message carries.
    [[nodiscard]] bool isOutdated(const RoutedMessage& message) const;
    /// Returns true if a message awaiting retransmission could be delivered under the current conditions.
    [[nodiscard]] bool couldArrive(const RoutedMessage& message) const;
    /// Records the sum-weight, or the half of a pairwise exchange, that is lost with the message.
    void recordLoss(const RoutedMessage& message);
    /// Reports the message's status and its expected or actual arrival time to the listener.
    void trace(const RoutedMessage& message, MessageStatus status, double arrivesS);

    void serialize(Archive& archive) { archive(m_ids); }

private:
    bool returnIfBackedUp(RoutedMessage& message, double nowS);
    void countLost(const RoutedMessage& message);
    bool reclaim(RoutedMessage& message, double nowS);
    bool parkAtSender(RoutedMessage& message);
    bool takeParked(RoutedMessage& message);
    void drop(const RoutedMessage& message);
    [[nodiscard]] int receiverOf(const RoutedMessage& message) const;
    [[nodiscard]] bool mayRetry(const RoutedMessage& message, double atS) const;

    GroupState& m_shared;
    const bool m_reliable;  ///< True if lost messages are retransmitted.
    const bool m_isTraining;
    Counter m_ids;
};

}  // namespace gossip
