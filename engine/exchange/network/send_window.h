// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/exchange/network/link_traffic.h"
#include "engine/exchange/network/postponement.h"

#include <cstddef>
#include <vector>

namespace gossip {

// The flow control between two PCs. remote::ReliableChannel applies it on real links, and SendWindow on modeled ones.

/// No further message is sent while this many bytes or messages are unacknowledged. A message that is larger than the
/// window also waits until its receiver has agreed to take it.
inline constexpr std::size_t kWindowBytes = std::size_t{2} << 20U;
inline constexpr std::size_t kWindowMessages = 64;
/// In training, a worker keeps its sum-weight rather than have more pushes than this overdue at one receiver. A push is
/// overdue if it has not been acknowledged within a round trip.
inline constexpr std::size_t kMaxOverduePushes = 4;
/// In training, a model is not sent if it would wait for earlier messages for longer than this. It would be out of date
/// on arrival, and pull its receiver back.
inline constexpr double kMaxModelWaitS = 0.25;

/// The unacknowledged messages of one modeled connection, which decide when the next one may be sent. All times are in
/// seconds on the run's clock.
/// Threading: not thread-safe.
class SendWindow {
public:
    /// Returns the time, \p nowS or later, at which the window admits the next message.
    [[nodiscard]] double opensS(double nowS) const;
    /// Returns the number of the messages sent by \p sentByS that are still unacknowledged at \p nowS.
    [[nodiscard]] std::size_t unacknowledgedCount(double sentByS, double nowS) const;
    /// Returns true if a message still waits to be admitted.
    [[nodiscard]] bool hasQueue(double nowS) const { return m_admittedS > nowS; }

    /// A message in the window.
    struct Entry {
        double bytes = 0.0;
        double plannedArrivalS = 0.0;
        double acknowledgedS = 0.0;
        Crossing crossing = {};
        double sentS = 0.0;
    };
    [[nodiscard]] const std::vector<Entry>& entries() const { return m_entries; }
    /// Adds the newest message, and forgets those that were acknowledged by \p nowS.
    void add(const Entry& entry, double admittedS, double nowS);
    /// Postpones the acknowledgments of the message that was to arrive at \p plannedArrivalS, and of all later ones.
    /// \return That message's crossing, or null if it is not in the window.
    Crossing* postpone(double plannedArrivalS, double acknowledgedS);
    /// Moves all that has not happened yet.
    void postponeAll(const Postponement& later);
    /// Empties the window, and keeps its memory.
    void clear();

    void serialize(Archive& archive);

private:
    std::vector<Entry> m_entries;  ///< The oldest first.
    double m_admittedS = 0.0;      ///< The time at which the newest message is admitted.
};

}  // namespace gossip
