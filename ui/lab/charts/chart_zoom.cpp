// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/chart_zoom.h"

#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kMinZoomShare = 1e-4;  // In a run of an hour, that is less than the time between two records.

/// Returns \p zoom as shares of the axis \p whole.
ChartRange sharesOf(const AxisMap& whole, const ChartZoom& zoom)
{
    if (!zoom) {
        return {0.0, 1.0};
    }
    return {whole.share(zoom->low), whole.share(zoom->high)};
}

ChartZoom zoomFromShares(const AxisMap& whole, double start, double width)
{
    if (width >= 1.0) {
        return std::nullopt;
    }
    const double low = std::clamp(start, 0.0, 1.0 - width);
    return ChartRange{valueAtShare(whole, low), valueAtShare(whole, low + width)};
}

report::Point pointBetween(const report::Point& from, const report::Point& to, double x)
{
    const double share = (x - from.x) / (to.x - from.x);
    report::Point point{x, std::lerp(from.y, to.y, share)};
    if (from.interval && to.interval) {
        point.interval = {std::lerp(from.interval->low, to.interval->low, share),
                          std::lerp(from.interval->high, to.interval->high, share)};
    }
    return point;
}

/// Returns the \p points within \p range, and those at which the line crosses its ends.
std::vector<report::Point> pointsWithin(const std::vector<report::Point>& points, const ChartRange& range)
{
    std::vector<report::Point> within;
    for (std::size_t i = 0; i < points.size(); ++i) {
        const report::Point& point = points[i];
        for (const double end : {range.low, range.high}) {
            if (i > 0 && points[i - 1].x < end && end < point.x) {
                within.push_back(pointBetween(points[i - 1], point, end));
            }
        }
        if (range.low <= point.x && point.x <= range.high) {
            within.push_back(point);
        }
    }
    return within;
}

/// Narrows the vertical axis to the lines of \p figure, unless they give it no length.
void fitValueAxis(report::LineFigure& figure)
{
    double low = HUGE_VAL;
    double high = -HUGE_VAL;
    for (const report::Line& line : figure.lines) {
        for (const report::Point& point : line.points) {
            const ConfidenceInterval extent = point.interval.value_or(ConfidenceInterval{point.y, point.y});
            low = std::min(low, extent.low);
            high = std::max(high, extent.high);
        }
    }
    if (low >= high || !std::isfinite(high - low)) {
        return;
    }
    if (figure.y.scale == report::Axis::Scale::linear) {
        const double step = niceStep((high - low) / 8.0);
        figure.y.minimum = step * std::floor(low / step);
        figure.y.maximum = std::min(step * std::ceil(high / step), figure.y.maximum.value_or(HUGE_VAL));
    } else if (low > 0.0) {
        constexpr double kMarginFactor = 1.1;
        figure.y.minimum = std::min(std::max(low / kMarginFactor, figure.y.minimum.value_or(0.0)), high);
        figure.y.maximum = high * kMarginFactor;
    }
    if (figure.targetLine && (figure.targetLine->at < figure.y.minimum || figure.targetLine->at > figure.y.maximum)) {
        figure.targetLine.reset();
    }
}

}  // namespace

double valueAtShare(const AxisMap& axis, double share)
{
    if (axis.scale == report::Axis::Scale::logarithmic) {
        return axis.low * std::pow(axis.high / axis.low, share);
    }
    return std::lerp(axis.low, axis.high, share);
}

ChartZoom magnified(const AxisMap& whole, const ChartZoom& zoom, double factor, double pivot)
{
    const ChartRange shares = sharesOf(whole, zoom);
    const double oldWidth = std::max(shares.high - shares.low, kMinZoomShare);
    const double width = std::max(oldWidth / factor, kMinZoomShare);
    const double pivotShare = whole.share(pivot);
    return zoomFromShares(whole, pivotShare - (pivotShare - shares.low) * width / oldWidth, width);
}

ChartZoom panned(const AxisMap& whole, const ChartZoom& zoom, double widths)
{
    const ChartRange shares = sharesOf(whole, zoom);
    const double width = std::max(shares.high - shares.low, kMinZoomShare);
    return zoomFromShares(whole, shares.low + widths * width, width);
}

report::LineFigure croppedFigure(report::LineFigure figure, const ChartRange& range)
{
    figure.x.minimum = range.low;
    figure.x.maximum = range.high;
    for (report::Line& line : figure.lines) {
        line.points = pointsWithin(line.points, range);
    }
    std::erase_if(figure.faultSpans,
                  [&range](const report::FaultSpan& span) { return span.to < range.low || span.from > range.high; });
    fitValueAxis(figure);
    return figure;
}

}  // namespace gossip::ui
