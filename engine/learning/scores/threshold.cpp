// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/threshold.h"

#include "engine/core/text/format.h"

#include <algorithm>
#include <cmath>

namespace gossip {

std::string formatThreshold(double threshold)
{
    constexpr int kDigits = 3;
    constexpr double kMinPlainPercent = 1e-6;      // Smaller values have too many zeros to count.
    constexpr double kMaxPercent = 100.0 - 1e-10;  // Larger values have more digits than a double.
    if (!(threshold < 1.0) || 100.0 * threshold < kMinPlainPercent) {
        return formatSignificant(100.0 * threshold, kDigits) + " %";
    }
    const double percent = std::min(100.0 * threshold, kMaxPercent);
    const double distance = std::min(percent, 100.0 - percent);
    std::string text = formatFixed(percent, kDigits - 1 - int(std::floor(std::log10(distance))));
    text.erase(text.find_last_not_of('0') + 1);  // There is always a decimal point, because the distance is below 100.
    if (text.back() == '.') {
        text.pop_back();
    }
    return text + " %";
}

std::optional<double> yearlyCostAt(const Inspection& inspection, const ThresholdPoint& at,
                                   const ProductionAssumptions& assumptions)
{
    return yearlyCost(assumptions, inspection.misses(at).rate(), inspection.falseAlarms(at).rate());
}

}  // namespace gossip
