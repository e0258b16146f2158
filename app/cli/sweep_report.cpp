// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sweep_report.h"

#include "cli/common/terminal_format.h"
#include "cli/report.h"

#include <gossip/core/format.h>
#include <gossip/experiment/sweep_result.h>
#include <gossip/metrics/primary_metric.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdint>

namespace gossip::cli {
namespace {

constexpr std::size_t kMaxTableRows = 100;  // The files contain all rows.

/// Formats a metric over the seeds, or a text such as "1 of 3 runs" if some runs do not have the metric.
std::string seedsCell(const std::optional<SeedStats>& spread, int runs, const MetricFormatter& show)
{
    return spread && spread->count < runs ? std::to_string(spread->count) + " of " + std::to_string(runs) + " runs"
                                          : seedStatsCell(spread, show);
}

std::string settingName(const ExperimentPlan& plan, const Trial& run)
{
    const std::string values = sweepSettingText(plan, run);
    return run.protocol + (values.empty() ? "" : ": " + values);
}

struct SweepTableColumn {
    std::string heading;
    std::optional<SeedStats> ArmResult::*metric;
    MetricFormatter formatter;  ///< Empty for amounts of data, whose unit depends on the cell.
};

std::vector<SweepTableColumn> sweepTableColumns(const Scenario& scenario)
{
    std::vector<SweepTableColumn> columns;
    if (scenario.workload == Workload::training) {
        if (const double target = scenario.effectiveTargetAccuracy(); target > 0.0) {
            columns = {{"time to " + formatPercent(target) + " [s]", &ArmResult::timeToTargetS, formatSeconds},
                       {"traffic to target", &ArmResult::bytesToTarget, nullptr}};
        }
        columns.push_back(
            {std::string(metricName(scenario.evaluation.metric)) + " %", &ArmResult::accuracy, formatPercentagePoints});
    }
    columns.push_back({"traffic", &ArmResult::bytesSent, nullptr});
    columns.push_back({"consensus distance", &ArmResult::consensusDistance, formatDistance});
    columns.push_back({"waiting %", &ArmResult::waitedShare, formatPercentagePoints});
    return columns;
}

std::string sweepTable(const ExperimentOutcome& outcome)
{
    const std::vector<ArmResult> settings = sweepSettings(outcome.plan, outcome.rows);
    const std::vector<SweepTableColumn> columns = sweepTableColumns(outcome.plan.firstScenario);
    std::vector<TableRow> rows{TableRow{"setting", "runs"}};
    for (const SweepTableColumn& column : columns) {
        rows.front().push_back(column.heading);
    }
    for (std::size_t i = 0; i < std::min(settings.size(), kMaxTableRows); ++i) {
        const ArmResult& setting = settings[i];
        TableRow& row = rows.emplace_back(
            TableRow{settingName(outcome.plan, outcome.plan.runs[setting.run]), std::to_string(setting.runs)});
        for (const SweepTableColumn& column : columns) {
            const std::optional<SeedStats>& stats = setting.*column.metric;
            row.push_back(seedsCell(stats, setting.runs, column.formatter ? column.formatter : bytesFormatter(stats)));
        }
    }
    std::string text = tableText(rows);
    if (settings.size() > kMaxTableRows) {
        text += "… and " + std::to_string(settings.size() - kMaxTableRows) + " more settings in sweep.csv\n";
    }
    const bool hasSpread =
        std::any_of(settings.begin(), settings.end(), [](const auto& each) { return each.runs >= kMinSeedsForClaim; });
    return text + (hasSpread ? "Mean over seeds ± 95 % confidence interval.\n" : "");
}

}  // namespace

std::string sweepText(const ExperimentOutcome& outcome, const std::string& folder)
{
    const Scenario& first = outcome.plan.firstScenario;
    std::string text =
        titleText(first) + (first.clock == Clock::simulated ? ", simulated time\n\n" : ", live clock\n\n");
    if (!outcome.rows.empty()) {
        text += sweepTable(outcome) + "\n";
    }
    for (const LocalizedText& sentence : sweepFindings(outcome.plan, outcome.rows).all()) {
        text += paragraphText(sentence.str());
    }
    if (!outcome.isComplete) {
        text += std::to_string(outcome.rows.size()) + " of " + std::to_string(outcome.plan.totalRuns) +
                " runs have finished. To continue: gossiplab-cli sweep " + folder + " --resume\n";
    }
    return text + "Results in " + folder + "\n";
}

std::string plannedRunsText(const ExperimentPlan& plan, const std::vector<std::size_t>& runs)
{
    std::string text;
    for (const std::size_t run : runs) {
        const std::string setting = sweepSettingText(plan, plan.runs[run]);
        text += plan.runs[run].name + (setting.empty() ? "" : "  " + setting) + "\n";
    }
    const std::size_t later = plan.totalRuns - plan.runs.size();
    if (later > 0) {
        text += "and " + std::to_string(later) + " more runs with the best settings\n";
    }
    return text + "Runs in total: " + std::to_string(runs.size() + later) + "\n";
}

std::string plannedRunsJson(const ExperimentPlan& plan, const std::vector<std::size_t>& runs)
{
    nlohmann::ordered_json document{{"runs", nlohmann::ordered_json::array()}};
    for (const std::size_t run : runs) {
        document["runs"].push_back({{"run", plan.runs[run].name}, {"setting", sweepSettingText(plan, plan.runs[run])}});
    }
    document["all_runs"] = runs.size() + plan.totalRuns - plan.runs.size();
    return document.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip::cli
