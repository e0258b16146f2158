// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sweep_figure.h"

#include "engine/report/comparison_parts.h"
#include "engine/report/setting_axis.h"

#include <algorithm>

namespace gossip::report {

namespace {

/// Returns the value that ranks \p variant or, if it has missed the target, the time limit.
std::optional<Estimate> heightInSweep(const ComparisonResult& result, const VariantResult& variant)
{
    if (!result.qualityOf(variant)) {
        return std::nullopt;
    }
    const double limitS = result.plan.firstScenario.stop.seconds;
    const std::optional<Estimate> value = result.rankedValueOf(variant);
    if (!value && limitS > 0.0) {
        return Estimate{.mean = limitS, .interval = {}};
    }
    return value;
}

/// Marks the height at which the variants that miss the target are drawn, if there are any.
void markMisses(LineFigure& figure, const ComparisonResult& result)
{
    const double limitS = result.plan.firstScenario.stop.seconds;
    const auto hasMissed = [](const VariantResult& each) { return each.runs > 0 && !each.timeToKeptTargetS(); };
    if (result.ranksByTime && limitS > 0.0 && std::ranges::any_of(result.variants, hasMissed)) {
        figure.targetLine = {{GOSSIP_TEXT("not reached"), {}}, limitS};
        figure.y.maximum = 1.1 * limitS;  // This leaves room for the name.
    }
}

}  // namespace

LineFigure figureOverSweptKey(const ComparisonResult& result, const VariantHeight& heightOf)
{
    const std::vector<std::vector<std::size_t>> lines = result.lines();
    std::vector<const VariantResult*> firstOfLines;
    for (const std::vector<std::size_t>& line : lines) {
        firstOfLines.push_back(&result.variants[line.front()]);
    }
    LineFigure figure = rankedValueFigure(result, firstOfLines, &VariantResult::line);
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

LineFigure sweepFigure(const ComparisonResult& result)
{
    const auto heightOf = [&result](const VariantResult& variant) { return heightInSweep(result, variant); };
    LineFigure figure = figureOverSweptKey(result, heightOf);
    markMisses(figure, result);
    const bool hasIntervals = int(result.plan.seeds.size()) >= kMinSeedsForClaim;
    figure.title = {hasIntervals ? GOSSIP_TEXT("%1 (mean and 95 % confidence interval over seeds)") : "%1",
                    {figure.y.title}};
    return figure;
}

}  // namespace gossip::report
