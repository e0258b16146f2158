// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>
#include <queue>
#include <vector>

namespace gossip {

/// Virtual time in whole nanoseconds, so that sums of step times are exact and instants can be compared for equality.
using Ticks = std::int64_t;
inline constexpr double kTicksPerSecond = 1e9;

/// Rounds \p seconds to ticks. Times too large for Ticks, including infinity, become the same very late time.
inline Ticks toTicks(double seconds)
{
    constexpr double kMaxTicks = 9e18;
    const double ticks = std::rint(seconds * kTicksPerSecond);
    return ticks < kMaxTicks ? Ticks(ticks) : Ticks(kMaxTicks);
}
inline double toSeconds(Ticks ticks)
{
    return double(ticks) / kTicksPerSecond;
}

/// An event in virtual time. The queue does not interpret `kind`, `subject` or `detail`.
struct SimEvent {
    Ticks time = 0;
    std::uint64_t order = 0;  ///< Breaks ties between events at the same instant.
    std::uint32_t kind = 0;
    std::uint32_t subject = 0;
    std::uint64_t detail = 0;

    bool operator>(const SimEvent& other) const
    {
        if (time != other.time) {
            return time > other.time;
        }
        return order > other.order;
    }
};

/// A priority queue with the earliest event on top, which can also visit and remove its other events.
/// For that it uses the protected members of std::priority_queue: the container `c` and the comparison `comp`.
class EventQueue : public std::priority_queue<SimEvent, std::vector<SimEvent>, std::greater<>> {
public:
    /// Removes and returns the earliest event. The queue must not be empty.
    SimEvent take()
    {
        const SimEvent first = top();
        pop();
        return first;
    }
    /// Removes the events for which \p predicate returns true.
    void remove(const auto& predicate)
    {
        std::erase_if(c, predicate);
        std::make_heap(c.begin(), c.end(), comp);
    }
    /// Calls \p visitor with every event, in no particular order.
    void visit(const auto& visitor) const { std::ranges::for_each(c, visitor); }
    /// Returns true if \p predicate holds for any event.
    [[nodiscard]] bool anyOf(const auto& predicate) const { return std::ranges::any_of(c, predicate); }
};

}  // namespace gossip
