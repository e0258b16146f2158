// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/comparison_report.h"

#include "engine/core/text/format.h"
#include "engine/report/curves.h"
#include "engine/report/report_format.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxVariantCurves = 12;
constexpr std::size_t kMaxHeatMapSide = 16;

using VariantCell = std::function<std::optional<LocalizedText>(const VariantResult&)>;

VariantCell meanCell(std::optional<Estimate> VariantResult::*metric, std::string (*format)(double))
{
    return [metric, format](const VariantResult& variant) {
        return variant.*metric ? std::optional(verbatim(format((variant.*metric)->mean))) : std::nullopt;
    };
}

/// Returns nullopt unless the comparison has chosen exchange rates.
std::optional<LocalizedText> exchangeRateText(const ComparisonResult& result, const VariantResult& variant)
{
    const std::string key = exchangeRateKey(variant.variant.protocol);
    const std::string name = key.substr(key.find('.') + 1) + " ";
    if (variant.firstRun.exchangeRate) {
        return verbatim(name + formatSignificant(*variant.firstRun.exchangeRate, 7));
    }
    const auto index = std::size_t(std::ranges::find(result.plan.keys, key) - result.plan.keys.begin());
    if (variant.variant.trafficBudget > 0.0 && index < variant.variant.values.size()) {
        return verbatim(name + variant.variant.values[index]);
    }
    return result.matchesTraffic() ? std::optional(LocalizedText{GOSSIP_TEXT("not matched"), {}}) : std::nullopt;
}

VariantCell targetCell(std::string (*format)(const VariantResult&))
{
    return [format](const VariantResult& variant) {
        if (variant.hasRuleError) {
            return LocalizedText{GOSSIP_TEXT("failed"), {}};
        }
        return variant.runs > 0 ? targetText(variant, verbatim(format(variant))) : verbatim("–");
    };
}

std::string formatBytesToTarget(const VariantResult& variant)
{
    return formatBytes(variant.bytesToTarget.value_or(Estimate()).mean);
}

LocalizedText timeTitle(const ComparisonResult& result)
{
    return {GOSSIP_TEXT("Time to %1 [s]"), {formatCompactPercent(result.plan.firstScenario.effectiveTargetAccuracy())}};
}

/// Returns curves without groups.
CurveSet emptyCurveSet(const Scenario& scenario)
{
    const double target = scenario.workload == Workload::training ? scenario.effectiveTargetAccuracy() : 0.0;
    return {{}, scenario.evaluation.metric, target, scenario.clock == Clock::simulated};
}

/// Draws one line through the budgets of each protocol. A protocol that was not matched is a single dot.
LineFigure measureAgainstTraffic(const ComparisonResult& result, CurveMetric metric)
{
    CurveSet series = emptyCurveSet(result.plan.firstScenario);
    std::vector<std::vector<Point>> points;
    for (const VariantResult& variant : result.variants) {
        if (series.groups.empty() || series.groups.back().name.str() != variant.series.str()) {
            series.groups.push_back({variant.series, variant.variant.protocol, {}});
            points.emplace_back();
        }
        if (const std::optional<Estimate>& measure = result.measureOf(variant);
            measure && variant.bytesSent && variant.bytesSent->mean > 0.0) {
            points.back().push_back({variant.bytesSent->mean, measure->mean, measure->interval});
        }
    }
    LineFigure figure = curveFigure(series, metric, CurveAxis::traffic);  // Supplies the axes and the line styles.
    figure.title = {GOSSIP_TEXT("%1 against traffic"), {figure.y.title}};
    figure.x.scale = Axis::Scale::logarithmic;
    for (std::size_t i = 0; i < points.size(); ++i) {
        std::ranges::sort(points[i], {}, &Point::x);
        figure.lines[i].points = std::move(points[i]);
    }
    return figure;
}

/// A race is decided early, and a long plateau would squeeze it into a corner. The curves therefore end at four times
/// the slowest variant's time to the target, provided that all variants reach it and end above it.
CurveSet untilDecided(CurveSet curves, const ComparisonResult& result)
{
    double endS = 0.0;
    for (const VariantResult& variant : result.variants) {
        if (!result.plan.firstScenario.faults.empty() || !variant.timeToTargetS || variant.reached < variant.runs ||
            result.measureOf(variant).value_or(Estimate()).mean < curves.targetAccuracy) {
            return curves;
        }
        endS = std::max(endS, 4.0 * variant.timeToTargetS->mean);
    }
    for (CurveGroup& group : curves.groups) {
        for (std::vector<CurvePoint>& curve : group.seeds) {
            std::erase_if(curve, [endS](const CurvePoint& point) { return endS > 0.0 && point.timeS > endS; });
        }
    }
    return curves;
}

