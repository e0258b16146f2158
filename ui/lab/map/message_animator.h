// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/events.h"

#include <vector>

namespace gossip::ui {

/// Decides which of a run's messages the map shows, and how far each has traveled. Every dot is a real message, but a
/// busy link shows only a few per second. Times are on the animation's clock.
class MessageAnimator {
public:
    static constexpr std::size_t kMaxDots = 60;
    static constexpr double kMinFlightS = 0.7;  ///< The eye could not follow a faster dot.
    static constexpr double kLostAt = 0.5;      ///< The fraction of its path at which a lost message stops.

    struct Dot {
        MessageTrace trace;  ///< The latest that the engine has reported.
        double startS = 0.0;
        double progress = 0.0;  ///< The fraction of the flight time that has passed.

        [[nodiscard]] bool isLost() const { return trace.status == MessageStatus::lost && progress >= kLostAt; }
    };

    /// Adds new messages and updates the status of known ones.
    void add(const std::vector<MessageTrace>& traces, double nowS);
    /// Moves the dots, and removes those whose flight is over.
    void advance(double nowS);
    void clear() { m_dots.clear(); }
    [[nodiscard]] const std::vector<Dot>& dots() const { return m_dots; }

private:
    [[nodiscard]] bool hasRoomFor(const MessageTrace& trace, double nowS) const;

    std::vector<Dot> m_dots;
};

}  // namespace gossip::ui
