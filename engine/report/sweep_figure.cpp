// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sweep_figure.h"

#include "engine/report/comparison_parts.h"
#include "engine/report/setting_axis.h"

#include <algorithm>

namespace gossip::report {

namespace {

/// Returns the time to the target or, if \p variant has missed or lost that, the time limit.
std::optional<Estimate> timeInSweep(const ComparisonResult& result, const VariantResult& variant)
{
    if (!result.qualityOf(variant)) {
        return std::nullopt;
    }
    const double limitS = result.plan.firstScenario.stop.seconds;
    if (!variant.timeToKeptTargetS() && limitS > 0.0) {
        return Estimate{.mean = limitS, .interval = {}};
    }
    return variant.timeToKeptTargetS();
}

/// Marks the height at which the variants that miss the target are drawn, if there are any.
void markMisses(LineFigure& figure, const ComparisonResult& result)
{
    const double limitS = result.plan.firstScenario.stop.seconds;
    const auto hasMissed = [](const VariantResult& each) { return each.runs > 0 && !each.timeToKeptTargetS(); };
    if (limitS > 0.0 && std::ranges::any_of(result.variants, hasMissed)) {
        figure.targetLine = {{GOSSIP_TEXT("not reached"), {}}, limitS};
        figure.y.maximum = 1.1 * limitS;  // This leaves room for the name.
    }
}

LineFigure timeOverSweptKey(const ComparisonResult& result)
{
    LineFigure figure = figureOverSweptKey(result, std::bind_front(timeInSweep, std::cref(result)));
    figure.y = {.title = timeTitle(result)};
    figure.targetLine.reset();
    markMisses(figure, result);
    return figure;
}

LineFigure trafficOverSweptKey(const ComparisonResult& result)
{
    LineFigure figure = figureOverSweptKey(result, &VariantResult::bytesSent);
    figure.y = {.title = markedWithVersion({GOSSIP_TEXT("Data sent"), {}}, result.plan.version), .isBytes = true};
    figure.targetLine.reset();
    return figure;
}

LineFigure measureOverSweptKey(const ComparisonResult& result, SweepMeasure measure)
{
    switch (measure) {
    case SweepMeasure::time:
        return timeOverSweptKey(result);
    case SweepMeasure::traffic:
        return trafficOverSweptKey(result);
    case SweepMeasure::quality:
        break;
    }
    return figureOverSweptKey(result, [&result](const VariantResult& variant) { return result.qualityOf(variant); });
}

}  // namespace

LineFigure figureOverSweptKey(const ComparisonResult& result, const VariantHeight& heightOf)
{
    const std::vector<std::vector<std::size_t>> lines = result.lines();
    CurveSet curves = emptyCurveSet(result.plan.firstScenario);
    for (const std::vector<std::size_t>& line : lines) {
        const VariantResult& first = result.variants[line.front()];
        curves.groups.push_back({first.line, first.variant.protocol, {}});
    }
    LineFigure figure = curveFigure(curves, curveMetricOf(result.quality()));  // Supplies the axis and the line styles.

    std::vector<std::optional<double>> values;
    for (const VariantResult& variant : result.variants) {
        values.push_back(result.sweptValueOf(variant));
    }
    const SettingAxis axis(*result.sweptKey, values);
    figure.x = axis.axis();
    for (std::size_t line = 0; line < lines.size(); ++line) {
        for (const std::size_t variant : lines[line]) {
            if (const std::optional<Estimate> y = heightOf(result.variants[variant])) {
                axis.addPoint(figure, line, values[variant], *y);
            }
        }
    }
    return figure;
}

std::vector<SweepMeasure> sweepMeasuresOf(const ComparisonResult& result)
{
    if (!result.isSweep()) {
        return {};
    }
    if (!result.hasTimeToTarget()) {
        return {SweepMeasure::quality, SweepMeasure::traffic};
    }
    if (result.plan.firstScenario.stop.targetAccuracy > 0.0) {  // Runs that end at the target all end alike.
        return {SweepMeasure::time, SweepMeasure::traffic};
    }
    return {SweepMeasure::time, SweepMeasure::traffic, SweepMeasure::quality};
}

LocalizedText sweepMeasureName(const ComparisonResult& result, SweepMeasure measure)
{
    switch (measure) {
    case SweepMeasure::time:
        return {GOSSIP_TEXT("Time"), {}};
    case SweepMeasure::traffic:
        return {GOSSIP_TEXT("Traffic"), {}};
    case SweepMeasure::quality:
        break;
    }
    return measureTitle(result);
}

LineFigure sweepFigure(const ComparisonResult& result, SweepMeasure measure)
{
    LineFigure figure = measureOverSweptKey(result, measure);
    const bool hasIntervals = int(result.plan.seeds.size()) >= kMinSeedsForClaim;
    figure.title = {hasIntervals ? GOSSIP_TEXT("%1 (mean and 95 % confidence interval over seeds)") : "%1",
                    {figure.y.title}};
    return figure;
}

}  // namespace gossip::report
