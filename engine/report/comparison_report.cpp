// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/comparison_report.h"

#include "engine/core/text/format.h"
#include "engine/report/curves.h"
#include "engine/report/pace_report.h"
#include "engine/report/report_format.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <string_view>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxVariantCurves = 12;
constexpr std::size_t kMaxHeatMapSide = 16;
constexpr double kSingleRunWidth = 0.15;  // Points.

/// Returns a variant's text in one column of the table, or nullopt if it has no value there.
using VariantCell = std::function<std::optional<LocalizedText>(const VariantResult&)>;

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

/// Returns nullopt unless the comparison has chosen exchange rates. A search chooses one while it runs, so that rate is
/// in the trial. A traffic budget sets one during planning, so that rate is among the variant's values.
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
    if (result.matchesTraffic()) {
        return LocalizedText{GOSSIP_TEXT("not matched"), {}};
    }
    return std::nullopt;
}

/// Returns the time or the traffic that \p variant needed to reach the target, whichever \p format writes.
LocalizedText amountToTargetText(const VariantResult& variant, std::string (*format)(const VariantResult&))
{
    if (variant.hasRuleError) {
        return {GOSSIP_TEXT("failed"), {}};
    }
    if (variant.runs == 0) {
        return verbatim("–");
    }
    return targetText(variant, verbatim(format(variant)));
}

std::string formatBytesToTarget(const VariantResult& variant)
{
    return formatBytes(variant.bytesToTarget.value_or(Estimate()).mean);
}

LocalizedText timeTitle(const ComparisonResult& result)
{
    return {GOSSIP_TEXT("Time to %1 [s]"), {formatCompactPercent(result.plan.firstScenario.effectiveTargetAccuracy())}};
}

/// Returns 0 if \p scenario has no target.
double targetAccuracyOrZero(const Scenario& scenario)
{
    return scenario.workload == Workload::training ? scenario.effectiveTargetAccuracy() : 0.0;
}

/// Returns curves without groups.
CurveSet emptyCurveSet(const Scenario& scenario)
{
    return {.groups = {},
            .metric = scenario.evaluation.metric,
            .targetAccuracy = targetAccuracyOrZero(scenario),
            .isSimulated = scenario.clock == Clock::simulated};
}

// What the report shows depends on what became of the target. A variant has "lost" it if it reached it and fell back.
//
//   Case                                                Ranked by   Race chart   Final values and curves
//   not ranksByTime, as when no variant has kept it     quality     no           yes
//   ranksByTime, but a variant has lost it              time        no           yes
//   isDecidedByArrival(), and the runs go on after it   time        yes          yes
//   endsAtTarget()                                      time        yes          no

/// Returns true if the times to the target rank the variants, and none has lost the target afterward.
bool isDecidedByArrival(const ComparisonResult& result)
{
    return result.ranksByTime && std::ranges::none_of(result.variants, &VariantResult::hasLostTarget);
}

/// Returns true if the runs end at the target. The final accuracy of those that reach it then says nothing.
bool endsAtTarget(const ComparisonResult& result)
{
    return isDecidedByArrival(result) && result.plan.firstScenario.stop.targetAccuracy > 0.0;
}

/// Draws one line through the variants of each series, which are consecutive variants with the same
/// VariantResult::series. Points that are not finite are left out.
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
        if (!result.qualityOf(variant)) {
            continue;
        }
        const Point point = pointOf(variant);
        if (std::isfinite(point.x) && std::isfinite(point.y)) {
            points.back().push_back(point);
        }
    }
    LineFigure figure = curveFigure(series, metric, CurveAxis::traffic);  // Supplies the axes and the line styles.
    for (std::size_t i = 0; i < points.size(); ++i) {
        std::ranges::sort(points[i], {}, &Point::x);
        figure.lines[i].points = std::move(points[i]);
    }
    return figure;
}

/// Draws the quality of each protocol against its traffic. A protocol whose traffic was not matched is a single dot.
LineFigure measureAgainstTraffic(const ComparisonResult& result, CurveMetric metric)
{
    LineFigure figure = seriesFigure(result, metric, [&](const VariantResult& variant) {
        const Estimate& measure = *result.qualityOf(variant);
        const double bytes = variant.bytesSent.value_or(Estimate()).mean;
        // A variant that sends nothing has no place on the logarithmic axis.
        return Point{bytes > 0.0 ? bytes : NAN, measure.mean, measure.interval};
    });
    figure.title = {GOSSIP_TEXT("%1 against traffic"), {figure.y.title}};
    figure.x.scale = Axis::Scale::logarithmic;
    return figure;
}

