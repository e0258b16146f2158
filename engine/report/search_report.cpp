// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/search_report.h"

#include "engine/compare/result/verdict.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/comparison_parts.h"
#include "engine/report/report_format.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>

namespace gossip::report {

namespace {

std::string searchTarget(const ComparisonResult& result)
{
    return formatCompactPercent(result.plan.firstScenario.effectiveTargetAccuracy());
}

bool variesKey(const ComparisonResult& result, const std::string& prefix)
{
    return std::ranges::any_of(result.plan.keys, [&prefix](const std::string& key) { return key.starts_with(prefix); });
}

std::string modelSizeText(const ComparisonResult& result)
{
    return formatBytes(double(sizeof(float) * result.modelParameters));
}

/// Returns nullopt for a finalist that has no place on the chart, whose traffic axis is logarithmic.
std::optional<Marker> markerOfFinalist(const ComparisonResult& result, std::size_t index, Color colorRole)
{
    const VariantResult& finalist = result.finalists[index];
    const std::optional<Estimate> value = result.rankedValueOf(finalist);
    const double bytes = result.trafficOf(finalist).value_or(Estimate()).mean;
    if (!value || bytes <= 0.0) {
        return std::nullopt;
    }
    Marker marker{.point = {bytes, value->mean, value->interval}, .colorRole = colorRole, .item = int(index)};
    if (!result.advice) {
        return marker;
    }
    const Advice& advice = *result.advice;
    const auto place = std::size_t(std::ranges::find(advice.finalists, index) - advice.finalists.begin());
    // The time of a finalist that does not keep the target would look like a better choice.
    if (place == advice.finalists.size() || (result.ranksByTime && !advice.scores[place].qualifies)) {
        return std::nullopt;
    }
    marker.point.x = advice.scores[place].bytes;
    marker.isRinged = place == 0;
    if (!result.isRecommended(finalist)) {
        marker.label = {GOSSIP_TEXT("as it is"), {}};
    }
    return marker;
}

std::optional<Point> pointOfTuning(const ComparisonResult& result, const TuningResult& tried)
{
    const compare::SettingScore& score = tried.score;
    if (!score.isUsable || score.bytes <= 0.0 || result.ranksByTime != tried.keepsTarget) {
        return std::nullopt;
    }
    return Point{score.bytes, result.ranksByTime ? score.timeS : *score.quality};
}

LocalizedText searchFootnote(const ComparisonResult& result)
{
    const Scenario& scenario = result.plan.firstScenario;
    const LocalizedText means{scenario.clock == Clock::simulated
                                  ? GOSSIP_TEXT("Simulated. Means over seeds that the tuning did not see (at most %1).")
                                  : GOSSIP_TEXT("Means over seeds that the tuning did not see (at most %1)."),
                              {std::to_string(result.plan.seeds.size())}};
    if (!result.ranksByTime) {
        return means;
    }
    return {GOSSIP_TEXT("%1 The target of %2 is the %3 of the workers’ own models on test data."),
            {means, searchTarget(result), compare::qualityName(result)}};
}

/// Returns the time of a finalist, with what it means if the finalist does not qualify.
LocalizedText timeCell(const ComparisonResult& result, const VariantResult& finalist,
                       const compare::SettingScore& score)
{
    const std::string time = formatAdvisedTime(score.timeS);
    if (score.isUndecided) {
        return {GOSSIP_TEXT("undecided at %1 s"), {formatAdvisedTime(finalist.timeS->mean)}};
    }
    if (score.qualifies || !result.ranksByTime) {
        return {GOSSIP_TEXT("%1 s"), {time}};
    }
    if (finalist.reached > 0) {
        const LocalizedText seconds{GOSSIP_TEXT("%1 s"), {time}};
        const LocalizedText bound{GOSSIP_TEXT("at least %1"), {seconds}};
        return {GOSSIP_TEXT("%1, kept in %2 of %3"),
                {finalist.reached < finalist.runs ? bound : seconds, std::to_string(score.keptRuns),
                 std::to_string(finalist.runs)}};
    }
    return {GOSSIP_TEXT("not in %1 s"), {time}};
}

LocalizedText settingCell(const VariantResult& variant)
{
    return tunedValuesLabel(variant).value_or(verbatim("–"));
}

void addMeasureColumns(Table& table, const ComparisonResult& result)
{
    LocalizedText time{GOSSIP_TEXT("Time"), {}};
    if (result.ranksByTime) {
        time = markedWithVersion({GOSSIP_TEXT("Time to %1"), {searchTarget(result)}}, result.plan.version);
    }
    const LocalizedText traffic = markedWithVersion({GOSSIP_TEXT("Traffic"), {}}, result.plan.version);
    for (const LocalizedText& title :
         {measureTitle(result), time, traffic, LocalizedText{GOSSIP_TEXT("Idle time"), {}}}) {
        table.columns.push_back({.title = title, .isNumber = true});
    }
}

LocalizedText finalQualityCell(const ComparisonResult& result, const VariantResult& variant)
{
    const std::optional<Estimate>& quality = result.qualityOf(variant);
    if (!quality) {
        return verbatim("–");
    }
    const std::string value = formatQuality(quality->mean, result.quality());
    // Runs end at different times, which the column of the time to the target does not show.
    if (result.ranksByTime && variant.timeS) {
        return {GOSSIP_TEXT("%1 after %2 s"), {value, formatAdvisedTime(variant.timeS->mean)}};
    }
    return verbatim(value);
}

/// Returns the row of the finalist at \p place in the advice.
Table::Row adviceRow(const ComparisonResult& result, std::size_t place)
{
    const Advice& advice = *result.advice;
    const VariantResult& finalist = result.finalists[advice.finalists[place]];
    const compare::SettingScore& score = advice.scores[place];
    const bool isPresent = advice.finalists[place] == advice.present;
    const LocalizedText name = isPresent ? LocalizedText{GOSSIP_TEXT("%1 as it is"), {finalist.name}} : finalist.name;
    return {.cells = {name, settingCell(finalist), finalQualityCell(result, finalist),
                      timeCell(result, finalist, score), verbatim(formatBytes(score.bytes)),
                      idleTimeCell(finalist).value_or(verbatim("–"))},
            .isBold = place == 0};
}

/// Returns the row of a variant that the advice has not weighed, such as one on another network.
Table::Row unrankedRow(const ComparisonResult& result, const VariantResult& variant)
{
    LocalizedText time = verbatim("–");
    LocalizedText traffic = verbatim("–");
    if (result.ranksByTime) {
        time = amountToTargetText(variant, {GOSSIP_TEXT("%1 s"), {formatTimeToTarget(variant)}});
        traffic = *trafficToTargetCell(variant);
    } else if (variant.timeS && variant.bytesSent) {
        time = {GOSSIP_TEXT("%1 s"), {formatAdvisedTime(variant.timeS->mean)}};
        traffic = verbatim(formatBytes(variant.bytesSent->mean));
    }
    return {.cells = {variant.name, settingCell(variant), finalQualityCell(result, variant), time, traffic,
                      idleTimeCell(variant).value_or(verbatim("–"))}};
}

}  // namespace

LineFigure searchFigure(const ComparisonResult& result)
{
    std::vector<const VariantResult*> named;
    for (const VariantResult& variant : result.variants) {
        named.push_back(&variant);
    }
    LineFigure figure = rankedValueFigure(result, named);
    figure.x = {.title = {GOSSIP_TEXT("Traffic"), {}}, .isBytes = true, .scale = Axis::Scale::logarithmic};
    if (result.ranksByTime) {
        figure.x.title = {GOSSIP_TEXT("Traffic to %1"), {searchTarget(result)}};
        figure.cornerNote = {GOSSIP_TEXT("↙ faster, with less traffic"), {}};
    }
    figure.x.title = markedWithVersion(figure.x.title, result.plan.version);
    figure.title = {result.isComplete ? GOSSIP_TEXT("The ring marks the advice, and bars the 95 % confidence intervals")
                                      : GOSSIP_TEXT("Each dot is a setting that has been tried"),
                    {}};
    // A line has only one point, at which its name stands.
    for (const TuningResult& tried : result.tuning) {
        if (const std::optional<Point> point = pointOfTuning(result, tried)) {
            Line& line = figure.lines[tried.variant];
            figure.markers.push_back({.point = *point, .colorRole = line.colorRole});
            line.points = {*point};
        }
    }
    for (std::size_t index = 0; index < result.finalists.size(); ++index) {
        const VariantResult& finalist = result.finalists[index];
        Line& line = figure.lines[finalist.firstRun.variant];
        if (const std::optional<Marker> marker = markerOfFinalist(result, index, line.colorRole)) {
            figure.markers.push_back(*marker);
            if (line.points.empty() || result.isRecommended(finalist)) {
                line.points = {{marker->point.x, marker->point.y}};
            }
        }
    }
    return figure;
}

Table recommendationTable(const ComparisonResult& result)
{
    const bool variesOnlyProtocol = result.variants.size() == result.plan.protocols.size();
    Table table{.title = {},
                .columns = {{{variesOnlyProtocol ? GOSSIP_TEXT("Protocol") : GOSSIP_TEXT("Variant"), {}}},
                            {{GOSSIP_TEXT("Setting"), {}}}},
                .rows = {},
                .note = searchFootnote(result)};
    addMeasureColumns(table, result);
    for (std::size_t place = 0; result.advice && place < result.advice->finalists.size(); ++place) {
        table.rows.push_back(adviceRow(result, place));
    }
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        if (!result.advice || std::ranges::count(result.ranking, i) == 0) {
            table.rows.push_back(unrankedRow(result, result.variants[i]));
        }
    }
    return table;
}

