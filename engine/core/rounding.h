// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cmath>
#include <cstdint>
#include <limits>

namespace gossip {

/// Rounds \p value ≥ 0 up to an integer, tolerating a few floating-point rounding errors. For example, 1.1 × 6000 ÷ 50
/// gives 132 rather than 133.
inline std::uint64_t ceilWithTolerance(double value)
{
    constexpr double kRelativeTolerance = 4.0 * std::numeric_limits<double>::epsilon();
    return std::uint64_t(std::ceil(value * (1.0 - kRelativeTolerance)));
}

}  // namespace gossip
