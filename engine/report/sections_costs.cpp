// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/metrics/threshold.h>
#include <gossip/report/dash_pattern.h>

#include <cmath>
#include <utility>

namespace gossip::report {

namespace {

CostEstimate estimateRunCosts(const RunReportData& run, const Prices& prices)
{
    CostEstimator meter(run.scenario());
    for (const Event& event : run.files.events) {
        meter.add(event);
    }
    for (const Record& record : run.files.records) {
        meter.add(record);
    }
    return roundedForDisplay(meter.result(prices, run.files.summary ? &*run.files.summary : nullptr), prices.currency);
}

LocalizedText formatMachineTime(double hours)
{
    const double seconds = 3600.0 * hours;
    if (seconds == 0.0) {
        return {GOSSIP_TEXT("%1 s"), {"0"}};
    }
    return seconds < 60.0 ? LocalizedText{GOSSIP_TEXT("%1 s"), {formatSeconds(seconds)}}
           : hours < 1.0  ? LocalizedText{GOSSIP_TEXT("%1 min"), {formatFixed(60.0 * hours, 1)}}
                          : LocalizedText{GOSSIP_TEXT("%1 h"), {formatFixed(hours, 1)}};
}

std::string formatCostAmount(double amount, const Prices& prices)
{
    const int decimals = currencyDecimals(prices.currency);
    return decimals == 0 && amount >= 0.0 && amount < 1e15 ? formatCount(std::uint64_t(std::round(amount)))
                                                           : formatFixed(amount, decimals);
}

LocalizedText costCell(double amount, const Prices& prices)
{
    return {GOSSIP_TEXT("%1 %2"), {formatCostAmount(amount, prices), currencyName(prices.currency)}};
}

Table costTable(const std::vector<RunReportData>& runs, const Prices& prices, bool isPriced)
{
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Protocol"), {}}},
                            {{GOSSIP_TEXT("Compute time"), {}}, true},
                            {{GOSSIP_TEXT("Data sent"), {}}, true},
                            {{GOSSIP_TEXT("Downtime"), {}}, true}},
                .rows = {}};
    const bool hasTarget = runs.front().scenario().effectiveTargetAccuracy() > 0.0;
    if (isPriced) {
        table.columns.push_back({{GOSSIP_TEXT("Cost"), {}}, true});
    }
    if (isPriced && hasTarget) {
        table.columns.push_back({{GOSSIP_TEXT("to target"), {}}, true});
    }
    for (const RunReportData& run : runs) {
        const CostEstimate estimate = estimateRunCosts(run, prices);
        const std::string& protocol = run.scenario().protocol.id;
        Table::Row row{{nameMessage(protocolLabel(protocol)), formatMachineTime(estimate.machineHours),
                        verbatim(formatBytes(1e9 * estimate.gigabytes)), formatMachineTime(estimate.idleMachineHours)},
                       runs.size() > 1 ? std::optional(colorRoleOf(protocol)) : std::nullopt,
                       dashPatternOf(protocol)};
        if (isPriced) {
            row.cells.push_back(costCell(estimate.cost(), prices));
        }
        if (isPriced && hasTarget) {
            row.cells.push_back(estimate.costToTarget ? costCell(*estimate.costToTarget, prices)
                                                      : LocalizedText{GOSSIP_TEXT("not reached"), {}});
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

}  // namespace

Section costsSection(const std::vector<RunReportData>& runs, const Options& options)
{
    Section section{{GOSSIP_TEXT("Estimated cost"), {}}, {}};
    if (runs.empty()) {
        return section;
    }
    const Prices& prices = options.prices;
    const bool isPriced = prices.machineHour > 0.0 || prices.gigabyte > 0.0;
    section.blocks.emplace_back(costTable(runs, prices, isPriced));
    Paragraph assumptions{Paragraph::Kind::note, {}};
    if (isPriced) {
        assumptions.sentences.push_back(
            {GOSSIP_TEXT("Assumed prices: %1 %3 per worker-hour and %2 %3 per gigabyte sent."),
             {formatCostAmount(prices.machineHour, prices), formatCostAmount(prices.gigabyte, prices),
              currencyName(prices.currency)}});
    } else {
        assumptions.sentences.push_back(
            {GOSSIP_TEXT("No prices were given for compute time or traffic, so no cost is shown."), {}});
    }
    assumptions.sentences.push_back(
        {GOSSIP_TEXT("Compute time includes every worker that was up, whether it was computing or waiting."), {}});
    if (runs.size() > 1) {
        assumptions.sentences.push_back(seedNote(runs));
    }
    if (runs.front().scenario().clock == Clock::simulated) {
        assumptions.sentences.push_back({GOSSIP_TEXT("It is simulated time and would be longer on slower PCs."), {}});
    }
    section.blocks.emplace_back(std::move(assumptions));
    if (runs.size() == 1 && runs.front().inspection && options.line.hasPrices()) {
        const Inspection& inspection = *runs.front().inspection;
        const ProductionForecast line = forecastProduction(inspection.test, inspection.point().test, options.line);
        section.blocks.emplace_back(Paragraph{
            Paragraph::Kind::plain,
            {{GOSSIP_TEXT("Errors cost %1 %4 per 1,000 parts, at %2 %4 per missed defect and %3 %4 per false alarm."),
              {formatCostAmount(line.cost, prices), formatCostAmount(options.line.missPrice, prices),
               formatCostAmount(options.line.falseAlarmPrice, prices), currencyName(prices.currency)}}}});
        if (const auto yearly = yearlyCostAt(inspection, inspection.point(), options.line)) {
            section.blocks.emplace_back(
                Paragraph{Paragraph::Kind::plain,
                          {{GOSSIP_TEXT("At %1 parts per month, that is %2 %3 per year."),
                            {formatCount(std::uint64_t(options.line.partsPerMonth)), formatCostAmount(*yearly, prices),
                             currencyName(prices.currency)}}}});
        }
    }
    return section;
}

}  // namespace gossip::report