std::optional<LocalizedText> decidingAssumptions(const ComparisonResult& result)
{
    if (!result.plan.searches || result.modelParameters == 0 || variesKey(result, "model") ||
        variesKey(result, "workers.step_ms") || result.plan.firstScenario.workers.stepMs == 0.0) {
        return std::nullopt;
    }
    return LocalizedText{GOSSIP_TEXT("This assumes a model of %1, and %2 ms for a training step."),
                         {modelSizeText(result), formatSignificant(result.plan.firstScenario.workers.stepMs, 5)}};
}

Table assumptionsTable(const ComparisonResult& result)
{
    const Scenario& scenario = result.plan.firstScenario;
    Table table{.title = {GOSSIP_TEXT("What this assumes"), {}}, .columns = {}, .rows = {{}}};
    const auto add = [&](const std::string& key, double value) {
        if (std::ranges::count(result.plan.keys, key) == 0) {
            table.columns.push_back({.title = keyLabel(key)});
            table.rows.front().cells.push_back(valueLabel(key, formatSignificant(value, 5)));
        }
    };
    add("workers.count", scenario.workers.count);
    add("workers.step_ms", scenario.workers.stepMs);
    if (result.modelParameters > 0 && !variesKey(result, "model")) {
        table.columns.push_back({.title = {GOSSIP_TEXT("Model size"), {}}});
        table.rows.front().cells.push_back(verbatim(modelSizeText(result)));
    }
    return table;
}

Section protocolsSection(const ComparisonResult& result)
{
    Section section{{GOSSIP_TEXT("Protocols"), {}}, {}};
    for (const std::string& id : result.plan.protocols) {
        const ProtocolInfo& protocol = *findProtocol(id);
        const LocalizedText heading{GOSSIP_TEXT("%1:"), {translatable(protocol.label)}};
        addParagraph(section.blocks, Paragraph::Kind::listItem, {heading, {protocol.help, {}}});
    }
    return section;
}

}  // namespace gossip::report
