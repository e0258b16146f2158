// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "cli/shared_options.h"

#include <gossip/core/format.h>
#include <gossip/distributed/node_agent.h>
#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/inspection.h>
#include <gossip/metrics/threshold.h>
#include <gossip/run_store/run_files.h>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cmath>
#include <memory>
#include <optional>
#include <string>

namespace gossip::cli {
namespace {

using Json = nlohmann::ordered_json;

/// Arguments of the `cost` command.
struct CostArguments {
    std::string folder;  ///< A run folder.
    Prices prices;
    ProductionAssumptions line;  ///< Terms of the production line, in the same currency as `prices`.
    bool json = false;
};

Json orNull(const std::optional<double>& value)
{
    return value ? Json(*value) : Json();
}

/// Returns the threshold with the lowest cost of errors, or nullopt if no prices are given or there are too few samples
/// to choose one.
std::optional<ThresholdPoint> cheapestPoint(const Inspection& inspection, const ProductionAssumptions& terms)
{
    return terms.hasPrices() && hasEnoughPieces(inspection.selectionPieces())
               ? std::optional(inspection.curve[lowestCostIndex(inspection, terms)])
               : std::nullopt;
}

Json productionLineJson(const Inspection& inspection, const ThresholdPoint& point, const ProductionAssumptions& terms)
{
    const ProductionForecast line = forecastProduction(inspection.test, point.test, terms);
    return {{"threshold", point.threshold},
            {"defects", line.defects},
            {"missed", line.missed},
            {"to_look_at", line.rejected()},
            {"true_alarms", line.precision()},
            {"cost", line.cost},
            {"cost_per_year", orNull(yearlyCostAt(inspection, point, terms))}};
}

/// Returns the inspection results per 1,000 pieces, or null if no class is marked as good.
Json inspectionJson(const std::optional<Inspection>& inspection, const ProductionAssumptions& terms)
{
    if (!inspection) {
        return {};
    }
    const std::optional<ThresholdPoint> cheapest = cheapestPoint(*inspection, terms);
    Json json = productionLineJson(*inspection, inspection->point(), terms);
    json["cheapest"] = cheapest ? productionLineJson(*inspection, *cheapest, terms) : Json();
    return json;
}

std::string costJson(const RunFiles& run, const CostEstimate& estimate, const CostArguments& arguments)
{
    const Prices& prices = arguments.prices;
    return Json{{"name", run.scenario.name},
                {"clock", clockName(run.scenario.clock)},
                {"currency", prices.currency},
                {"price_machine_hour", prices.machineHour},
                {"price_gigabyte", prices.gigabyte},
                {"seconds", estimate.seconds},
                {"seconds_to_target", orNull(estimate.secondsToTarget)},
                {"machine_hours", estimate.machineHours},
                {"gigabytes", estimate.gigabytes},
                {"gigabytes_to_target", orNull(estimate.gigabytesToTarget)},
                {"machine_cost", estimate.machineCost},
                {"traffic_cost", estimate.trafficCost},
                {"cost", estimate.cost()},
                {"cost_to_target", orNull(estimate.costToTarget)},
                {"outage_seconds", estimate.outageSeconds},
                {"idle_machine_hours", estimate.idleMachineHours},
                {"idle_cost", estimate.idleCost},
                {"of_1000", inspectionJson(readInspection(arguments.folder), arguments.line)}}
               .dump(2) +
           "\n";
}

/// Formats the inspection results for a production line. Returns an empty string if no class is marked as good.
std::string inspectionText(const std::optional<Inspection>& inspection, const CostArguments& arguments)
{
    if (!inspection) {
        return {};
    }
    const ProductionAssumptions& terms = arguments.line;
    const std::string& currency = arguments.prices.currency;
    const auto money = [&](double amount) { return formatFixed(amount, currencyDecimals(currency)) + " " + currency; };
    const ProductionForecast line = forecastProduction(inspection->test, inspection->point().test, terms);
    std::string text = padded("Per 1,000 parts", 16) + formatFixed(line.defects, 1) +
                       " defective: " + formatFixed(line.missed, 1) + " missed, " + formatFixed(line.rejected(), 1) +
                       " to reinspect (" + formatPercent(line.precision()) + " of them defective)\n";
    if (terms.hasPrices()) {
        text += padded("Cost of errors", 16) + money(line.cost) + " at threshold " +
                formatThreshold(inspection->point().threshold);
        if (const auto cheapest = cheapestPoint(*inspection, terms)) {
            text += "; cheapest: " + money(forecastProduction(inspection->test, cheapest->test, terms).cost) + " at " +
                    formatThreshold(cheapest->threshold) + (inspection->validation ? "" : " (chosen on the test set)");
        }
        text += "\n";
    }
    if (const auto yearly = yearlyCostAt(*inspection, inspection->point(), terms)) {
        const std::optional<double> today = todaysYearlyCost(terms);
        text += padded("Per year", 16) + money(*yearly) + (today ? " (today: " + money(*today) + ")" : "") + "\n";
    }
    return text;
}

std::string costText(const RunFiles& run, const CostEstimate& exact, const CostArguments& arguments)
{
    const Prices& prices = arguments.prices;
    const CostEstimate estimate = roundedForDisplay(exact, prices.currency);
    const auto money = [&prices](double amount) {
        return formatFixed(amount, currencyDecimals(prices.currency)) + " " + prices.currency;
    };
    const auto priced = [&money](double price, double amount) { return price > 0.0 ? ": " + money(amount) : ""; };
    const auto machineTime = [](double hours) { return formatDuration(3600.0 * hours); };
    const auto gigabytes = [](double value) { return formatBytes(std::round(value * 1e9)); };
    const std::string clock = run.scenario.clock == Clock::simulated ? "simulated time" : "real time";
    std::string lines;
    const auto line = [&lines](const std::string& name, const std::string& value) {
        lines += padded(name, 16) + value + "\n";
    };
    line("Run", run.scenario.name + ", " + formatDuration(estimate.seconds) + " of " + clock);
    if (TargetAccuracyMonitor(run.scenario).target() > 0.0) {
        const std::string reached = estimate.secondsToTarget
                                        ? "reached after " + formatDuration(*estimate.secondsToTarget) + ", " +
                                              gigabytes(estimate.gigabytesToTarget.value_or(0.0))
                                        : "not reached";
        line("Target", reached + "; " + targetSplitNote(hasValidationScores(run.records)).str());
    }
    line("Compute time", machineTime(estimate.machineHours) + priced(prices.machineHour, estimate.machineCost));
    line("Data sent", gigabytes(estimate.gigabytes) + priced(prices.gigabyte, estimate.trafficCost));
    if (prices.machineHour > 0.0 || prices.gigabyte > 0.0) {
        line("Cost", money(estimate.cost()) +
                         (estimate.costToTarget ? "; to the target " + money(*estimate.costToTarget) : ""));
    } else {
        line("Cost", "unknown; set --machine-hour and --gigabyte");
    }
    line("Outages", estimate.outageSeconds > 0.0
                        ? formatDuration(estimate.outageSeconds) + "; workers were idle for " +
                              machineTime(estimate.idleMachineHours) + priced(prices.machineHour, estimate.idleCost)
                        : "none");
    return lines + inspectionText(readInspection(arguments.folder), arguments);
}

/// Prints what a run would cost at the given prices. Returns the exit code.
int costCommand(const CostArguments& arguments)
{
    const Result<RunFiles> run = readRunFolder(arguments.folder);
    if (!run) {
        return printDiagnostic(run.error().str(), kExitBadInput);
    }
    if (const Result<void> whole = requireWholeRunFolder(run->scenario, arguments.folder); !whole) {
        return printDiagnostic(whole.error().str(), kExitBadInput);
    }
    if (const auto late =
            lateRecordingNote(run->scenario, run->records.empty() ? 0.0 : run->records.front().metrics.timeS)) {
        printDiagnostic(late->str(), kExitDone);
    }
    CostEstimator meter(run->scenario);
    for (const Event& event : run->events) {
        meter.add(event);
    }
    for (const Record& record : run->records) {
        meter.add(record);
    }
    const CostEstimate estimate = meter.result(arguments.prices, run->summary ? &*run->summary : nullptr);
    return printOutput(arguments.json ? costJson(*run, estimate, arguments) : costText(*run, estimate, arguments));
}

}  // namespace

void addCostCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<CostArguments>();
    CLI::App* cost =
        app.add_subcommand("cost", "Estimate the cost of a run: compute, traffic, outages and inspection errors");
    cost->add_option("RUN_FOLDER", arguments->folder, "A run folder")->required();
    addPriceOptions(*cost, arguments->prices, arguments->line);
    cost->add_flag("--json", arguments->json, "Print JSON");
    cost->footer("For a run on the simulated clock, all times are simulated.\n"
                 "\n"
                 "Examples:\n"
                 "  gossiplab-cli cost results/p002 --machine-hour 50 --gigabyte 10\n"
                 "  gossiplab-cli cost results/p002 --missed-defect 5000 --false-alarm 20\n"
                 "  gossiplab-cli cost results/p002 --prices prices.json");
    cost->callback([arguments, &exitCode] { exitCode = costCommand(*arguments); });
}

}  // namespace gossip::cli