/// Draws the value that ranks the variants against the network setting `plan.keys[key]`. Variants that miss the target
/// are drawn at the time limit.
LineFigure measureAgainstNetwork(const ComparisonResult& result, CurveMetric metric, std::size_t key)
{
    const FieldInfo field = describeKey(result.plan.keys[key]);
    const double limitS = result.plan.firstScenario.stop.seconds;
    const Estimate miss{.mean = limitS > 0.0 ? limitS : NAN, .interval = {}};
    LineFigure figure = seriesFigure(result, metric, [&](const VariantResult& variant) {
        const std::string& json = variant.variant.values[key];
        double x = NAN;
        std::from_chars(json.data(), json.data() + json.size(), x);
        if (field.isPercent) {
            x *= 100.0;
        }
        const Estimate y = result.rankedValueOf(variant).value_or(miss);
        return Point{x, y.mean, y.interval};
    });
    const std::string unit = field.isPercent ? "%" : field.unit;
    figure.x = {.title = {"%1 [%2]", {translatable(field.label), translatable(unit)}}};
    if (result.ranksByTime) {
        const auto hasKeptTarget = [](const VariantResult& variant) { return variant.timeToKeptTargetS().has_value(); };
        const bool hasMiss = limitS > 0.0 && !std::ranges::all_of(result.variants, hasKeptTarget);
        figure.y = {.title = timeTitle(result)};
        // The axis now shows time, so the line cannot mark the target accuracy. It marks where the misses are drawn.
        figure.targetLine.reset();
        if (hasMiss) {
            figure.targetLine = {{GOSSIP_TEXT("not reached"), {}}, limitS};
            figure.y.maximum = 1.1 * limitS;  // This leaves room for the name.
        }
    }
    const bool hasIntervals = int(result.plan.seeds.size()) >= kMinSeedsForClaim;
    figure.title = {hasIntervals ? GOSSIP_TEXT("%1 (mean and 95 % confidence interval over seeds)") : "%1",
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
        // The mean accuracy at each time would not cross the target at the time that the verdict gives.
        if (result.variants[i].timeToTargetS) {
            figure.lines[i].points.clear();
            for (const auto& [timeS, accuracy] : result.variants[i].timesToAccuracy) {
                figure.lines[i].points.push_back({timeS, accuracy});
            }
        }
        for (const std::vector<CurvePoint>& run : curves.groups[i].seeds) {
            const CurveGroup singleRun{.name = {}, .protocol = {}, .seeds = {run}};
            figure.lines.push_back({.name = {},
                                    .colorRole = figure.lines[i].colorRole,
                                    .points = meanCurve(singleRun, CurveMetric::accuracy, CurveAxis::time),
                                    .width = kSingleRunWidth});
        }
    }
    return figure;
}

/// A setting in which the variants differ, as the rows or the columns of a heat map.
struct GridSide {
    LocalizedText title;
    std::vector<LocalizedText> names;         ///< The labels of the setting's distinct values.
    std::vector<std::size_t> placeOfVariant;  ///< For each variant, the index of its value in `names`.
};

/// Collects the distinct values of the setting \p key, in the order in which the variants have them.
GridSide gridSideOf(const std::string& key, const std::vector<std::string>& valueOfVariant,
                    const std::function<LocalizedText(const std::string&)>& labelOf)
{
    GridSide side{.title = keyLabel(key), .names = {}, .placeOfVariant = {}};
    std::vector<std::string> distinct;
    for (const std::string& value : valueOfVariant) {
        const auto place = std::size_t(std::ranges::find(distinct, value) - distinct.begin());
        side.placeOfVariant.push_back(place);
        if (place == distinct.size()) {
            distinct.push_back(value);
            side.names.push_back(labelOf(value));
        }
    }
    return side;
}

/// Returns the settings that have several values among the variants. The protocol comes last.
std::vector<GridSide> gridSidesOf(const ComparisonPlan& plan)
{
    std::vector<GridSide> sides;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const std::string& key = plan.keys[i];
        std::vector<std::string> values;
        for (const Variant& variant : plan.variants) {
            values.push_back(variant.values[i]);
        }
        const auto labelOfValue = [&key](const std::string& value) {
            return value.empty() ? verbatim("–") : valueLabel(key, value);
        };
        sides.push_back(gridSideOf(key, values, labelOfValue));
    }

    std::vector<std::string> protocolIds;
    for (const Variant& variant : plan.variants) {
        protocolIds.push_back(variant.protocol);
    }
    const auto labelOfProtocol = [](const std::string& id) { return localizedName(protocolLabel(id)); };
    sides.push_back(gridSideOf("protocol.id", protocolIds, labelOfProtocol));

    std::erase_if(sides, [](const GridSide& side) { return side.names.size() <= 1; });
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
            const double worst = isHigherBetter ? low : high;
            const double best = isHigherBetter ? high : low;
            cell = {.text = verbatim(formatQuality(measure->mean, result.quality())),
                    .score = sharePosition(worst, best, measure->mean),
                    .isBest = result.hasWinner && result.leader == i};
        }
        // A variant that has missed or lost the target has no shade, but its cell still says what happened.
        if (result.ranksByTime) {
            cell.text = amountToTargetText(result.variants[i], formatTimeToTarget);
        }
    }
    return map;
}

