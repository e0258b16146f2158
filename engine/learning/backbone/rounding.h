// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <cmath>

namespace gossip {

/// Returns the integer within ±\p limit that is nearest to \p value. Unlike std::lrint(), it is vectorized.
/// Damaged weights can yield NaN, whose conversion is undefined. The order of the arguments turns it into the limit.
[[gnu::always_inline]] inline int roundedWithin(float limit, float value)
{
    return int(std::rint(std::max(-limit, std::min(limit, value))));
}

}  // namespace gossip
