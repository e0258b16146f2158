// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/fault_strip.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::ui {

std::vector<int> faultsPerColumn(const std::vector<ChartRange>& faults, const AxisMap& axis, int columns)
{
    const auto columnOf = [&](double x) {
        return std::size_t(std::clamp(axis.share(x) * columns, 0.0, columns - 1.0));
    };
    std::vector<int> counts(std::size_t(columns) + 1, 0);  // At first, these are the changes from column to column.
    for (const ChartRange& fault : faults) {
        if (fault.high >= axis.low && fault.low <= axis.high) {
            ++counts[columnOf(fault.low)];
            --counts[columnOf(fault.high) + 1];
        }
    }
    counts.pop_back();
    std::partial_sum(counts.begin(), counts.end(), counts.begin());
    return counts;
}

void paintFaultStrip(QPainter& painter, const QRectF& place, const std::vector<ChartRange>& faults, const AxisMap& axis)
{
    constexpr double kPalestShade = 0.35;
    const QRect strip = place.toRect();
    if (faults.empty() || strip.isEmpty()) {
        return;
    }
    const std::vector<int> counts = faultsPerColumn(faults, axis, strip.width());
    const double most = std::ranges::max(counts);
    for (int column = 0; column < strip.width(); ++column) {
        if (const int count = counts[std::size_t(column)]; count > 0) {
            painter.fillRect(strip.left() + column, strip.top(), 1, strip.height(),
                             blendColors(theme().panel, theme().slowText, std::lerp(kPalestShade, 1.0, count / most)));
        }
    }
}

}  // namespace gossip::ui
