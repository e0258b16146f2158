// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/curves.h"

#include "engine/core/text/format.h"
#include "engine/report/dash_pattern.h"
#include "engine/report/report_format.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::report {

namespace {

/// A line has diverged if its peak exceeds the next lower peak by this factor.
constexpr double kDivergedPeakRatio = 20.0;
/// The x axis becomes logarithmic if the longest line exceeds the shortest by this factor.
constexpr double kSqueezedLengthRatio = 5.0;
/// The y axis is zoomed in if all trained models are more accurate than this.
constexpr double kZoomedAccuracy = 0.6;

double curveValueOf(const CurvePoint& point, CurveMetric metric)
{
    switch (metric) {
    case CurveMetric::accuracy:
        return point.accuracy;
    case CurveMetric::loss:
        return point.loss;
    case CurveMetric::consensusDistance:
        return point.consensusDistance;
    case CurveMetric::averagingError:
        return point.averagingError;
    }
    return std::nan("");
}

std::vector<Point> seedCurve(const std::vector<CurvePoint>& run, CurveMetric metric, CurveAxis axis)
{
    std::vector<Point> points;
    for (const CurvePoint& point : run) {
        if (const double y = curveValueOf(point, metric); std::isfinite(y)) {
            points.push_back({axis == CurveAxis::traffic ? double(point.bytes) : point.timeS, y});
        }
    }
    return points;
}

/// Interpolates linearly, and returns the last value beyond the last point. \p x must not lie before the first point.
double interpolateCurve(const std::vector<Point>& points, double x)
{
    const auto after = std::ranges::upper_bound(points, x, {}, &Point::x);
    const Point& before = *(after - 1);
    if (after == points.end()) {
        return before.y;
    }
    return std::lerp(before.y, after->y, (x - before.x) / (after->x - before.x));
}

Axis curveAxisOf(const CurveSet& curves, CurveAxis axis)
{
    if (axis == CurveAxis::traffic) {
        return {.title = {GOSSIP_TEXT("Data sent"), {}}, .isBytes = true};
    }
    return {.title = {curves.isSimulated ? GOSSIP_TEXT("Simulated time [s]") : GOSSIP_TEXT("Time [s]"), {}}};
}

/// Each line has the hue and the dashes of its protocol, and a shade of its own.
void styleCurves(const std::vector<CurveGroup>& groups, std::vector<Line>& lines)
{
    std::vector<Color> taken;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const Color color = taken.emplace_back(freeShadeOf(colorRoleOf(groups[i].protocol), taken));
        lines[i].colorRole = color;
        lines[i].dashes = color.shade < kShades ? dashPatternOf(groups[i].protocol) : dashesOf(color);
    }
}

/// Returns true if a linear x axis would squeeze the shortest line into a small part of the chart.
bool areSqueezed(const std::vector<Line>& lines)
{
    double shortest = std::numeric_limits<double>::infinity();
    double longest = 0.0;
    for (const Line& line : lines) {
        if (!line.points.empty() && line.points.back().x > 0.0) {
            shortest = std::min(shortest, line.points.back().x);
            longest = std::max(longest, line.points.back().x);
        }
    }
    return longest > kSqueezedLengthRatio * shortest;
}

/// Returns an end for the y axis if a diverging line would otherwise flatten the lines that stay in range.
std::optional<double> divergedAxisLimit(const std::vector<Line>& lines, CurveMetric metric)
{
    std::vector<double> peaks;
    for (const Line& line : lines) {
        if (!line.points.empty()) {
            peaks.push_back(std::ranges::max(line.points, {}, &Point::y).y);
        }
    }
    std::ranges::sort(peaks);
    // All losses start alike, but the distances of synchronous protocols are close to zero and must not set the scale.
    // For distances, the search for a jump between two peaks therefore begins at the median.
    auto first = peaks.begin();
    if (metric != CurveMetric::loss) {
        first += std::ssize(peaks) / 2;
    }
    const auto lastInRange = std::adjacent_find(first, peaks.end(), [](double lower, double higher) {
        return lower > 0.0 && higher > kDivergedPeakRatio * lower;
    });
    if (lastInRange == peaks.end()) {
        return std::nullopt;
    }
    return 1.5 * *lastInRange;
}

