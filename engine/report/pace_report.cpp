// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/pace_report.h"

#include "engine/compare/plan/larger_model.h"
#include "engine/compare/result/pace.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/report/report_format.h"
#include "engine/report/sweep_figure.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::report {

namespace {

constexpr const char* kIdleTimeTitle = GOSSIP_TEXT("Idle time");
constexpr const char* kStepsBetweenTitle = GOSSIP_TEXT("Steps per exchange");

/// Formats a number with three digits, or as a whole number if it has more.
std::string formatSteps(double steps)
{
    return steps < 100.0 ? formatSignificant(steps, 3) : formatCount(std::uint64_t(std::round(steps)));
}

std::string formatBytesPerHour(double bytesPerS)
{
    return formatBytes(3600.0 * bytesPerS);
}

LocalizedText paceCell(const std::optional<double>& value, std::string (*format)(double))
{
    return verbatim(value ? format(*value) : "–");
}

std::optional<double> idleShareOf(const VariantResult& variant)
{
    if (!variant.waitedShare) {
        return std::nullopt;
    }
    return variant.waitedShare->mean;
}

/// Lists the settings that decide the pace and that neither the names of the variants nor assumedConditions() show.
LocalizedText paceAssumptions(const ComparisonPlan& plan)
{
    std::vector<LocalizedText> settings;
    for (const char* key : {compare::kModelSizeKey, "workers.step_ms", "workers.count"}) {
        if (std::ranges::count(plan.keys, key) == 0) {
            settings.push_back({"%1 %2", {keyLabel(key), valueLabel(key, fieldValue(plan.scenario.scenario(), key))}});
        }
    }
    if (settings.empty()) {
        return verbatim("–");
    }
    return joinedTexts(GOSSIP_TEXT("%1, %2"), settings);
}

}  // namespace

Table paceTable(const ComparisonResult& result)
{
    Table table{
        .title = {},
        .columns = {{{GOSSIP_TEXT("Variant"), {}}},
                    {{kIdleTimeTitle, {}}, true},
                    {{GOSSIP_TEXT("Steps/s"), {}}, true},
                    {{kStepsBetweenTitle, {}}, true},
                    {{GOSSIP_TEXT("Traffic per hour"), {}}, true},
                    {{GOSSIP_TEXT("Bandwidth needed"), {}}, true}},
        .rows = {},
        .note = {GOSSIP_TEXT("Assumed: %1. Steps are per worker, and traffic is that of all. Workers that do not wait "
                             "for a full link exchange less often instead. The bandwidth needed just carries the "
                             "chosen exchange rate; workers that wait for each exchange are then still idle half of "
                             "the time. Nothing was trained, because accuracy does not carry over to another model."),
                 {paceAssumptions(result.plan)}}};
    for (const VariantResult& variant : result.variants) {
        const Pace& pace = variant.pace;
        table.rows.push_back(
            {{variant.name, paceCell(idleShareOf(variant), formatCompactPercent), paceCell(pace.stepsPerS, formatSteps),
              paceCell(pace.stepsPerExchange, formatSteps), paceCell(pace.bytesPerS, formatBytesPerHour),
              paceCell(pace.neededMbps, compare::formatBandwidth)}});
    }
    return table;
}

LineFigure paceFigure(const ComparisonResult& result)
{
    const auto waits = [](const VariantResult& variant) { return idleShareOf(variant) > 0.0; };
    const bool showsIdleTime = std::ranges::any_of(result.variants, waits);
    const auto heightOf = [showsIdleTime](const VariantResult& variant) -> std::optional<Estimate> {
        const std::optional<double> height = showsIdleTime ? idleShareOf(variant) : variant.pace.stepsPerExchange;
        if (!height) {
            return std::nullopt;
        }
        return Estimate{.mean = *height, .interval = {}};
    };
    LineFigure figure = figureOverSweptKey(result, heightOf);
    figure.y = {.title = {kIdleTimeTitle, {}}, .isPercent = true};
    if (!showsIdleTime) {
        figure.y = {.title = {kStepsBetweenTitle, {}}, .scale = Axis::Scale::logarithmic};
    }
    figure.title = figure.y.title;
    return figure;
}

}  // namespace gossip::report
