// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/search_report.h"

#include "engine/compare/result/verdict.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/comparison_parts.h"
#include "engine/report/report_format.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/measured_network.h"

#include <algorithm>

namespace gossip::report {

namespace {

std::string searchTarget(const ComparisonResult& result)
{
    return formatCompactPercent(result.plan.firstScenario.effectiveTargetAccuracy());
}

/// Returns nullopt for a point that has no place on the chart, whose traffic axis is logarithmic.
std::optional<Marker> markerOfPoint(const ComparisonResult& result, std::size_t index, ColorRole colorRole)
{
    const VariantResult& point = result.points[index];
    const std::optional<Estimate> value = result.rankedValueOf(point);
    const double bytes = result.trafficOf(point).value_or(Estimate()).mean;
    if (!value || bytes <= 0.0) {
        return std::nullopt;
    }
    LocalizedText label = exchangeRateLabel(point.firstRun).value_or(LocalizedText());
    if (result.ranksByTime && point.reached < point.runs) {
        label = {GOSSIP_TEXT("%1 (reached in %2 of %3 runs)"),
                 {label, std::to_string(point.reached), std::to_string(point.runs)}};
    }
    return Marker{.point = {bytes, value->mean, value->interval},
                  .colorRole = colorRole,
                  .label = label,
                  .isRinged = result.isRecommended(point),
                  .item = int(index)};
}

/// Returns the indices of all variants in the order of the table.
std::vector<std::size_t> variantsByAdvice(const ComparisonResult& result)
{
    std::vector<std::size_t> order;
    const auto add = [&order](std::size_t variant) {
        if (std::ranges::count(order, variant) == 0) {
            order.push_back(variant);
        }
    };
    if (result.recommended) {
        add(*result.recommended);
        std::ranges::for_each(result.ranking, add);
    }
    for (std::size_t variant = 0; variant < result.variants.size(); ++variant) {
        add(variant);
    }
    return order;
}

LocalizedText searchFootnote(const ComparisonResult& result)
{
    const Scenario& scenario = result.plan.firstScenario;
    const LocalizedText means{scenario.clock == Clock::simulated
                                  ? GOSSIP_TEXT("Simulated. Means of %1 runs that the tuning did not see.")
                                  : GOSSIP_TEXT("Means of %1 runs that the tuning did not see."),
                              {std::to_string(result.plan.seeds.size())}};
    if (!result.ranksByTime) {
        return means;
    }
    return {GOSSIP_TEXT("%1 The target of %2 is the %3 of the workers’ own models on test data."),
            {means, searchTarget(result), compare::qualityName(result)}};
}

std::optional<LocalizedText> secondsToTargetCell(const VariantResult& variant)
{
    return amountToTargetText(variant, {GOSSIP_TEXT("%1 s"), {formatTimeToTarget(variant)}});
}

}  // namespace

LineFigure searchFigure(const ComparisonResult& result)
{
    std::vector<const VariantResult*> named;
    for (const VariantResult& variant : result.variants) {
        named.push_back(&variant);
    }
    LineFigure figure = rankedValueFigure(result, named, &VariantResult::name);
    figure.x = {.title = {GOSSIP_TEXT("Data sent"), {}}, .isBytes = true, .scale = Axis::Scale::logarithmic};
    if (result.ranksByTime) {
        figure.x.title = {GOSSIP_TEXT("Traffic to %1"), {searchTarget(result)}};
        figure.cornerNote = {GOSSIP_TEXT("↙ faster, with less traffic"), {}};
    }
    figure.title = {GOSSIP_TEXT("Rings mark the recommended settings, and bars the 95 % confidence intervals"), {}};
    for (std::size_t variant = 0; variant < result.variants.size(); ++variant) {
        Line& line = figure.lines[variant];
        for (const std::size_t point : result.pointsOf(variant)) {
            if (const std::optional<Marker> marker = markerOfPoint(result, point, line.colorRole)) {
                line.points.push_back({marker->point.x, marker->point.y});
                figure.markers.push_back(*marker);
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
                            {{GOSSIP_TEXT("Recommended setting"), {}}}},
                .rows = {},
                .note = searchFootnote(result)};
    std::vector<VariantResult> variants;
    for (const std::size_t index : variantsByAdvice(result)) {
        const VariantResult& variant = variants.emplace_back(result.variants[index]);
        table.rows.push_back({.cells = {variant.name, tunedValuesLabel(variant.firstRun).value_or(verbatim("–"))},
                              .isBold = index == result.recommended});
    }
    const auto addColumn = [&](LocalizedText title, const VariantCell& cellOf) {
        addVariantColumn(table, variants, std::move(title), cellOf);
    };
    if (result.ranksByTime) {
        addColumn({GOSSIP_TEXT("Time to %1"), {searchTarget(result)}}, secondsToTargetCell);
        addColumn({GOSSIP_TEXT("Traffic to %1"), {searchTarget(result)}}, trafficToTargetCell);
    } else {
        addColumn({GOSSIP_TEXT("Data sent"), {}}, meanCell(&VariantResult::bytesSent, formatBytes));
    }
    addColumn(measureTitle(result), [&result](const VariantResult& variant) -> std::optional<LocalizedText> {
        const std::optional<Estimate>& quality = result.qualityOf(variant);
        // The score of a run that was ended at the target says nothing about how good its model could become.
        const bool wasEndedEarly =
            result.ranksByTime && result.plan.firstScenario.stop.targetAccuracy > 0.0 && variant.timeToKeptTargetS();
        if (!quality || wasEndedEarly) {
            return std::nullopt;
        }
        return verbatim(formatQuality(quality->mean, result.quality()));
    });
    addColumn({GOSSIP_TEXT("Idle time"), {}}, idleTimeCell);
    return table;
}

Table assumptionsTable(const ComparisonResult& result, std::size_t modelParameters)
{
    const Scenario& scenario = result.plan.firstScenario;
    Table table{.title = {GOSSIP_TEXT("What this assumes"), {}}, .columns = {}, .rows = {{}}};
    const auto add = [&](const std::string& key, LocalizedText title, double value) {
        if (std::ranges::count(result.plan.keys, key) == 0) {
            table.columns.push_back({.title = std::move(title)});
            table.rows.front().cells.push_back(valueLabel(key, formatSignificant(value, 5)));
        }
    };
    const auto addAsLabeled = [&add](const std::string& key, double value) { add(key, keyLabel(key), value); };
    const NetworkSpec& network = scenario.network;
    addAsLabeled("workers.count", scenario.workers.count);
    const MeasuredNetwork measured = measuredNetworkOf(scenario);
    add("network.latency_ms", {GOSSIP_TEXT("Round trip"), {}}, measured.roundTripMs);
    add("network.packet_loss", {GOSSIP_TEXT("Ping loss"), {}}, measured.pingLoss);
    addAsLabeled("network.bandwidth_mbps", network.bandwidthMbps);
    addAsLabeled("workers.step_ms", scenario.workers.stepMs);
    if (network.loss > 0.0) {
        addAsLabeled("network.loss", network.loss);
    }
    const auto isOfModel = [](const std::string& key) { return key.starts_with("model"); };
    if (modelParameters > 0 && std::ranges::none_of(result.plan.keys, isOfModel)) {
        table.columns.push_back({.title = {GOSSIP_TEXT("Model size"), {}}});
        table.rows.front().cells.push_back(verbatim(formatBytes(double(sizeof(float) * modelParameters))));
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