/// If all accuracies but those of the untrained models are high, leaves these out and starts the y axis just below the
/// rest. The differences would otherwise be too small to see.
void zoomToTrainedModels(LineFigure& figure)
{
    std::vector<Line> lines = figure.lines;
    double lowest = figure.targetLine ? figure.targetLine->at : 1.0;
    bool hasUntrained = false;
    for (Line& line : lines) {
        if (line.points.size() > 2 && line.points.front().x <= 0.0) {
            line.points.erase(line.points.begin());
            hasUntrained = true;
        }
        for (const Point& point : line.points) {
            lowest = std::min(lowest, point.y);
        }
    }
    if (hasUntrained && lowest > kZoomedAccuracy) {
        figure.lines = std::move(lines);
        figure.y.minimum = (std::ceil(10.0 * lowest) - 1.0) / 10.0;  // The next lower multiple of 10 %.
    }
}

/// Returns the title of a chart of \p subject, which says what its lines and bands are.
LocalizedText titleOverSeeds(const TextArgument& subject, int seeds)
{
    if (seeds >= kMinSeedsForClaim) {
        return {GOSSIP_TEXT("%1 (mean and 95 % confidence interval over seeds)"), {subject}};
    }
    if (seeds > 1) {
        return {GOSSIP_TEXT("%1 (mean over seeds)"), {subject}};
    }
    return {"%1", {subject}};
}

}  // namespace

std::vector<Point> meanCurve(const CurveGroup& group, CurveMetric metric, CurveAxis axis)
{
    std::vector<std::vector<Point>> seeds;
    double from = 0.0;
    double to = std::numeric_limits<double>::infinity();
    for (const std::vector<CurvePoint>& run : group.seeds) {
        if (std::vector<Point> points = seedCurve(run, metric, axis); !points.empty()) {
            from = std::max(from, points.front().x);
            to = std::min(to, points.back().x);
            seeds.push_back(std::move(points));
        }
    }
    if (seeds.empty() || from > to) {
        return {};
    }
    std::vector<Point> mean;
    for (const Point& point : downsamplePoints(seeds.front())) {
        const double x = std::clamp(point.x, from, to);
        if (mean.empty() || x > mean.back().x) {
            SeedValues values;
            for (std::size_t seed = 0; seed < seeds.size(); ++seed) {
                values[seed] = interpolateCurve(seeds[seed], x);
            }
            const Estimate estimate = estimateMean(values);
            mean.push_back({x, estimate.mean, estimate.interval});
        }
    }
    return mean;
}

CurveMetric curveMetricOf(Quality quality)
{
    switch (quality) {
    case Quality::score:
        return CurveMetric::accuracy;
    case Quality::averagingError:
        return CurveMetric::averagingError;
    case Quality::consensusDistance:
        break;
    }
    return CurveMetric::consensusDistance;
}

std::string curveMetricTitle(CurveMetric metric, Metric score)
{
    switch (metric) {
    case CurveMetric::accuracy:
        return metricTitle(score);
    case CurveMetric::loss:
        return GOSSIP_TEXT("Training loss");
    case CurveMetric::consensusDistance:
        return GOSSIP_TEXT("Consensus distance");
    case CurveMetric::averagingError:
        return GOSSIP_TEXT("Distance from the true mean");
    }
    return {};
}

LineFigure curveFigure(const CurveSet& curves, CurveMetric metric, CurveAxis axis)
{
    const std::string name = curveMetricTitle(metric, curves.metric);
    LineFigure figure{.title = {},
                      .x = curveAxisOf(curves, axis),
                      .y = {.title = {name, {}}, .isPercent = metric == CurveMetric::accuracy},
                      .lines = {}};
    int seeds = 0;
    for (const CurveGroup& group : curves.groups) {
        figure.lines.push_back({.name = group.name, .points = meanCurve(group, metric, axis)});
        seeds = std::max(seeds, int(group.seeds.size()));
    }
    styleCurves(curves.groups, figure.lines);
    const std::string subject = metric == CurveMetric::consensusDistance ? GOSSIP_TEXT("Parameter divergence") : name;
    figure.title = titleOverSeeds(translatable(subject), seeds);
    if (metric == CurveMetric::accuracy && curves.targetAccuracy > 0.0) {
        figure.targetLine = {targetAccuracyLabel(curves.targetAccuracy), curves.targetAccuracy};
    }
    if (metric == CurveMetric::accuracy) {
        zoomToTrainedModels(figure);
    } else {
        figure.y.maximum = divergedAxisLimit(figure.lines, metric);
    }
    if (areSqueezed(figure.lines)) {
        figure.x.scale = Axis::Scale::logarithmic;
    }
    return figure;
}

}  // namespace gossip::report