/// Returns true if every combination of the values of exactly two settings is a variant, and a heat map can show them.
bool isSmallFullGrid(const std::vector<GridSide>& sides, std::size_t variantCount)
{
    if (sides.size() != 2) {
        return false;
    }
    const std::size_t columns = sides[0].names.size();
    const std::size_t rows = sides[1].names.size();
    return columns * rows == variantCount && std::max(columns, rows) <= kMaxHeatMapSide;
}

/// Returns true if the networks of the comparison differ only in the latency or only in the message loss.
bool variesLatencyOrLoss(const ComparisonResult& result)
{
    if (result.networkKeys.size() != 1) {
        return false;
    }
    const std::string& key = result.plan.keys[result.networkKeys[0]];
    return key == "network.latency_ms" || key == "network.loss";
}

/// Returns the time to the target. If the table has no column for the final score, a variant that never reached the
/// target shows that score here.
LocalizedText timeToTargetCell(const VariantResult& variant, bool showsFinalValues)
{
    if (!showsFinalValues && variant.reached == 0 && variant.score) {
        return {GOSSIP_TEXT("ends at %1"), {formatPercent(variant.score->mean)}};
    }
    return amountToTargetText(variant, formatTimeToTarget);
}

std::optional<LocalizedText> qualityCell(const ComparisonResult& result, const VariantResult& variant)
{
    if (variant.hasRuleError) {
        return LocalizedText{GOSSIP_TEXT("failed"), {}};
    }
    const std::optional<Estimate>& quality = result.qualityOf(variant);
    if (!quality) {
        return std::nullopt;
    }
    const auto format = result.quality() == Quality::score ? formatPercentagePoints : formatDistance;
    return verbatim(formatEstimate(*quality, format));
}

std::optional<LocalizedText> learningRateCell(const VariantResult& variant)
{
    if (!variant.firstRun.learningRate) {
        return std::nullopt;
    }
    return verbatim(formatSignificant(*variant.firstRun.learningRate, 3));
}

/// Says what the values in the table of variants are means of.
LocalizedText variantMeansNote(const ComparisonResult& result)
{
    if (endsAtTarget(result)) {
        return {GOSSIP_TEXT("Means over the seeds. A run ends when two tests in a row meet the target."), {}};
    }
    if (result.quality() == Quality::score) {
        return {GOSSIP_TEXT("Means over the seeds. From three seeds, the 95 % confidence interval in "
                            "parentheses covers the seeds and the choice of test samples."),
                {}};
    }
    return {GOSSIP_TEXT("Means over the seeds and the last half of each run. From three seeds, the 95 % "
                        "confidence interval is in parentheses."),
            {}};
}

LocalizedText variantTableNote(const ComparisonResult& result)
{
    LocalizedText note = variantMeansNote(result);
    const StopSpec& stop = result.plan.firstScenario.stop;
    const bool hasOnlyTimeLimit = stop.seconds > 0.0 && stop.epochs == 0.0 && stop.steps == 0;
    const bool variesLimits =
        std::ranges::any_of(result.plan.keys, [](const std::string& key) { return key.starts_with("stop"); });
    if (hasOnlyTimeLimit && !variesLimits) {
        note = {GOSSIP_TEXT("Every variant had %2 s. %1"), {note, formatSeconds(stop.seconds)}};
    }
    if (result.plan.firstScenario.dataset.split.validationShare > 0.0) {
        note = {GOSSIP_TEXT("%1 The target and the curves refer to the validation data."), {note}};
    }
    if (result.plan.hasProtocol(kCentralizedId)) {
        note = {GOSSIP_TEXT("%1 For centralized training, the table includes the data upload, but the curves do not."),
                {note}};
    }
    return note;
}

/// Appends a column of numbers to \p table, unless no variant has a value for it.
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

}  // namespace

