// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/text.h"

#include <gossip/findings.h>
#include <gossip/inspection.h>
#include <gossip/run_files.h>
#include <gossip/station.h>

#include <nlohmann/json.hpp>

#include <cmath>
#include <optional>

namespace gossip::cli {
namespace {

using Json = nlohmann::ordered_json;

Json orNull(const std::optional<double>& value)
{
    return value ? Json(*value) : Json();
}

/// Where the mistakes are cheapest; nothing without prices, or where too few pieces were tried to choose by.
std::optional<ThresholdPoint> cheapestPoint(const Inspection& inspection, const LineTerms& terms)
{
    return terms.hasPrices() && isEnough(inspection.chosenBy())
               ? std::optional(inspection.curve[cheapestPlace(inspection, terms)])
               : std::nullopt;
}

Json lineJson(const Inspection& inspection, const ThresholdPoint& point, const LineTerms& terms)
{
    const LineView line = onTheLine(inspection.test, point.test, terms);
    return {{"threshold", point.threshold},  {"defects", line.defects},          {"missed", line.missed},
            {"to_look_at", line.toLookAt()}, {"true_alarms", line.trueAlarms()}, {"cost", line.cost}};
}

/// Among 1,000 pieces; null where no class is known to be good.
Json inspectionJson(const std::optional<Inspection>& inspection, const LineTerms& terms)
{
    if (!inspection) {
        return {};
    }
    const std::optional<ThresholdPoint> cheapest = cheapestPoint(*inspection, terms);
    Json json = lineJson(*inspection, inspection->point(), terms);
    json["cheapest"] = cheapest ? lineJson(*inspection, *cheapest, terms) : Json();
    return json;
}

std::string json(const RunFiles& run, const Business& business, const CostArguments& arguments)
{
    const Prices& prices = arguments.prices;
    return Json{{"name", run.scenario.name},
                {"clock", clockName(run.scenario.clock)},
                {"currency", prices.currency},
                {"price_machine_hour", prices.machineHour},
                {"price_gigabyte", prices.gigabyte},
                {"seconds", business.seconds},
                {"seconds_to_target", orNull(business.secondsToTarget)},
                {"machine_hours", business.machineHours},
                {"gigabytes", business.gigabytes},
                {"gigabytes_to_target", orNull(business.gigabytesToTarget)},
                {"machine_cost", business.machineCost},
                {"traffic_cost", business.trafficCost},
                {"cost", business.cost()},
                {"cost_to_target", orNull(business.costToTarget)},
                {"outage_seconds", business.outageSeconds},
                {"idle_machine_hours", business.idleMachineHours},
                {"idle_cost", business.idleCost},
                {"of_1000", inspectionJson(readInspection(arguments.folder), arguments.line)}}
               .dump(2) +
           "\n";
}

/// What a line would see; nothing where no class is known to be good.
std::string inspectionText(const std::optional<Inspection>& inspection, const CostArguments& arguments)
{
    if (!inspection) {
        return {};
    }
    const LineTerms& terms = arguments.line;
    const std::string& currency = arguments.prices.currency;
    const auto money = [&](double amount) { return decimal(amount, decimalsOf(currency)) + " " + currency; };
    const LineView line = onTheLine(inspection->test, inspection->point().test, terms);
    std::string text = padded("Of 1,000 pieces", 16) + decimal(line.defects, 1) +
                       " defective: " + decimal(line.missed, 1) + " missed, " + decimal(line.toLookAt(), 1) +
                       " to look at again (" + percent(line.trueAlarms()) + " of them defective)\n";
    if (terms.hasPrices()) {
        text +=
            padded("Mistakes", 16) + money(line.cost) + " at threshold " + decimal(inspection->point().threshold, 2);
        if (const auto cheapest = cheapestPoint(*inspection, terms)) {
            text += "; cheapest: " + money(onTheLine(inspection->test, cheapest->test, terms).cost) + " at " +
                    decimal(cheapest->threshold, 2);
        }
        text += "\n";
    }
    return text;
}

std::string text(const RunFiles& run, const Business& exact, const CostArguments& arguments)
{
    const Prices& prices = arguments.prices;
    const Business business = rounded(exact, prices.currency);
    const auto money = [&prices](double amount) {
        return decimal(amount, decimalsOf(prices.currency)) + " " + prices.currency;
    };
    const auto priced = [&money](double price, double amount) { return price > 0.0 ? ": " + money(amount) : ""; };
    const auto machineTime = [](double hours) { return duration(3600.0 * hours); };
    const auto gigabytes = [](double value) { return bytes(std::uint64_t(std::llround(value * 1e9))); };
    const std::string clock = run.scenario.clock == Clock::simulated ? "virtual time" : "real time";
    std::string lines;
    const auto line = [&lines](const std::string& name, const std::string& value) {
        lines += padded(name, 16) + value + "\n";
    };
    line("Run", run.scenario.name + ", " + duration(business.seconds) + " of " + clock);
    if (GoalWatch(run.scenario).goal() > 0.0) {
        line("Goal", business.secondsToTarget ? "reached after " + duration(*business.secondsToTarget) + ", " +
                                                    gigabytes(business.gigabytesToTarget.value_or(0.0))
                                              : "not reached");
    }
    line("Machine time", machineTime(business.machineHours) + priced(prices.machineHour, business.machineCost));
    line("Data sent", gigabytes(business.gigabytes) + priced(prices.gigabyte, business.trafficCost));
    if (prices.machineHour > 0.0 || prices.gigabyte > 0.0) {
        line("Cost", money(business.cost()) +
                         (business.costToTarget ? "; until the goal " + money(*business.costToTarget) : ""));
    } else {
        line("Cost", "not known without prices: --machine-hour, --gigabyte");
    }
    line("Outages", business.outageSeconds > 0.0
                        ? duration(business.outageSeconds) + "; machines stood still for " +
                              machineTime(business.idleMachineHours) + priced(prices.machineHour, business.idleCost)
                        : "none");
    return lines + inspectionText(readInspection(arguments.folder), arguments);
}

}  // namespace

int costCommand(const CostArguments& arguments)
{
    const Result<RunFiles> run = readRunFolder(arguments.folder);
    if (!run) {
        return complain(run.error().str(), kExitBadInput);
    }
    if (const Result<void> whole = needWholeRun(run->scenario, arguments.folder); !whole) {
        return complain(whole.error().str(), kExitBadInput);
    }
    if (const auto late = lateNote(run->scenario, run->records.empty() ? 0.0 : run->records.front().metrics.timeS)) {
        complain(late->str(), kExitDone);
    }
    BusinessMeter meter(run->scenario);
    for (const Event& event : run->events) {
        meter.add(event);
    }
    for (const Record& record : run->records) {
        meter.add(record);
    }
    const Business business = meter.result(arguments.prices, run->summary ? &*run->summary : nullptr);
    return print(arguments.json ? json(*run, business, arguments) : text(*run, business, arguments));
}

}  // namespace gossip::cli
