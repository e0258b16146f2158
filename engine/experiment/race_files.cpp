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

namespace {

using io::CsvBuilder;
using io::CsvColumn;
using io::CsvConversion;
using io::CsvTable;

/// Returns a column of RaceRun::target, which is empty if the run did not reach the target.
/// \param isFirst  True for the first of these columns, which tells the reader whether there is a target.
template <class Value>
CsvColumn<RaceRun> targetColumn(const char* name, Value RacePoint::*member, bool isFirst = false)
{
    const auto write = [member](CsvBuilder& csv, const RaceRun& run) {
        run.target ? csv.field((*run.target).*member) : csv.field("");
    };
    const auto read = [member, isFirst](const std::string& field, RaceRun& run) {
        if (isFirst && !field.empty()) {
            run.target.emplace();
        }
        return !run.target || io::parseCsvField(field, (*run.target).*member);
    };
    return {name, CsvConversion<RaceRun>{write, read}};
}

/// Returns a column of the run's last point, which is empty for a failed run. Reading only checks the field, because
/// the point is also in curves.csv.
template <class Value>
CsvColumn<RaceRun> finalColumn(const char* name, Value RacePoint::*member)
{
    const auto write = [member](CsvBuilder& csv, const RaceRun& run) {
        run.outcome != RunState::failed && !run.curve.empty() ? csv.field(run.curve.back().*member) : csv.field("");
    };
    const auto read = [](const std::string& field, RaceRun&) {
        std::optional<double> ignored;
        return io::parseCsvField(field, ignored);
    };
    return {name, CsvConversion<RaceRun>{write, read}};
}

}  // namespace

const CsvTable<RaceRun>& runsTable()
{
    static const CsvTable<RaceRun> table{
        .fileName = "race.csv",
        .columns = {{"protocol", &RaceRun::protocol},
                    {"seed", &RaceRun::seed},
                    io::enumColumn("outcome", &RaceRun::outcome),
                    {"time_s", &RaceRun::timeS},
                    {"steps", &RaceRun::steps},
                    {"messages_sent", &RaceRun::messages},
                    {"bytes_sent", &RaceRun::bytes},
                    targetColumn("time_to_target_s", &RacePoint::timeS, true),
                    targetColumn("bytes_to_target", &RacePoint::bytes),
                    targetColumn("messages_to_target", &RacePoint::messages),
                    targetColumn("steps_to_target", &RacePoint::steps),
                    targetColumn("waited_to_target_s", &RacePoint::waitedS),
                    finalColumn("accuracy", &RacePoint::accuracy),
                    finalColumn("worker_accuracy_mean", &RacePoint::workerAccuracyMean),
                    finalColumn("worker_accuracy_min", &RacePoint::workerAccuracyMin),
                    finalColumn("consensus_distance", &RacePoint::consensusDistance),
                    {"busiest_node", &RaceRun::busiestNode},
                    {"busiest_node_bytes", &RaceRun::busiestNodeBytes},
                    {"bottleneck_node", &RaceRun::bottleneckNode},
                    {"bottleneck_share", &RaceRun::bottleneckShare},
                    {"waited_s", &RaceRun::waitedS}}};
    return table;
}

const CsvTable<CurveRow>& curvesTable()
{
    static const CsvTable<CurveRow> table{.fileName = "curves.csv",
                                          .columns = {{"protocol", &CurveRow::protocol},
                                                      {"seed", &CurveRow::seed},
                                                      {"time_s", &CurveRow::timeS},
                                                      {"steps", &CurveRow::steps},
                                                      {"epochs", &CurveRow::epochs},
                                                      {"messages_sent", &CurveRow::messages},
                                                      {"bytes_sent", &CurveRow::bytes},
                                                      {"waited_s", &CurveRow::waitedS},
                                                      {"accuracy", &CurveRow::accuracy},
                                                      {"worker_accuracy_mean", &CurveRow::workerAccuracyMean},
                                                      {"worker_accuracy_min", &CurveRow::workerAccuracyMin},
                                                      {"consensus_distance", &CurveRow::consensusDistance}}};
    return table;
}

std::string runsCsv(const std::vector<RaceRun>& runs)
{
    CsvBuilder csv;
    for (const RaceRun& run : runs) {
        if (run.state == RaceRun::State::ended) {
            runsTable().append(csv, run);
        }
    }
    return runsTable().header() + "\n" + csv.text();
}

std::string curvesCsv(const std::vector<RaceRun>& runs)
{
    CsvBuilder csv;
    for (const RaceRun& run : runs) {
        for (const RacePoint& point : run.curve) {
            curvesTable().append(csv, {point, run.protocol, run.seed});
        }
    }
    return curvesTable().header() + "\n" + csv.text();
}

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
    Json all{{"protocol", standing.protocol},      {"runs", standing.runs},
             {"reached", standing.reached},        {"diverged", standing.diverged},
             {"not_learned", standing.notLearned}, {"never_communicated", standing.silent},
             {"settings", Json::object()}};
    for (const EffectiveSetting& setting : standing.settings) {
        all["settings"][setting.key] = Json::parse(setting.value);
    }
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

std::string standingsCsv(const std::vector<RaceStanding>& standings)
{
    io::CsvBuilder csv;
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
            for (const auto part :
                 std::array<double SeedStats::*, 3>{&SeedStats::mean, &SeedStats::minimum, &SeedStats::maximum}) {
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
