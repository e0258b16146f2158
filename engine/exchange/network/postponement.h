// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <concepts>

namespace gossip {

/// Moves the plans of a connection that a dropout freezes, or that thaws sooner than planned.
struct Postponement {
    double nowS = 0.0;
    double delayS = 0.0;  ///< May be negative.

    /// Moves those of \p timesS that lie in the future.
    void operator()(std::same_as<double> auto&... timesS) const
    {
        ((timesS = timesS > nowS ? std::max(nowS, timesS + delayS) : timesS), ...);
    }
};

}  // namespace gossip
