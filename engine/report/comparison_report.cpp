// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/comparison_report.h"

#include "engine/core/text/format.h"
#include "engine/report/curves.h"
#include "engine/report/report_format.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxVariantCurves = 12;
constexpr std::size_t kMaxHeatMapSide = 16;
constexpr double kSingleRunWidth = 0.15;  // Points.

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
    const auto labeled = [&](const std::string& json) {
        return LocalizedText{"%1 %2", {settingLabel(variant.variant.protocol, key), valueLabel(key, json)}};
    };
    if (variant.firstRun.exchangeRate) {
        return labeled(formatSignificant(*variant.firstRun.exchangeRate, 7));
    }
    const auto index = std::size_t(std::ranges::find(result.plan.keys, key) - result.plan.keys.begin());
    if (variant.variant.trafficBudget > 0.0 && index < variant.variant.values.size()) {
        return labeled(variant.variant.values[index]);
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

/// Returns true if the runs end at the target. The final accuracy of those that reach it then says nothing.
bool endsAtTarget(const ComparisonResult& result)
{
    return result.ranksByTime && result.plan.firstScenario.stop.targetAccuracy > 0.0 &&
           std::ranges::none_of(result.variants, &VariantResult::hasLostTarget);
}

/// Draws one line through the variants of each series. Points that are not finite are left out.
LineFigure seriesFigure(const ComparisonResult& result, CurveMetric metric,
                        const std::function<Point(const VariantResult&)>& pointOf)
{
    CurveSet series = emptyCurveSet(result.plan.firstScenario);
    std::vector<std::vector<Point>> points;
    for (const VariantResult& variant : result.variants) {
        if (series.groups.empty() || series.groups.back().name.str() != variant.series.str()) {
            series.groups.push_back({variant.series, variant.variant.protocol, {}});
            points.emplace_back();
        }
        if (const Point at = result.qualityOf(variant) ? pointOf(variant) : Point{NAN}; std::isfinite(at.x + at.y)) {
            points.back().push_back(at);
        }
    }
    LineFigure figure = curveFigure(series, metric, CurveAxis::traffic);  // Supplies the axes and the line styles.
    for (std::size_t i = 0; i < points.size(); ++i) {
        std::ranges::sort(points[i], {}, &Point::x);
        figure.lines[i].points = std::move(points[i]);
    }
    return figure;
}

/// A protocol that was not matched is a single dot.
LineFigure measureAgainstTraffic(const ComparisonResult& result, CurveMetric metric)
{
    LineFigure figure = seriesFigure(result, metric, [&](const VariantResult& variant) {
        const Estimate& measure = *result.qualityOf(variant);
        const double bytes = variant.bytesSent.value_or(Estimate()).mean;
        return Point{bytes > 0.0 ? bytes : NAN, measure.mean, measure.interval};
    });
    figure.title = {GOSSIP_TEXT("%1 against traffic"), {figure.y.title}};
    figure.x.scale = Axis::Scale::logarithmic;
    return figure;
}

/// Draws what ranks the variants against the number `plan.keys[key]`. Those that miss the target lie at the time limit.
LineFigure measureAgainstNetwork(const ComparisonResult& result, CurveMetric metric, std::size_t key)
{
    const FieldInfo field = describeKey(result.plan.keys[key]);
    const double limitS = result.plan.firstScenario.stop.seconds;
    const Estimate miss{.mean = limitS > 0.0 ? limitS : NAN, .interval = {}};
    LineFigure figure = seriesFigure(result, metric, [&](const VariantResult& variant) {
        const std::string& json = variant.variant.values[key];
        double x = NAN;
        std::from_chars(json.data(), json.data() + json.size(), x);
        const Estimate y = result.rankedValueOf(variant).value_or(miss);
        return Point{field.isPercent ? 100.0 * x : x, y.mean, y.interval};
    });
    figure.x = {{"%1 [%2]", {translatable(field.label), translatable(field.isPercent ? "%" : field.unit)}}};
    if (result.ranksByTime) {
        const auto hasKeptTarget = [](const VariantResult& variant) { return variant.timeToKeptTargetS().has_value(); };
        const bool hasMiss = limitS > 0.0 && !std::ranges::all_of(result.variants, hasKeptTarget);
        figure.y = {timeTitle(result)};
        figure.targetLine.reset();
        if (hasMiss) {
            figure.targetLine = {{GOSSIP_TEXT("not reached"), {}}, limitS};
            figure.y.maximum = 1.1 * limitS;  // This leaves room for the name.
        }
    }
    figure.title = {int(result.plan.seeds.size()) >= kMinSeedsForClaim
                        ? GOSSIP_TEXT("%1 (mean and 95 % confidence interval over seeds)")
                        : "%1",
                    {figure.y.title}};
    return figure;
}

/// Draws the race to the target until soon after the last arrival, since a long plateau would squeeze it.
LineFigure raceFigure(CurveSet curves, const ComparisonResult& result)
{
    double endS = 0.0;
    for (const VariantResult& variant : result.variants) {
        endS = std::max(endS, 1.5 * variant.timeToTargetS.value_or(Estimate()).mean);
    }
    for (CurveGroup& group : curves.groups) {
        for (std::vector<CurvePoint>& curve : group.seeds) {
            std::erase_if(curve, [endS](const CurvePoint& point) { return point.timeS > endS; });
        }
    }
    LineFigure figure = curveFigure(curves, CurveMetric::accuracy);
    figure.title = {GOSSIP_TEXT("Mean time to each accuracy (thin lines: single runs)"), {}};
    figure.y.minimum.reset();
    for (std::size_t i = 0; i < curves.groups.size(); ++i) {
        if (result.variants[i].timeToTargetS) {
            figure.lines[i].points.clear();
            for (const auto& [timeS, accuracy] : result.variants[i].timesToAccuracy) {
                figure.lines[i].points.push_back({timeS, accuracy});
            }
        }
        for (const std::vector<CurvePoint>& run : curves.groups[i].seeds) {
            const std::vector<Point> points = meanCurve({{}, {}, {run}}, CurveMetric::accuracy, CurveAxis::time);
            figure.lines.push_back({{}, figure.lines[i].colorRole, points, {}, kSingleRunWidth});
        }
    }
    return figure;
}

/// A setting in which the variants differ.
struct GridSide {
    LocalizedText title;
    std::vector<LocalizedText> names;  ///< Of the distinct values.
    std::vector<std::size_t> placeOfVariant;
};

std::vector<GridSide> gridSidesOf(const ComparisonPlan& plan)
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
    return {curveMetricTitle(curveMetricOf(result.quality()), result.plan.firstScenario.evaluation.metric), {}};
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
    const bool isHigherBetter = result.quality() == Quality::score && !result.ranksByTime;
    std::vector<double> means;
    for (const VariantResult& variant : result.variants) {
        if (const std::optional<Estimate> value = result.rankedValueOf(variant)) {
            means.push_back(value->mean);
        }
    }
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        HeatMap::Cell& cell = map.cells[down.placeOfVariant[i]][across.placeOfVariant[i]];
        if (const std::optional<Estimate> measure = result.rankedValueOf(result.variants[i])) {
            const auto [low, high] = std::ranges::minmax(means);
            cell = {.text = verbatim(formatQuality(measure->mean, result.quality())),
                    .score = isHigherBetter ? sharePosition(low, high, measure->mean)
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
    const bool showsEnd = !endsAtTarget(result);
    const bool hasScores = result.quality() == Quality::score;
    const auto addColumn = [&](LocalizedText title, const VariantCell& cellOf, bool isShown = true) {
        if (isShown && std::ranges::any_of(result.variants,
                                           [&](const VariantResult& variant) { return cellOf(variant).has_value(); })) {
            table.columns.push_back({std::move(title), true});
            for (std::size_t i = 0; i < result.variants.size(); ++i) {
                table.rows[i].cells.push_back(cellOf(result.variants[i]).value_or(verbatim("–")));
            }
        }
    };
    if (emptyCurveSet(result.plan.firstScenario).targetAccuracy > 0.0) {
        addColumn(timeTitle(result), [&](const VariantResult& variant) {
            return !showsEnd && variant.reached == 0 && variant.score
                       ? LocalizedText{GOSSIP_TEXT("ends at %1"), {formatPercent(variant.score->mean)}}
                       : targetCell(formatTimeToTarget)(variant);
        });
        addColumn({GOSSIP_TEXT("Traffic to target"), {}}, targetCell(formatBytesToTarget));
    }
    const VariantCell measureCell = [&](const VariantResult& variant) {
        const std::optional<Estimate>& measure = result.qualityOf(variant);
        const auto format = hasScores ? formatPercentagePoints : formatDistance;
        return variant.hasRuleError ? LocalizedText{GOSSIP_TEXT("failed"), {}}
               : measure            ? std::optional(verbatim(formatEstimate(*measure, format)))
                                    : std::nullopt;
    };
    addColumn({hasScores ? "%1 [%]" : "%1", {measureTitle(result)}}, measureCell, showsEnd);
    addColumn({GOSSIP_TEXT("Share waited"), {}},
              meanCell(&VariantResult::waitedShare, [](double share) { return formatPercent(share, 0); }));
    addColumn({GOSSIP_TEXT("Averaged model"), {}}, meanCell(&VariantResult::averagedScore, formatPercentagePoints),
              showsEnd);
    if (std::ranges::count(result.plan.protocols, kRuleId) > 0) {  // A rule decides for itself how often it sends.
        addColumn({GOSSIP_TEXT("Messages"), {}}, meanCell(&VariantResult::messagesSent, [](double count) {
                      return formatCount(std::uint64_t(std::round(count)));
                  }));
    }
    addColumn({GOSSIP_TEXT("Data sent"), {}}, meanCell(&VariantResult::bytesSent, formatBytes), showsEnd);
    addColumn({GOSSIP_TEXT("Exchange rate"), {}},
              [&](const VariantResult& variant) { return exchangeRateText(result, variant); });
    addColumn({GOSSIP_TEXT("Learning rate"), {}}, [](const VariantResult& variant) {
        const std::optional<double>& rate = variant.firstRun.learningRate;
        return rate ? std::optional(verbatim(formatSignificant(*rate, 3))) : std::nullopt;
    });
    table.note = {!showsEnd ? GOSSIP_TEXT("Means over the seeds. A run ends when two tests in a row meet the target.")
                  : hasScores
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
    if (result.plan.firstScenario.dataset.split.validationShare > 0.0) {
        table.note = {GOSSIP_TEXT("%1 The target and the curves refer to the validation data."), {table.note}};
    }
    if (std::ranges::count(result.plan.protocols, "pooled") > 0) {
        table.note = {
            GOSSIP_TEXT("%1 For centralized training, the table includes the data upload, but the curves do not."),
            {table.note}};
    }
    return table;
}

std::vector<Figure> variantFigures(const ComparisonResult& result, const std::vector<FaultSpan>& faults)
{
    const CurveMetric measure = curveMetricOf(result.quality());
    std::vector<Figure> figures;
    const std::vector<GridSide> sides = gridSidesOf(result.plan);
    const std::string network = result.networkKeys.size() == 1 ? result.plan.keys[result.networkKeys[0]] : "";
    if (result.matchesTraffic()) {
        figures.emplace_back(measureAgainstTraffic(result, measure));
    } else if (network == "network.latency_ms" || network == "network.loss") {
        figures.emplace_back(measureAgainstNetwork(result, measure, result.networkKeys[0]));
    } else if (sides.size() == 2 && sides[0].names.size() * sides[1].names.size() == result.variants.size() &&
               std::max(sides[0].names.size(), sides[1].names.size()) <= kMaxHeatMapSide) {
        figures.emplace_back(gridHeatMap(result, sides[0], sides[1]));
    }

    CurveSet curves = emptyCurveSet(result.plan.firstScenario);
    for (std::size_t i = 0; i < std::min(result.variants.size(), kMaxVariantCurves); ++i) {
        curves.groups.push_back(
            {result.variants[i].name, result.variants[i].variant.protocol, result.variants[i].curves});
    }
    // The chart of the race ends soon after the last arrival, and would hide that the target was lost again.
    if (result.ranksByTime && std::ranges::none_of(result.variants, &VariantResult::hasLostTarget)) {
        figures.emplace_back(raceFigure(curves, result));
    }
    if (endsAtTarget(result)) {  // Means over the seeds would end with the fastest run.
        return figures;
    }
    const std::vector ofTraining{measure, CurveMetric::loss, CurveMetric::consensusDistance};
    for (const CurveMetric metric : result.quality() == Quality::score ? ofTraining : std::vector{measure}) {
        std::get<LineFigure>(figures.emplace_back(curveFigure(curves, metric))).faultSpans = faults;
    }
    return figures;
}

std::vector<LocalizedText> variantWarnings(const ComparisonResult& result)
{
    std::vector<LocalizedText> warnings;
    for (const VariantResult& variant : result.variants) {
        const std::vector<LocalizedText> remarks = variant.remarks();
        warnings.insert(warnings.end(), remarks.begin(), remarks.end());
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
    addParagraph(blocks, Paragraph::Kind::note, result.notes);
    return blocks;
}

}  // namespace gossip::report
