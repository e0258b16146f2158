// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sweep_report.h"

#include "cli/common/terminal_format.h"
#include "cli/report.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdint>

namespace gossip::cli {
namespace {

constexpr std::size_t kMaxTableRows = 100;  // The files contain all rows.

/// Formats a metric over the seeds, or a text such as "1 of 3 runs" if some runs do not have the metric.
std::string seedsCell(const std::optional<SeedStats>& spread, int runs, const MetricFormatter& show, int width)
{
    return spread && spread->count < runs
               ? padded(std::to_string(spread->count) + " of " + std::to_string(runs) + " runs", width, true)
               : seedStatsCell(spread, show, width);
}

std::string settingName(const ExperimentPlan& plan, const Trial& run)
{
    const std::string values = sweepSettingText(plan, run);
    return run.protocol + (values.empty() ? "" : ": " + values);
}

int nameColumnWidth(const std::vector<std::string>& names)
{
    std::size_t longest = 0;
    for (const std::string& name : names) {
        longest = std::max(longest, name.size());
    }
    return int(std::min<std::size_t>(longest, 100)) + 2;
}

struct SweepTableColumn {
    std::string heading;
    std::optional<SeedStats> ArmResult::*metric;
    MetricFormatter formatter;
    int width;
};

std::vector<SweepTableColumn> sweepTableColumns(const Scenario& scenario)
{
    std::vector<SweepTableColumn> columns;
    if (scenario.workload == Workload::training) {
        if (const double target = scenario.effectiveTargetAccuracy(); target > 0.0) {
            columns = {{formatPercent(target) + " after [s]", &ArmResult::timeToTargetS, formatSeconds, 18},
                       {"traffic until then", &ArmResult::bytesToTarget, formatBytes, 21}};
        }
        columns.push_back({std::string(metricName(scenario.evaluation.metric)) + " %", &ArmResult::accuracy,
                           formatPercentagePoints, 21});
    }
    columns.push_back({"traffic", &ArmResult::bytesSent, formatBytes, 21});
    columns.push_back({"divergence", &ArmResult::consensusDistance, formatDistance, 20});
    columns.push_back({"waiting %", &ArmResult::waitedShare, formatPercentagePoints, 13});
    return columns;
}

std::string sweepTable(const ExperimentOutcome& outcome)
{
    const std::vector<ArmResult> settings = sweepSettings(outcome.plan, outcome.rows);
    const std::vector<SweepTableColumn> columns = sweepTableColumns(outcome.plan.firstScenario);
    std::vector<std::string> names;
    for (const ArmResult& setting : settings) {
        names.push_back(settingName(outcome.plan, outcome.plan.runs[setting.run]));
    }
    const int width = nameColumnWidth(names);
    std::string text = padded("", width) + padded("runs", 5, true);
    for (const SweepTableColumn& column : columns) {
        text += padded(column.heading, column.width, true);
    }
    text += "\n";
    for (std::size_t i = 0; i < std::min(settings.size(), kMaxTableRows); ++i) {
        text += padded(names[i], width) + padded(std::to_string(settings[i].runs), 5, true);
        for (const SweepTableColumn& column : columns) {
            text += seedsCell(settings[i].*column.metric, settings[i].runs, column.formatter, column.width);
        }
        text += "\n";
    }
    if (settings.size() > kMaxTableRows) {
        text += "… and " + std::to_string(settings.size() - kMaxTableRows) + " more settings in sweep.csv\n";
    }
    const bool hasSpread =
        std::any_of(settings.begin(), settings.end(), [](const auto& each) { return each.runs >= kMinSeedsForClaim; });
    return text + (hasSpread ? "Mean over the seeds ± its 95 % confidence interval (CI).\n" : "");
}

std::string timeText(const SweepEstimate::Cost& cost)
{
    if (!cost.seconds) {
        return "until the target";
    }
    return *cost.seconds < 9.95 ? formatFixed(*cost.seconds, 1) + " s" : formatDuration(*cost.seconds);
}

}  // namespace

std::string sweepText(const ExperimentOutcome& outcome, const std::string& folder)
{
    const Scenario& first = outcome.plan.firstScenario;
    std::string text = titleText(first) + (first.clock == Clock::simulated ? ", simulated clock: times are virtual\n\n"
                                                                           : ", live clock\n\n");
    if (!outcome.rows.empty()) {
        text += sweepTable(outcome) + "\n";
    }
    for (const LocalizedText& sentence : sweepFindings(outcome.plan, outcome.rows).all()) {
        text += sentence.str() + "\n";
    }
    if (!outcome.isComplete) {
        text += std::to_string(outcome.rows.size()) + " of " + std::to_string(outcome.plan.totalRuns) +
                " runs have ended; gossiplab-cli sweep " + folder + " --resume does the others.\n";
    }
    return text + "Written to " + folder + "\n";
}

std::string estimateText(const ExperimentPlan& plan, const std::vector<std::size_t>& runs,
                         const SweepEstimate& estimate)
{
    std::vector<std::string> names;
    for (const std::size_t run : runs) {
        names.push_back(plan.runs[run].name + "  " + sweepSettingText(plan, plan.runs[run]));
    }
    const int width = nameColumnWidth(names);
    std::string text;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        text += padded(names[i], width) + padded(timeText(estimate.runs[i]), 18, true) +
                padded(formatBytes(estimate.runs[i].bytes), 12, true) + "\n";
    }
    const std::size_t later = plan.totalRuns - plan.runs.size();
    text += later > 0 ? "and " + std::to_string(later) + " runs of the best settings for longer\n" : "";
    return text + std::to_string(runs.size() + later) + " runs, about " + formatDuration(estimate.seconds) + " and " +
           formatBytes(estimate.bytes) + ". This is an estimate: " + std::to_string(estimate.tried) + " of " +
           std::to_string(estimate.settings) + " settings were tried for a moment, on this machine as it is now." +
           (plan.firstScenario.effectiveTargetAccuracy() > 0.0 ? " Runs that reach a target accuracy end sooner.\n"
                                                               : "\n");
}

std::string estimateJson(const ExperimentPlan& plan, const std::vector<std::size_t>& runs,
                         const SweepEstimate& estimate)
{
    nlohmann::ordered_json document{{"runs", nlohmann::ordered_json::array()}};
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const SweepEstimate::Cost& cost = estimate.runs[i];
        document["runs"].push_back({{"run", plan.runs[runs[i]].name},
                                    {"setting", sweepSettingText(plan, plan.runs[runs[i]])},
                                    {"seconds", cost.seconds ? nlohmann::ordered_json(*cost.seconds) : nullptr},
                                    {"bytes", cost.bytes}});
    }
    document["all_runs"] = runs.size() + plan.totalRuns - plan.runs.size();
    document["seconds"] = estimate.seconds;
    document["bytes"] = estimate.bytes;
    document["settings"] = estimate.settings;
    document["settings_tried"] = estimate.tried;
    return document.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip::cli
