// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/export.h>

#include "core/machine.h"
#include "core/names.h"
#include "exporters/inspection_json.h"
#include "metrics/predicted_contraction.h"

#include <gossip/catalogue.h>
#include <gossip/findings.h>
#include <gossip/topology.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>

namespace gossip {

namespace {

using Json = nlohmann::ordered_json;

template <class T>
Json orNull(const std::optional<T>& value)
{
    return value ? Json(*value) : Json();
}

/// The last row of metrics.csv under its column names.
Json finalMetrics(const MetricsRow& row)
{
    return Json{{"time_s", row.timeS},
                {"steps", row.steps},
                {"epochs", row.epochs},
                {"train_loss", orNull(row.trainLoss)},
                {"test_loss", orNull(row.testLoss)},
                {"test_accuracy", orNull(row.testAccuracy)},
                {"worker_accuracy_min", orNull(row.workerAccuracyMin)},
                {"worker_accuracy_mean", orNull(row.workerAccuracyMean)},
                {"consensus_distance", orNull(row.consensusDistance)},
                {"relative_consensus_distance", orNull(row.relativeConsensusDistance)},
                {"messages_sent", row.messagesSent},
                {"messages_delivered", row.messagesDelivered},
                {"messages_lost", row.messagesLost},
                {"bytes_sent", row.bytesSent},
                {"staleness_mean", orNull(row.stalenessMean)},
                {"workers_alive", row.workersAlive},
                {"samples_per_second", orNull(row.samplesPerSecond)},
                {"balanced_accuracy", orNull(row.balancedAccuracy)},
                {"value_mean", orNull(row.valueMean)}};
}

Json classTable(const std::vector<ClassScore>& classes)
{
    Json table = Json::array();
    for (const ClassScore& score : classes) {
        table.push_back({{"name", score.name},
                         {"samples", score.samples},
                         {"precision", orNull(score.precision)},
                         {"recall", orNull(score.recall)},
                         {"false_alarm_rate", orNull(score.falseAlarmRate)},
                         {"miss_rate", orNull(score.missRate)}});
    }
    return table;
}

Json exchangeTotals(const std::vector<ExchangeRow>& rows)
{
    ExchangeRow total;
    for (const ExchangeRow& row : rows) {
        total.sent += row.sent;
        total.delivered += row.delivered;
        total.lost += row.lost;
        total.bytes += row.bytes;
    }
    return Json{{"pairs", rows.size()},
                {"sent", total.sent},
                {"delivered", total.delivered},
                {"lost", total.lost},
                {"bytes", total.bytes}};
}

/// Who could send to whom, how fast that should mix and how fast it did; null for a protocol that sends nothing.
Json topologyFacts(const Scenario& scenario, const Summary& summary)
{
    const ProtocolInfo* protocol = findProtocol(scenario.protocol.id);
    const Result<Topology> topology = Topology::make(scenario.topology, scenario.workers.count, scenario.seed);
    if (protocol == nullptr || !protocol->exchanges || !topology) {
        return {};
    }
    const SpectralGap gap = spectralGap(*topology);
    return Json{{"id", topology->id()},
                {"links", topology->linkCount()},
                {"spectral_gap", gap.gap},
                {"spectral_gap_converged", gap.converged},
                {"predicted_contraction_per_round", orNull(metrics::predictedContraction(scenario, *topology, gap))},
                {"measured_contraction_per_round", orNull(summary.consensusContraction)}};
}

/// How precision was settled; null where f32 was asked for.
Json precisionFacts(const std::optional<PrecisionFinding>& found)
{
    if (!found) {
        return {};
    }
    const std::optional<Message> note = precisionNote(*found);
    return Json{{"used", nameOf(found->used)},
                {"was_automatic", found->wasAutomatic},
                {"f32_step_ms", found->f32Ms},
                {"bf16_step_ms", found->bf16Ms},
                {"note", note ? note->str() : ""}};
}

/// The scenario's name as a file name that every system takes, at most kLongestName bytes of UTF-8.
std::string fileName(const std::string& name)
{
    constexpr std::size_t kLongestName = 100;
    std::string fit;
    for (const char c : name) {
        const bool unfit = (c >= 0 && c < ' ') || std::string_view("/\\:*?\"<>| ").find(c) != std::string_view::npos;
        fit += unfit || (fit.empty() && c == '.') ? '-' : c;
    }
    std::size_t end = std::min(fit.size(), kLongestName);
    while (end > 0 && end < fit.size() && (static_cast<unsigned char>(fit[end]) & 0xC0U) == 0x80U) {
        --end;  // never inside a character
    }
    fit.resize(end);
    return fit;
}

/// Now in UTC, "20260131T235959Z".
std::string utcStamp()
{
    using namespace std::chrono;
    const auto now = floor<seconds>(system_clock::now());
    const auto day = floor<days>(now);
    const year_month_day date(day);
    const hh_mm_ss time(now - day);
    char stamp[40];
    std::snprintf(stamp, sizeof(stamp), "%04d%02u%02uT%02d%02d%02dZ", int(date.year()), unsigned(date.month()),
                  unsigned(date.day()), int(time.hours().count()), int(time.minutes().count()),
                  int(time.seconds().count()));
    return stamp;
}

}  // namespace

std::string outcomeName(RunState outcome)
{
    return nameOf(outcome);
}

std::string summaryJson(const Scenario& resolved, const Summary& summary, const std::vector<std::string>& classNames,
                        const std::optional<Inspection>& inspection)
{
    Json json{{"schema_version", 1},
              {"name", resolved.name},
              {"clock", clockName(resolved.clock)},
              {"workload", nameOf(resolved.workload)},
              {"protocol", resolved.protocol.id},
              {"workers", resolved.workers.count},
              {"seed", resolved.seed},
              {"outcome", outcomeName(summary.outcome)},
              {"stopped_by", summary.stoppedBy},
              {"reason", summary.reason.str()},
              {"failure", summary.outcome == RunState::failed ? Json(nameOf(summary.failure)) : Json()},
              {"final", finalMetrics(summary.final.metrics)},
              {"mean_model_could_exist", summary.final.meanModelCouldExist},
              {"target", summary.target},
              {"target_metric", nameOf(resolved.evaluation.metric)},
              {"time_to_target_s", orNull(summary.timeToTargetS)},
              {"bytes_to_target", orNull(summary.bytesToTarget)},
              {"steps_to_target", orNull(summary.stepsToTarget)}};
    json["evaluation"] = Json();
    if (summary.evaluation) {
        json["evaluation"] = {{"test_loss", summary.evaluation->loss},
                              {"test_accuracy", summary.evaluation->accuracy},
                              {"balanced_accuracy", summary.evaluation->balancedAccuracy}};
    }
    json["topology"] = topologyFacts(resolved, summary);
    if (summary.meanModelAccuracy) {
        json["mean_model_accuracy"] = *summary.meanModelAccuracy;
    }
    json["waited_s"] = Json::array();  // time that each worker lost waiting for others
    for (const WorkerRow& row : summary.final.workers) {
        json["waited_s"].push_back(row.waitedS);
    }
    json["class_names"] = classNames;
    json["classes"] = classTable(summary.classes);
    json["confusion_matrix"] = summary.evaluation ? Json(summary.evaluation->confusion) : Json();
    if (inspection) {
        json["inspection"] = exporters::inspectionJson(*inspection);
    }
    json["exchanges"] = exchangeTotals(summary.exchanges);
    json["bytes_by_node"] = summary.bytesByNode;
    json["busy_s_by_node"] = summary.busySByNode;
    json["rejected_messages"] = summary.rejectedMessages;
    json["sum_weight_lost"] = summary.sumWeightLost;
    if (const auto& account = summary.weights) {
        json["sum_weights"] = {{"living", account->living},
                               {"in_flight", account->inFlight},
                               {"given_up", account->givenUp},
                               {"vanished", account->vanished}};
    }
    json["mean_moved"] = orNull(summary.meanMoved);
    json["altered_messages"] = summary.alteredMessages;
    json["weighted_sum_moved"] = summary.weightedSumMoved;
    json["sum_weight_waiting"] = summary.sumWeightWaiting;
    json["half_exchanges"] = summary.halfExchanges;
    json["evaluation_share"] = summary.evaluationShare;
    json["wall_seconds"] = summary.wallSeconds;
    json["model_parameters"] = summary.modelParameters;
    json["expected_messages"] = summary.expectedMessages;
    json["expected_bytes"] = summary.expectedBytes;
    json["group_limit"] = orNull(summary.groupLimit);
    json["precision"] = precisionFacts(summary.precision);
    json["data"] = summary.data;
    json["threads"] = summary.threads;
    json["versions"] = versions();
    json["machine"] = platform::machineName();
    // Names come from folders and files: bytes that are no UTF-8 are replaced, not refused.
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string defaultRunFolder(const Scenario& scenario)
{
    const std::string folder = "runs/" + fileName(scenario.name) + "-" + utcStamp();
    std::string unused = folder;
    std::error_code ignored;
    for (int i = 2; std::filesystem::exists(unused, ignored); ++i) {
        unused = folder + "-" + std::to_string(i);
    }
    return unused;
}

}  // namespace gossip
