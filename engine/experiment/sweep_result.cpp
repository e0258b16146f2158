// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/sweep_result.h>

#include "experiment/halving.h"
#include "experiment/race_metrics.h"
#include "experiment/sweep_columns.h"
#include "experiment/sweep_runs.h"
#include "metrics/run_state_names.h"
#include "run_store/csv_builder.h"
#include "run_store/summary_json.h"
#include "scenario/scenario_document.h"
#include "spec/enum_names.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <iterator>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

namespace gossip {

namespace {

using scenario::Json;

void appendMetricFields(io::CsvBuilder& csv, const TrialResult& row)
{
    for (const sweep::MetricColumn& column : sweep::kMetricColumns) {
        const std::optional<double>& value = row.*column.metric;
        const bool isCount = value && *value == std::trunc(*value) && std::abs(*value) <= scenario::kMaxSafeInteger;
        isCount ? csv.field(std::int64_t(*value)) : csv.field(value);  // Writes 1000000 instead of 1e+06.
    }
}

/// Returns the final accuracy, or nullopt for a failed (diverged) run.
std::optional<double> finalAccuracy(const ExperimentPlan& plan, const TrialResult& row)
{
    const bool isBalanced = plan.firstScenario.evaluation.metric == Metric::balancedAccuracy;
    return row.outcome == RunState::failed ? std::nullopt : isBalanced ? row.balancedAccuracy : row.testAccuracy;
}

ArmResult aggregateSetting(const ExperimentPlan& plan, const std::vector<const TrialResult*>& rows)
{
    const auto statsOf = [&rows](const auto& metric) {
        std::vector<double> values;
        for (const TrialResult* row : rows) {
            if (const std::optional<double> value = metric(*row)) {
                values.push_back(*value);
            }
        }
        return race::computeSeedStats(std::move(values));
    };
    ArmResult setting;
    setting.run = rows.front()->run;
    setting.runs = int(rows.size());
    for (const sweep::MetricColumn& column : sweep::kMetricColumns) {
        if (column.cost != nullptr) {
            setting.*column.cost = statsOf([&](const TrialResult& row) { return row.*column.metric; });
        }
    }
    setting.accuracy = statsOf([&](const TrialResult& row) { return finalAccuracy(plan, row); });
    setting.reached = setting.timeToTargetS ? setting.timeToTargetS->count : 0;
    return setting;
}

/// Returns true if a setting is within the goal's limits. In a shortened round of halving, the limit on bytes sent is
/// scaled down accordingly.
bool isWithinLimits(const ExperimentPlan& plan, const ArmResult& setting)
{
    const double share = plan.kind == SweepKind::halving ? sweep::roundFraction(plan.runs[setting.run].round) : 1.0;
    return std::all_of(sweep::kMetricColumns.begin(), sweep::kMetricColumns.end(),
                       [&](const sweep::MetricColumn& column) {
                           const auto limit = plan.goal.atMost.find(column.name);
                           if (column.cost == nullptr || limit == plan.goal.atMost.end()) {
                               return true;
                           }
                           const std::optional<SeedStats>& cost = setting.*column.cost;
                           const double most = limit->second * (column.cost == &ArmResult::bytesSent ? share : 1.0);
                           return cost && cost->count == setting.runs && cost->maximum <= most;
                       });
}

}  // namespace

std::optional<TrialResult> parseSweepRow(const std::string& summaryJson)
{
    const std::optional<io::SummaryFile> file = io::parseSummary(summaryJson);
    if (!file || file->summary.outcome == RunState::stopped || file->summary.stoppedBy == "error") {
        return std::nullopt;
    }
    const Summary& summary = file->summary;
    const MetricsRow& last = summary.final.metrics;
    TrialResult row;
    row.outcome = summary.outcome;
    row.score = summary.score;
    row.validationScore = summary.validationScore;
    row.timeToTargetS = summary.timeToTargetS;
    row.bytesToTarget = summary.bytesToTarget ? std::optional(double(*summary.bytesToTarget)) : std::nullopt;
    row.testAccuracy = last.testAccuracy;
    row.workerAccuracyMean = last.workerAccuracyMean;
    row.balancedAccuracy = last.balancedAccuracy;
    row.bytesSent = double(last.bytesSent);
    row.consensusDistance = last.consensusDistance;
    row.waitedShare =
        file->meanWaitedS && last.timeS > 0.0 ? std::optional(*file->meanWaitedS / last.timeS) : std::nullopt;
    row.wallS = summary.wallSeconds;
    return row;
}

std::string sweepCsv(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    io::CsvBuilder csv;
    csv.field("run").field("protocol").field("seed");
    for (const std::string& key : plan.keys) {
        csv.field(key);
    }
    csv.field("outcome");
    for (const sweep::MetricColumn& column : sweep::kMetricColumns) {
        csv.field(column.name);
    }
    csv.endLine();
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        csv.field(run.name).field(run.protocol).field(run.seed);
        for (const std::string& value : run.values) {
            csv.field(sweep::unquoted(value));
        }
        csv.field(nameOf(row.outcome));
        appendMetricFields(csv, row);
        csv.endLine();
    }
    return csv.text();
}

