// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sweep_report.h"

#include "cli/report.h"
#include "cli/text.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>

namespace gossip::cli {
namespace {

constexpr std::size_t kMostLines = 100;  // the files have all

/// "1 of 3 runs" where others have no such figure.
std::string seedsCell(const std::optional<Spread>& spread, int runs, const Show& show, int width)
{
    return spread && spread->count < runs
               ? padded(std::to_string(spread->count) + " of " + std::to_string(runs) + " runs", width, true)
               : spreadCell(spread, show, width);
}

std::string settingName(const SweepPlan& plan, const SweepRun& run)
{
    const std::string values = sweepSettingText(plan, run);
    return run.protocol + (values.empty() ? "" : ": " + values);
}

int widthOf(const std::vector<std::string>& names)
{
    std::size_t longest = 0;
    for (const std::string& name : names) {
        longest = std::max(longest, name.size());
    }
    return int(std::min<std::size_t>(longest, 100)) + 2;
}

std::string size(double value)
{
    return bytes(std::uint64_t(value));
}

/// Three digits, however small it is.
std::string distance(double value)
{
    std::array<char, 32> text{};
    const auto end = std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::general, 3).ptr;
    return {text.data(), end};
}

struct Column {
    std::string heading;
    std::optional<Spread> SweepSetting::*figure;
    Show show;
    int width;
};

std::vector<Column> columnsFor(const Scenario& scenario)
{
    std::vector<Column> columns;
    if (scenario.workload == Workload::training) {
        columns = {{percent(scenario.goalInForce()) + " after [s]", &SweepSetting::timeToTargetS, seconds, 18},
                   {"traffic until then", &SweepSetting::bytesToTarget, size, 21},
                   {"accuracy %", &SweepSetting::accuracy, points, 14}};
    }
    columns.push_back({"traffic", &SweepSetting::bytesSent, size, 21});
    columns.push_back({"divergence", &SweepSetting::consensusDistance, distance, 20});
    columns.push_back({"waiting %", &SweepSetting::waitedShare, points, 13});
    return columns;
}

std::string table(const SweepOutcome& outcome)
{
    const std::vector<SweepSetting> settings = sweepSettings(outcome.plan, outcome.rows);
    const std::vector<Column> columns = columnsFor(outcome.plan.first);
    std::vector<std::string> names;
    for (const SweepSetting& setting : settings) {
        names.push_back(settingName(outcome.plan, outcome.plan.runs[setting.run]));
    }
    const int width = widthOf(names);
    std::string text = padded("", width) + padded("runs", 5, true);
    for (const Column& column : columns) {
        text += padded(column.heading, column.width, true);
    }
    text += "\n";
    for (std::size_t i = 0; i < std::min(settings.size(), kMostLines); ++i) {
        text += padded(names[i], width) + padded(std::to_string(settings[i].runs), 5, true);
        for (const Column& column : columns) {
            text += seedsCell(settings[i].*column.figure, settings[i].runs, column.show, column.width);
        }
        text += "\n";
    }
    if (settings.size() > kMostLines) {
        text += "… and " + std::to_string(settings.size() - kMostLines) + " more settings in sweep.csv\n";
    }
    const bool hasSpread =
        std::any_of(settings.begin(), settings.end(), [](const auto& each) { return each.runs > 1; });
    return text + (hasSpread ? "Mean over the seeds ± the seed furthest from it.\n" : "");
}

std::string timeText(const SweepEstimate::Cost& cost)
{
    if (!cost.seconds) {
        return "until the target";
    }
    return *cost.seconds < 9.95 ? decimal(*cost.seconds, 1) + " s" : duration(*cost.seconds);
}

}  // namespace

std::string sweepText(const SweepOutcome& outcome, const std::string& folder)
{
    const Scenario& first = outcome.plan.first;
    std::string text = titleText(first) + (first.clock == Clock::simulated ? ", simulated clock: times are virtual\n\n"
                                                                           : ", live clock\n\n");
    if (!outcome.rows.empty()) {
        text += table(outcome) + "\n";
    }
    for (const Message& sentence : sweepFindings(outcome.plan, outcome.rows)) {
        text += sentence.str() + "\n";
    }
    if (!outcome.isComplete) {
        text += std::to_string(outcome.rows.size()) + " of " + std::to_string(outcome.plan.allRuns) +
                " runs have ended; gossiplab-cli sweep " + folder + " --resume does the others.\n";
    }
    return text + "Written to " + folder + "\n";
}

std::string estimateText(const SweepPlan& plan, const std::vector<std::size_t>& runs, const SweepEstimate& estimate)
{
    std::vector<std::string> names;
    for (const std::size_t run : runs) {
        names.push_back(plan.runs[run].name + "  " + sweepSettingText(plan, plan.runs[run]));
    }
    const int width = widthOf(names);
    std::string text;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        text += padded(names[i], width) + padded(timeText(estimate.runs[i]), 18, true) +
                padded(size(estimate.runs[i].bytes), 12, true) + "\n";
    }
    const std::size_t later = plan.allRuns - plan.runs.size();
    text += later > 0 ? "and " + std::to_string(later) + " runs of the best settings for longer\n" : "";
    return text + std::to_string(runs.size() + later) + " runs, about " + duration(estimate.seconds) + " and " +
           size(estimate.bytes) + ". This is an estimate: " + std::to_string(estimate.tried) + " of " +
           std::to_string(estimate.settings) +
           " settings were tried for a moment, on this machine as it is now. Runs that reach a target accuracy end "
           "sooner.\n";
}

std::string estimateJson(const SweepPlan& plan, const std::vector<std::size_t>& runs, const SweepEstimate& estimate)
{
    nlohmann::ordered_json document{{"runs", nlohmann::ordered_json::array()}};
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const SweepEstimate::Cost& cost = estimate.runs[i];
        document["runs"].push_back({{"run", plan.runs[runs[i]].name},
                                    {"setting", sweepSettingText(plan, plan.runs[runs[i]])},
                                    {"seconds", cost.seconds ? nlohmann::ordered_json(*cost.seconds) : nullptr},
                                    {"bytes", cost.bytes}});
    }
    document["all_runs"] = runs.size() + plan.allRuns - plan.runs.size();
    document["seconds"] = estimate.seconds;
    document["bytes"] = estimate.bytes;
    document["settings"] = estimate.settings;
    document["settings_tried"] = estimate.tried;
    return document.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip::cli
