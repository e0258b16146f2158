// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/comparison_parts.h"

#include "engine/core/text/format.h"
#include "engine/report/report_format.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

VariantCell meanCell(std::optional<Estimate> VariantResult::*metric, std::string (*format)(double))
{
    return [metric, format](const VariantResult& variant) -> std::optional<LocalizedText> {
        const std::optional<Estimate>& estimate = variant.*metric;
        if (!estimate) {
            return std::nullopt;
        }
        return verbatim(format(estimate->mean));
    };
}

std::optional<LocalizedText> trafficToTargetCell(const VariantResult& variant)
{
    return amountToTargetText(variant, verbatim(formatBytes(variant.bytesToTarget.value_or(Estimate()).mean)));
}

std::optional<LocalizedText> idleTimeCell(const VariantResult& variant)
{
    return meanCell(&VariantResult::waitedShare, [](double share) { return formatPercent(share, 0); })(variant);
}

LocalizedText amountToTargetText(const VariantResult& variant, const LocalizedText& amount)
{
    if (variant.hasRuleError) {
        return {GOSSIP_TEXT("failed"), {}};
    }
    if (variant.runs == 0) {
        return verbatim("–");
    }
    return targetText(variant, amount);
}

void addVariantColumn(Table& table, const std::vector<VariantResult>& variants, LocalizedText title,
                      const VariantCell& cellOf)
{
    const auto hasValue = [&cellOf](const VariantResult& variant) { return cellOf(variant).has_value(); };
    if (std::ranges::none_of(variants, hasValue)) {
        return;
    }
    table.columns.push_back({.title = std::move(title), .isNumber = true});
    for (std::size_t i = 0; i < variants.size(); ++i) {
        table.rows[i].cells.push_back(cellOf(variants[i]).value_or(verbatim("–")));
    }
}

LocalizedText measureTitle(const ComparisonResult& result)
{
    return {curveMetricTitle(curveMetricOf(result.quality()), result.plan.firstScenario.evaluation.metric), {}};
}

LocalizedText timeTitle(const ComparisonResult& result)
{
    const std::string target = formatCompactPercent(result.plan.firstScenario.effectiveTargetAccuracy());
    return markedWithVersion({GOSSIP_TEXT("Time to %1 [s]"), {target}}, result.plan.version);
}

double targetAccuracyOrZero(const Scenario& scenario)
{
    return scenario.workload == Workload::training ? scenario.effectiveTargetAccuracy() : 0.0;
}

CurveSet emptyCurveSet(const Scenario& scenario)
{
    return {.groups = {},
            .metric = scenario.evaluation.metric,
            .targetAccuracy = targetAccuracyOrZero(scenario),
            .isSimulated = scenario.clock == Clock::simulated};
}

LineFigure rankedValueFigure(const ComparisonResult& result, const std::vector<const VariantResult*>& variants)
{
    CurveSet curves = emptyCurveSet(result.plan.firstScenario);
    for (const VariantResult* variant : variants) {
        curves.groups.push_back({variant->name, variant->variant.protocol, {}});
    }
    LineFigure figure = curveFigure(curves, curveMetricOf(result.quality()));
    if (result.ranksByTime) {
        figure.y = {.title = timeTitle(result)};
        figure.targetLine.reset();  // An axis of time cannot mark the target accuracy.
    }
    return figure;
}

}  // namespace gossip::report