std::vector<ArmResult> sweepSettings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    int newest = 0;
    for (const TrialResult& row : rows) {
        newest = std::max(newest, plan.runs[row.run].round);
    }
    std::map<std::pair<std::string, std::vector<std::string>>, std::size_t> places;
    std::vector<std::vector<const TrialResult*>> groups;
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        if (run.round == newest) {
            const auto [index, isNew] = places.try_emplace({run.protocol, run.values}, groups.size());
            if (isNew) {
                groups.emplace_back();
            }
            groups[index->second].push_back(&row);
        }
    }
    std::vector<ArmResult> settings;
    std::transform(groups.begin(), groups.end(), std::back_inserter(settings),
                   [&](const auto& group) { return aggregateSetting(plan, group); });
    return settings;
}

namespace sweep {

RankingMetric rankingMetric(const ExperimentPlan& plan, SweepMeasure measure)
{
    if (plan.firstScenario.workload != Workload::training) {
        return {&ArmResult::consensusDistance, 1.0};
    }
    switch (measure) {
    case SweepMeasure::bytesToTarget:
        return {&ArmResult::bytesToTarget, 1.0};
    case SweepMeasure::accuracy:
        return {&ArmResult::accuracy, -1.0};
    default:
        return {&ArmResult::timeToTargetS, 1.0};
    }
}

std::vector<std::size_t> rankSettings(const ExperimentPlan& plan, const std::vector<ArmResult>& settings,
                                      SweepMeasure measure)
{
    const RankingMetric wanted = rankingMetric(plan, measure);
    const auto sortKey = [&](std::size_t index) {
        const ArmResult& setting = settings[index];
        const std::optional<SeedStats>& metric = setting.*wanted.metric;
        const double none = std::numeric_limits<double>::infinity();
        const bool neverSends = measure == SweepMeasure::bytesToTarget &&
                                // A protocol that never sends must not win on traffic.
                                !findProtocol(plan.runs[setting.run].protocol)->exchanges;
        return std::tuple(neverSends, setting.runs - (metric ? metric->count : 0),
                          metric ? wanted.sign * metric->mean : none,
                          setting.accuracy ? -setting.accuracy->mean : none);
    };
    std::vector<std::size_t> order;
    for (std::size_t index = 0; index < settings.size(); ++index) {
        if (isWithinLimits(plan, settings[index])) {
            order.push_back(index);
        }
    }
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return sortKey(a) < sortKey(b); });
    return order;
}

}  // namespace sweep

std::optional<std::size_t> bestSetting(const ExperimentPlan& plan, const std::vector<ArmResult>& settings)
{
    const std::vector<std::size_t> order = sweep::rankSettings(plan, settings, plan.goal.best);
    return order.empty() || !(settings[order.front()].*sweep::rankingMetric(plan, plan.goal.best).metric)
               ? std::nullopt
               : std::optional(order.front());
}

std::vector<std::size_t> sweepParetoFront(const std::vector<ArmResult>& settings)
{
    const auto costs = [&settings](std::size_t index) {
        const ArmResult& setting = settings[index];
        return std::array{setting.timeToTargetS->mean, setting.bytesToTarget->mean, -setting.accuracy->mean};
    };
    std::vector<std::size_t> order;
    for (std::size_t index = 0; index < settings.size(); ++index) {
        const ArmResult& setting = settings[index];
        if (setting.reached == setting.runs && setting.timeToTargetS && setting.bytesToTarget && setting.accuracy) {
            order.push_back(index);
        }
    }
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return costs(a) < costs(b); });
    std::vector<std::size_t> front;  // After sorting, a setting can only be dominated by an earlier one.
    for (const std::size_t index : order) {
        const auto own = costs(index);
        const bool isDominated = std::any_of(front.begin(), front.end(), [&](std::size_t better) {
            const auto other = costs(better);
            return other != own && other[1] <= own[1] && other[2] <= own[2];
        });
        if (!isDominated) {
            front.push_back(index);
        }
    }
    return front;
}

std::string sweepResultJson(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    Json document{{"schema_version", 1}, {"name", plan.firstScenario.name}, {"sentences", Json::array()},
                  {"best", Json()},      {"front", Json::array()},          {"runs", Json::array()}};
    for (const LocalizedText& sentence : sweepFindings(plan, rows)) {
        document["sentences"].push_back(sentence.str());
    }
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        Json& each = document["runs"].emplace_back(
            Json{{"run", run.name}, {"protocol", run.protocol}, {"seed", run.seed}, {"keys", Json::object()}});
        for (std::size_t i = 0; i < plan.keys.size(); ++i) {
            each["keys"][plan.keys[i]] = run.values[i].empty() ? Json() : Json::parse(run.values[i]);
        }
        each["outcome"] = nameOf(row.outcome);
        for (const sweep::MetricColumn& column : sweep::kMetricColumns) {
            const std::optional<double>& value = row.*column.metric;
            each[column.name] = value ? Json(*value) : Json();
        }
    }
    const std::vector<ArmResult> settings = sweepSettings(plan, rows);
    const auto settingJson = [&](std::size_t index) {
        const Trial& run = plan.runs[settings[index].run];
        return Json{{"run", run.name}, {"protocol", run.protocol}, {"setting", sweepSettingText(plan, run)}};
    };
    if (const std::optional<std::size_t> best = bestSetting(plan, settings)) {
        document["best"] = settingJson(*best);
    }
    for (const std::size_t index : sweepParetoFront(settings)) {
        document["front"].push_back(settingJson(index));
    }
    return document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