/// A setting in which the variants differ.
struct GridSide {
    LocalizedText title;
    std::vector<LocalizedText> names;  ///< Of the distinct values.
    std::vector<std::size_t> placeOfVariant;
};

std::vector<GridSide> gridSidesOf(const ExperimentPlan& plan)
{
    std::vector<GridSide> sides;
    for (std::size_t key = 0; key <= plan.keys.size(); ++key) {
        const bool isProtocol = key == plan.keys.size();
        GridSide side{keyLabel(isProtocol ? "protocol.id" : plan.keys[key]), {}, {}};
        std::vector<std::string> values;
        for (const Variant& variant : plan.variants) {
            const std::string& value = isProtocol ? variant.protocol : variant.values[key];
            side.placeOfVariant.push_back(std::size_t(std::ranges::find(values, value) - values.begin()));
            if (side.placeOfVariant.back() == values.size()) {
                values.push_back(value);
                side.names.push_back(isProtocol      ? nameMessage(protocolLabel(value))
                                     : value.empty() ? verbatim("–")
                                                     : valueLabel(plan.keys[key], value));
            }
        }
        if (values.size() > 1) {
            sides.push_back(std::move(side));
        }
    }
    return sides;
}

LocalizedText measureTitle(const ComparisonResult& result)
{
    return {result.isTraining() ? metricTitle(result.plan.firstScenario.evaluation.metric)
                                : GOSSIP_TEXT("Consensus distance"),
            {}};
}

/// Shades the cells from the worst to the best mean.
HeatMap gridHeatMap(const ComparisonResult& result, const GridSide& across, const GridSide& down)
{
    HeatMap map{.title = result.ranksByTime ? timeTitle(result) : measureTitle(result),
                .rowTitle = down.title,
                .columnTitle = across.title,
                .rowNames = down.names,
                .columnNames = across.names,
                .cells = {down.names.size(), std::vector<HeatMap::Cell>(across.names.size())}};
    const auto rankedBy = [&](const VariantResult& variant) {
        return result.ranksByTime ? variant.timeToTargetS : result.measureOf(variant);
    };
    std::vector<double> means;
    for (const VariantResult& variant : result.variants) {
        if (rankedBy(variant)) {
            means.push_back(rankedBy(variant)->mean);
        }
    }
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        HeatMap::Cell& cell = map.cells[down.placeOfVariant[i]][across.placeOfVariant[i]];
        if (const std::optional<Estimate> measure = rankedBy(result.variants[i])) {
            const auto [low, high] = std::ranges::minmax(means);
            cell = {.text =
                        verbatim(result.isTraining() ? formatPercent(measure->mean) : formatDistance(measure->mean)),
                    .score = result.isTraining() && !result.ranksByTime ? sharePosition(low, high, measure->mean)
                                                                        : sharePosition(high, low, measure->mean),
                    .isBest = result.hasWinner && result.leader == i};
        }
        if (result.ranksByTime) {
            cell.text = *targetCell(formatTimeToTarget)(result.variants[i]);
        }
    }
    return map;
}

}  // namespace

