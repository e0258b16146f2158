// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/sweep_result.h>

#include "experiment/sweep_runs.h"
#include "experiment/trial_metrics.h"
#include "metrics/run_state_names.h"
#include "scenario/scenario_document.h"
#include "spec/enum_names.h"

#include <gossip/scenario/key_labels.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

namespace gossip {

namespace {

using scenario::Json;

/// Returns the score by which settings are chosen: the validation score, unless a setting has only a test score.
ranking::Measure selectionScore(const std::vector<ArmResult>& settings)
{
    const bool isValidated =
        std::ranges::all_of(settings, [](const ArmResult& each) { return each.validationScore || !each.accuracy; });
    return isValidated ? ranking::Measure::validationScore : ranking::Measure::testScore;
}

/// Returns the run's value of \p key as JSON text, or an empty text if the sweep does not set it.
std::string sweptValue(const ExperimentPlan& plan, const ArmResult& setting, const char* key)
{
    const auto found = std::ranges::find(plan.keys, key);
    return found == plan.keys.end() ? "" : plan.runs[setting.run].values[std::size_t(found - plan.keys.begin())];
}

/// Returns true if a setting is within the goal's limits.
bool isWithinLimits(const ExperimentPlan& plan, const ArmResult& setting)
{
    return std::all_of(sweep::kMetricColumns.begin(), sweep::kMetricColumns.end(),
                       [&](const sweep::MetricColumn& column) {
                           const auto limit = plan.goal.atMost.find(column.name);
                           if (!column.isCost || limit == plan.goal.atMost.end()) {
                               return true;
                           }
                           const std::optional<SeedStats>& cost = setting.*column.stats;
                           return cost && cost->count == setting.runs && cost->maximum <= limit->second;
                       });
}

}  // namespace

std::vector<ArmResult> sweepSettings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    std::map<std::pair<std::string, std::vector<std::string>>, std::size_t> places;
    std::vector<sweep::RowsBySeed> groups;
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        const auto [index, isNew] = places.try_emplace({run.protocol, run.values}, groups.size());
        if (isNew) {
            groups.emplace_back();
        }
        groups[index->second][run.seed] = &row;
    }
    std::vector<ArmResult> settings;
    for (const sweep::RowsBySeed& group : groups) {
        settings.push_back(sweep::aggregateArm(plan.runs[group.begin()->second->run].protocol, group));
    }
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

ranking::Arms armsOf(const ExperimentPlan& plan, const std::vector<ArmResult>& settings)
{
    ranking::Arms arms;
    for (const ArmResult& setting : settings) {
        const std::optional<double> intervalS = parseJsonNumber(sweptValue(plan, setting, "evaluation.every_s"));
        arms.push_back({&setting, translatable(settingName(plan, plan.runs[setting.run])),
                        intervalS.value_or(plan.firstScenario.evaluation.everyS), true,
                        plan.firstScenario.effectiveTargetAccuracy()});
    }
    return arms;
}

std::optional<LocalizedText> whyIncomparable(const std::vector<ArmResult>& settings)
{
    std::map<std::uint64_t, std::string> dataBySeed;
    for (const ArmResult& setting : settings) {
        for (const auto& [seed, data] : setting.data) {
            if (dataBySeed.try_emplace(seed, data).first->second != data) {
                return LocalizedText{GOSSIP_TEXT("No winner is named: the settings ran on different data, so a better "
                                                 "result may only mean an easier test."),
                                     {}};
            }
        }
    }
    return std::nullopt;
}

ranking::Ranking sweepRanking(const ExperimentPlan& plan, const std::vector<ArmResult>& settings, SweepMeasure measure)
{
    using ranking::Measure;
    const ranking::Arms all = armsOf(plan, settings);
    ranking::Arms arms;
    std::vector<std::size_t> indices;
    std::set<std::pair<std::string, std::vector<std::string>>> seen;
    for (std::size_t index = 0; index < settings.size(); ++index) {
        Trial run = plan.runs[settings[index].run];
        for (std::size_t key = 0; key < plan.keys.size(); ++key) {
            run.values[key] = keyAppliesTo(plan, run.protocol, plan.keys[key]) ? run.values[key] : "";
        }
        if (isWithinLimits(plan, settings[index]) && seen.emplace(run.protocol, run.values).second) {
            arms.push_back(all[index]);
            indices.push_back(index);
        }
    }
    ranking::Ranking ranked = ranking::rank(arms, plan.firstScenario.workload != Workload::training ? Measure::consensus
                                                  : measure == SweepMeasure::accuracy      ? selectionScore(settings)
                                                  : measure == SweepMeasure::bytesToTarget ? Measure::traffic
                                                                                           : Measure::time);
    for (std::size_t& index : ranked.order) {
        index = indices[index];
    }
    if (whyIncomparable(settings)) {
        ranked.leads.clear();
    }
    return ranked;
}

std::vector<std::size_t> rankSettings(const ExperimentPlan& plan, const std::vector<ArmResult>& settings,
                                      SweepMeasure measure)
{
    return sweepRanking(plan, settings, measure).order;
}

}  // namespace sweep

std::optional<std::size_t> bestSetting(const ExperimentPlan& plan, const std::vector<ArmResult>& settings)
{
    return sweep::sweepRanking(plan, settings, plan.goal.best).winner();
}

std::vector<std::size_t> sweepParetoFront(const std::vector<ArmResult>& settings)
{
    const ranking::Measure score = selectionScore(settings);
    const auto costs = [&](std::size_t index) {
        const ArmResult& setting = settings[index];
        return std::array{setting.timeToTargetS->mean, setting.bytesToTarget->mean,
                          -ranking::statsOf(setting, score)->mean};
    };
    std::vector<std::size_t> order;
    for (std::size_t index = 0; index < settings.size(); ++index) {
        const ArmResult& setting = settings[index];
        if (setting.getsVerdict() && setting.reached == setting.runs && setting.timeToTargetS &&
            setting.bytesToTarget && setting.accuracy) {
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
    for (const LocalizedText& sentence : sweepFindings(plan, rows).all()) {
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
            const std::optional<double> value = column.of(row);
            each[column.name] = value ? Json(*value) : Json();
        }
    }
    const std::vector<ArmResult> settings = sweepSettings(plan, rows);
    const auto settingJson = [&](std::size_t index) {
        const Trial& run = plan.runs[settings[index].run];
        return Json{{"run", run.name}, {"protocol", run.protocol}, {"setting", sweepSettingText(plan, run)}};
    };
    const ranking::Ranking ranked = sweep::sweepRanking(plan, settings, plan.goal.best);
    if (const std::optional<std::size_t> best = ranked.winner()) {
        document["best"] = settingJson(*best);
    }
    document["order"] = Json::array();
    for (std::size_t place = 0; place < ranked.candidates; ++place) {
        document["order"].push_back(settingJson(ranked.order[place]));
    }
    for (const std::size_t index : sweepParetoFront(settings)) {
        document["front"].push_back(settingJson(index));
    }
    return document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
