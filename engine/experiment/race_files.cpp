// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/race_files.h"

#include "core/system_info.h"
#include "metrics/run_state_names.h"
#include "run_store/csv_builder.h"
#include "spec/enum_names.h"

#include <gossip/nn/versions.h>

#include <nlohmann/json.hpp>

#include <array>

namespace gossip {

namespace race {

std::string runsCsv(const std::vector<RaceRun>& runs)
{
    exporters::CsvBuilder csv;
    const auto empty = [&csv](int fields) {
        for (int i = 0; i < fields; ++i) {
            csv.field(std::optional<double>());
        }
    };
    for (const RaceRun& run : runs) {
        if (run.state != RaceRun::State::ended) {
            continue;
        }
        csv.field(run.protocol)
            .field(run.seed)
            .field(nameOf(run.outcome))
            .field(run.timeS)
            .field(run.steps)
            .field(run.messages)
            .field(run.bytes);
        if (run.target) {
            const RacePoint& at = *run.target;
            csv.field(at.timeS).field(at.bytes).field(at.messages).field(at.steps).field(at.waitedS);
        } else {
            empty(5);
        }
        if (run.outcome != RunState::failed && !run.curve.empty()) {
            const RacePoint& end = run.curve.back();
            csv.field(end.accuracy)
                .field(end.workerAccuracyMean)
                .field(end.workerAccuracyMin)
                .field(end.consensusDistance);
        } else {
            empty(4);
        }
        csv.field(run.busiestNode)
            .field(run.busiestNodeBytes)
            .field(run.bottleneckNode)
            .field(run.bottleneckShare)
            .field(run.waitedS);
        csv.endLine();
    }
    return std::string(kRunsHeader) + "\n" + csv.text();
}

std::string curvesCsv(const std::vector<RaceRun>& runs)
{
    exporters::CsvBuilder csv;
    for (const RaceRun& run : runs) {
        for (const RacePoint& point : run.curve) {
            csv.field(run.protocol)
                .field(run.seed)
                .field(point.timeS)
                .field(point.steps)
                .field(point.epochs)
                .field(point.messages);
            csv.field(point.bytes)
                .field(point.waitedS)
                .field(point.accuracy)
                .field(point.workerAccuracyMean)
                .field(point.workerAccuracyMin);
            csv.field(point.consensusDistance).endLine();
        }
    }
    return std::string(kCurvesHeader) + "\n" + csv.text();
}

namespace {

using Json = nlohmann::ordered_json;

Json raceItemJson(const std::optional<SeedStats>& stats)
{
    return stats ? Json{{"seeds", stats->count},
                        {"mean", stats->mean},
                        {"minimum", stats->minimum},
                        {"maximum", stats->maximum}}
                 : Json();
}

struct StandingColumn {
    const char* name;
    std::optional<SeedStats> RaceStanding::*stats;
};
constexpr std::array kStandingColumns = {StandingColumn{"time_to_target_s", &RaceStanding::timeToTargetS},
                                         StandingColumn{"bytes_to_target", &RaceStanding::bytesToTarget},
                                         StandingColumn{"messages_to_target", &RaceStanding::messagesToTarget},
                                         StandingColumn{"steps_to_target", &RaceStanding::stepsToTarget},
                                         StandingColumn{"accuracy", &RaceStanding::accuracy},
                                         StandingColumn{"worker_accuracy_mean", &RaceStanding::workerAccuracyMean},
                                         StandingColumn{"worker_accuracy_min", &RaceStanding::workerAccuracyMin},
                                         StandingColumn{"consensus_distance", &RaceStanding::consensusDistance},
                                         StandingColumn{"waited_share", &RaceStanding::waitedShare},
                                         StandingColumn{"bottleneck_share", &RaceStanding::bottleneckShare},
                                         StandingColumn{"busiest_node_bytes", &RaceStanding::busiestNodeBytes},
                                         StandingColumn{"time_s", &RaceStanding::endS}};

Json raceItemJson(const RaceStanding& standing)
{
    Json all{{"protocol", standing.protocol}, {"runs", standing.runs}, {"reached", standing.reached}};
    for (const StandingColumn& column : kStandingColumns) {
        all[column.name] = raceItemJson(standing.*column.stats);
    }
    return all;
}

Json raceItemJson(const RaceRun& run)
{
    const bool hasEnded = run.state == RaceRun::State::ended;
    return Json{{"protocol", run.protocol},
                {"seed", run.seed},
                {"outcome", hasEnded ? Json(nameOf(run.outcome)) : Json()},
                {"reason", hasEnded ? Json(run.reason.str()) : Json()},
                {"time_s", run.timeS},
                {"time_to_target_s", run.target ? Json(run.target->timeS) : Json()},
                {"accuracy", run.curve.empty() ? Json() : Json(run.curve.back().accuracy)}};
}

Json raceItemJson(const RaceRanking& ranking)
{
    return Json{{"order", ranking.order}, {"level_with_the_first", ranking.tiedWithFirst}};
}

Json verdictSentencesJson(const RaceVerdict& verdict)
{
    Json list = Json::array({verdict.headline.str()});
    for (const auto* part : {&verdict.reasons, &verdict.tradeOffs, &verdict.otherWinners, &verdict.notes}) {
        for (const LocalizedText& sentence : *part) {
            list.push_back(sentence.str());
        }
    }
    return list;
}

}  // namespace

}  // namespace race

std::string standingsCsv(const std::vector<RaceStanding>& standings)
{
    exporters::CsvBuilder csv;
    csv.field("protocol").field("runs").field("reached");
    for (const race::StandingColumn& column : race::kStandingColumns) {
        for (const char* part : {"_mean", "_min", "_max"}) {
            csv.field(std::string(column.name) + part);
        }
    }
    csv.endLine();
    for (const RaceStanding& standing : standings) {
        csv.field(standing.protocol).field(standing.runs).field(standing.reached);
        for (const race::StandingColumn& column : race::kStandingColumns) {
            const std::optional<SeedStats>& stats = standing.*column.stats;
            for (const auto part : {&SeedStats::mean, &SeedStats::minimum, &SeedStats::maximum}) {
                csv.field(stats ? std::optional((*stats).*part) : std::nullopt);
            }
        }
        csv.endLine();
    }
    return csv.text();
}

std::string raceJson(const Scenario& scenario, const RaceResult& result)
{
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
    for (const RaceStanding& standing : result.standings) {
        document["standings"].push_back(race::raceItemJson(standing));
    }
    for (const RaceRun& run : result.runs) {
        document["runs"].push_back(race::raceItemJson(run));
    }
    document["wall_seconds"] = result.wallSeconds;
    document["versions"] = versions();
    document["machine"] = platform::cpuDescription();
    return document.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
