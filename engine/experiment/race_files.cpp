// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_result.h>

#include "core/system_info.h"
#include "experiment/trial_metrics.h"
#include "metrics/run_state_names.h"
#include "run_store/csv_builder.h"
#include "spec/enum_names.h"

#include <gossip/nn/versions.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <iterator>

namespace gossip {

namespace race {

namespace {

using Json = nlohmann::ordered_json;

Json raceItemJson(const std::optional<ConfidenceInterval>& interval)
{
    return interval ? Json{{"low", interval->low}, {"high", interval->high}} : Json();
}

Json raceItemJson(const std::optional<SeedStats>& stats)
{
    return stats ? Json{{"seeds", stats->count},
                        {"mean", stats->mean},
                        {"minimum", stats->minimum},
                        {"maximum", stats->maximum},
                        {"interval", raceItemJson(stats->interval)}}
                 : Json();
}

std::vector<sweep::MetricColumn> standingColumns()
{
    std::vector<sweep::MetricColumn> columns;
    std::ranges::copy_if(sweep::kMetricColumns, std::back_inserter(columns),
                         [](const sweep::MetricColumn& each) { return each.stats != nullptr; });
    return columns;
}

Json raceItemJson(const ArmResult& standing)
{
    Json all{{"protocol", standing.protocol},      {"runs", standing.runs},
             {"reached", standing.reached},        {"diverged", standing.diverged},
             {"not_learned", standing.notLearned}, {"never_communicated", standing.silent},
             {"settings", Json::object()}};
    for (const EffectiveSetting& setting : standing.settings) {
        all["settings"][setting.key] = Json::parse(setting.value);
    }
    for (const sweep::MetricColumn& column : standingColumns()) {
        all[column.name] = raceItemJson(standing.*column.stats);
    }
    return all;
}

Json raceItemJson(const TrialResult& run)
{
    const bool hasEnded = run.state == TrialResult::State::ended;
    return Json{{"run", run.name},
                {"protocol", run.protocol},
                {"seed", run.seed},
                {"outcome", hasEnded ? Json(nameOf(run.outcome)) : Json()},
                {"reason", hasEnded ? Json(run.reason.str()) : Json()},
                {"time_s", run.timeS},
                {"time_to_target_s", run.timeToTargetS ? Json(*run.timeToTargetS) : Json()},
                {"accuracy", run.score ? Json(*run.score) : Json()}};
}

Json raceItemJson(const RaceRanking& ranking)
{
    Json all{{"order", ranking.order},
             {"level_with_the_first", ranking.tiedWithFirst},
             {"winner", ranking.hasWinner ? Json(ranking.order.front()) : Json()},
             {"leads", Json::object()}};
    for (const auto& [rival, lead] : ranking.leads) {
        all["leads"][rival] = Json{{"seeds", lead.count},
                                   {"mean", lead.mean},
                                   {"interval", raceItemJson(lead.interval)},
                                   {"p_value", lead.pValue}};
    }
    return all;
}

Json verdictSentencesJson(const RaceVerdict& verdict)
{
    Json list = Json::array({verdict.headline.str()});
    for (const auto* part : {&verdict.details, &verdict.warnings, &verdict.notes}) {
        for (const LocalizedText& sentence : *part) {
            list.push_back(sentence.str());
        }
    }
    return list;
}

}  // namespace

}  // namespace race

std::string standingsCsv(const std::vector<ArmResult>& standings)
{
    io::CsvBuilder csv;
    csv.field("protocol").field("runs").field("reached");
    for (const sweep::MetricColumn& column : race::standingColumns()) {
        for (const char* part : {"_mean", "_min", "_max"}) {
            csv.field(std::string(column.name) + part);
        }
    }
    csv.endLine();
    for (const ArmResult& standing : standings) {
        csv.field(standing.protocol).field(standing.runs).field(standing.reached);
        for (const sweep::MetricColumn& column : race::standingColumns()) {
            const std::optional<SeedStats>& stats = standing.*column.stats;
            for (const auto part :
                 std::array<double SeedStats::*, 3>{&SeedStats::mean, &SeedStats::minimum, &SeedStats::maximum}) {
                csv.field(stats ? std::optional((*stats).*part) : std::nullopt);
            }
        }
        csv.endLine();
    }
    return csv.text();
}

std::string raceJson(const RaceResult& result)
{
    const Scenario& scenario = result.scenario;
    nlohmann::ordered_json document{{"schema_version", 1},
                                    {"name", scenario.name},
                                    {"clock", clockName(scenario.clock)},
                                    {"goal", result.goal},
                                    {"metric", nameOf(scenario.evaluation.metric)},
                                    {"is_complete", result.isComplete},
                                    {"conditions", result.verdict.conditions.str()},
                                    {"sentences", race::verdictSentencesJson(result.verdict)},
                                    {"time", race::raceItemJson(result.verdict.time)},
                                    {"traffic", race::raceItemJson(result.verdict.traffic)},
                                    {"quality", race::raceItemJson(result.verdict.quality)},
                                    {"standings", nlohmann::ordered_json::array()},
                                    {"runs", nlohmann::ordered_json::array()}};
    for (const ArmResult& standing : result.standings) {
        document["standings"].push_back(race::raceItemJson(standing));
    }
    for (const TrialResult& run : result.runs) {
        document["runs"].push_back(race::raceItemJson(run));
    }
    document["wall_seconds"] = result.wallSeconds;
    document["versions"] = versions();
    document["machine"] = platform::cpuDescription();
    return document.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