Table variantTable(const ComparisonResult& result)
{
    Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Variant"), {}}}}, .rows = {}};
    for (const VariantResult& variant : result.variants) {
        table.rows.push_back({{variant.name}});
    }
    const auto addColumn = [&](LocalizedText title, const VariantCell& cellOf) {
        if (std::ranges::any_of(result.variants,
                                [&](const VariantResult& variant) { return cellOf(variant).has_value(); })) {
            table.columns.push_back({std::move(title), true});
            for (std::size_t i = 0; i < result.variants.size(); ++i) {
                table.rows[i].cells.push_back(cellOf(result.variants[i]).value_or(verbatim("–")));
            }
        }
    };
    if (emptyCurveSet(result.plan.firstScenario).targetAccuracy > 0.0) {
        addColumn(timeTitle(result), targetCell(formatTimeToTarget));
        addColumn({GOSSIP_TEXT("Traffic to target"), {}}, targetCell(formatBytesToTarget));
    }
    addColumn({result.isTraining() ? "%1 [%]" : "%1", {measureTitle(result)}}, [&](const VariantResult& variant) {
        const std::optional<Estimate>& measure = result.measureOf(variant);
        const auto format = result.isTraining() ? formatPercentagePoints : formatDistance;
        return variant.hasRuleError ? LocalizedText{GOSSIP_TEXT("failed"), {}}
               : measure            ? std::optional(verbatim(formatEstimate(*measure, format)))
                                    : std::nullopt;
    });
    addColumn({GOSSIP_TEXT("Share waited"), {}},
              meanCell(&VariantResult::waitedShare, [](double share) { return formatPercent(share, 0); }));
    addColumn({GOSSIP_TEXT("Averaged model"), {}}, meanCell(&VariantResult::averagedScore, formatPercentagePoints));
    if (std::ranges::count(result.plan.protocols, kRuleId) > 0) {  // A rule decides for itself how often it sends.
        addColumn({GOSSIP_TEXT("Messages"), {}}, meanCell(&VariantResult::messagesSent, [](double count) {
                      return formatCount(std::uint64_t(std::round(count)));
                  }));
    }
    addColumn({GOSSIP_TEXT("Data sent"), {}}, meanCell(&VariantResult::bytesSent, formatBytes));
    addColumn({GOSSIP_TEXT("Exchange rate"), {}},
              [&](const VariantResult& variant) { return exchangeRateText(result, variant); });
    addColumn({GOSSIP_TEXT("Learning rate"), {}}, [](const VariantResult& variant) {
        const std::optional<double>& rate = variant.firstRun.learningRate;
        return rate ? std::optional(verbatim(formatSignificant(*rate, 3))) : std::nullopt;
    });
    table.note = {result.isTraining()
                      ? GOSSIP_TEXT("Means over the seeds. From three seeds, the 95 % confidence interval in "
                                    "parentheses covers the seeds and the choice of test samples.")
                      : GOSSIP_TEXT("Means over the seeds and the last half of each run. From three seeds, the 95 % "
                                    "confidence interval is in parentheses."),
                  {}};
    const StopSpec& stop = result.plan.firstScenario.stop;
    if (stop.seconds > 0.0 && stop.epochs == 0.0 && stop.steps == 0 &&
        std::ranges::none_of(result.plan.keys, [](const std::string& key) { return key.starts_with("stop"); })) {
        table.note = {GOSSIP_TEXT("Every variant had %2 s. %1"), {table.note, formatSeconds(stop.seconds)}};
    }
    if (std::ranges::count(result.plan.protocols, "pooled") > 0) {
        table.note = {
            GOSSIP_TEXT("%1 For centralized training, the table includes the data upload, but the curves do not."),
            {table.note}};
    }
    return table;
}

std::vector<Figure> variantFigures(const ComparisonResult& result)
{
    const CurveMetric measure = result.isTraining() ? CurveMetric::accuracy : CurveMetric::consensusDistance;
    std::vector<Figure> figures;
    const std::vector<GridSide> sides = gridSidesOf(result.plan);
    if (result.matchesTraffic()) {
        figures.emplace_back(measureAgainstTraffic(result, measure));
    } else if (sides.size() == 2 && sides[0].names.size() * sides[1].names.size() == result.variants.size() &&
               std::max(sides[0].names.size(), sides[1].names.size()) <= kMaxHeatMapSide) {
        figures.emplace_back(gridHeatMap(result, sides[0], sides[1]));
    }

    CurveSet curves = emptyCurveSet(result.plan.firstScenario);
    for (std::size_t i = 0; i < std::min(result.variants.size(), kMaxVariantCurves); ++i) {
        curves.groups.push_back(
            {result.variants[i].name, result.variants[i].variant.protocol, result.variants[i].curves});
    }
    if (result.isTraining()) {
        figures.emplace_back(curveFigure(untilDecided(curves, result), CurveMetric::accuracy));
        figures.emplace_back(curveFigure(curves, CurveMetric::loss));
    }
    figures.emplace_back(curveFigure(curves, CurveMetric::consensusDistance));
    return figures;
}

std::vector<LocalizedText> variantWarnings(const ComparisonResult& result)
{
    std::vector<LocalizedText> warnings;
    for (const VariantResult& variant : result.variants) {
        warnings.insert(warnings.end(), variant.warnings.begin(), variant.warnings.end());
    }
    return warnings;
}

Blocks comparisonOverview(const ComparisonResult& result)
{
    const bool hasRuns =
        std::ranges::any_of(result.variants, [](const VariantResult& variant) { return variant.runs > 0; });
    Blocks blocks{Paragraph{Paragraph::Kind::headline, {result.verdict}},
                  FigureRow{{hasRuns ? variantFigures(result).front() : Figure(HeatMap())}}, variantTable(result)};
    addParagraph(blocks, Paragraph::Kind::warning, variantWarnings(result));
    addParagraph(blocks, Paragraph::Kind::note, result.plan.notes);
    return blocks;
}

}  // namespace gossip::report