Table variantTable(const ComparisonResult& result)
{
    if (result.plan.hasLargerModel) {
        return paceTable(result);
    }
    Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Variant"), {}}}}, .rows = {}, .note = variantTableNote(result)};
    for (const VariantResult& variant : result.variants) {
        table.rows.push_back({{variant.name}});
    }
    const auto addColumn = [&](LocalizedText title, const VariantCell& cellOf) {
        addVariantColumn(table, result.variants, std::move(title), cellOf);
    };
    const bool showsFinalValues = !endsAtTarget(result);
    const bool hasTarget = targetAccuracyOrZero(result.plan.firstScenario) > 0.0;
    if (hasTarget) {
        addColumn(timeTitle(result),
                  [&](const VariantResult& variant) { return timeToTargetCell(variant, showsFinalValues); });
        addColumn({GOSSIP_TEXT("Traffic to target"), {}},
                  [](const VariantResult& variant) { return amountToTargetText(variant, formatBytesToTarget); });
    }
    if (showsFinalValues) {
        const LocalizedText title{result.quality() == Quality::score ? "%1 [%]" : "%1", {measureTitle(result)}};
        addColumn(title, [&](const VariantResult& variant) { return qualityCell(result, variant); });
    }
    addColumn({GOSSIP_TEXT("Idle time"), {}},
              meanCell(&VariantResult::waitedShare, [](double share) { return formatPercent(share, 0); }));
    if (showsFinalValues) {
        addColumn({GOSSIP_TEXT("Averaged model"), {}}, meanCell(&VariantResult::averagedScore, formatPercentagePoints));
    }
    if (result.plan.hasProtocol(kRuleId)) {  // A rule decides for itself how often it sends.
        const auto formatMeanCount = [](double count) { return formatCount(std::uint64_t(std::round(count))); };
        addColumn({GOSSIP_TEXT("Messages"), {}}, meanCell(&VariantResult::messagesSent, formatMeanCount));
    }
    if (showsFinalValues) {
        addColumn({GOSSIP_TEXT("Data sent"), {}}, meanCell(&VariantResult::bytesSent, formatBytes));
    }
    addColumn({GOSSIP_TEXT("Exchange rate"), {}},
              [&](const VariantResult& variant) { return exchangeRateText(result, variant); });
    addColumn({GOSSIP_TEXT("Learning rate"), {}}, learningRateCell);
    return table;
}

std::vector<Figure> variantFigures(const ComparisonResult& result, const std::vector<FaultSpan>& faults)
{
    if (result.plan.hasLargerModel) {
        return {paceFigure(result)};
    }
    const CurveMetric measure = curveMetricOf(result.quality());
    std::vector<Figure> figures;
    const std::vector<GridSide> sides = gridSidesOf(result.plan);
    if (result.matchesTraffic()) {
        figures.emplace_back(measureAgainstTraffic(result, measure));
    } else if (variesLatencyOrLoss(result)) {
        figures.emplace_back(measureAgainstNetwork(result, measure, result.networkKeys[0]));
    } else if (isSmallFullGrid(sides, result.variants.size())) {
        figures.emplace_back(gridHeatMap(result, sides[0], sides[1]));
    }

    CurveSet curves = emptyCurveSet(result.plan.firstScenario);
    for (std::size_t i = 0; i < std::min(result.variants.size(), kMaxVariantCurves); ++i) {
        const VariantResult& variant = result.variants[i];
        curves.groups.push_back({variant.name, variant.variant.protocol, variant.curves});
    }
    // The chart of the race ends soon after the last arrival, so it can hide that the target was lost again. The full
    // curves therefore follow it, unless the runs end at the target.
    if (isDecidedByArrival(result)) {
        figures.emplace_back(raceFigure(curves, result));
    }
    if (endsAtTarget(result)) {  // Means over the seeds would end with the fastest run.
        return figures;
    }
    const auto addCurves = [&](CurveMetric metric) {
        LineFigure figure = curveFigure(curves, metric);
        figure.faultSpans = faults;
        figures.emplace_back(std::move(figure));
    };
    addCurves(measure);
    if (result.quality() == Quality::score) {
        addCurves(CurveMetric::loss);
        addCurves(CurveMetric::consensusDistance);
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
    Figure chart = HeatMap();  // An empty heat map is blank.
    if (hasRuns) {
        chart = variantFigures(result).front();
    }
    Blocks blocks{Paragraph{Paragraph::Kind::headline, {result.verdict}}, FigureRow{{chart}}, variantTable(result)};
    addParagraph(blocks, Paragraph::Kind::warning, variantWarnings(result));
    addParagraph(blocks, Paragraph::Kind::note, result.notes);
    return blocks;
}

}  // namespace gossip::report
