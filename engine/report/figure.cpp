// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/figure.h"

#include "engine/report/report_format.h"

#include <algorithm>
#include <cmath>

namespace gossip::report {

double sharePosition(double from, double to, double value)
{
    constexpr double kWideRatio = 20.0;
    const double low = std::min(from, to);
    const bool isWide = low > 0.0 && std::max(from, to) > kWideRatio * low;
    const auto placeOf = [isWide](double each) { return isWide ? std::log(each) : each; };
    const double width = placeOf(to) - placeOf(from);
    return width == 0.0 ? 1.0 : (placeOf(value) - placeOf(from)) / width;
}

std::vector<Point> downsamplePoints(const std::vector<Point>& points)
{
    constexpr std::size_t kMaxLinePoints = 400;
    const std::size_t stride = points.size() / kMaxLinePoints + 1;
    std::vector<Point> kept;
    for (std::size_t i = 0; i < points.size(); ++i) {
        if (i % stride == 0 || i + 1 == points.size()) {
            kept.push_back(points[i]);
        }
    }
    return kept;
}

}  // namespace gossip::report
