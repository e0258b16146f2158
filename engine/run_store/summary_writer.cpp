// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/run_store/summary_writer.h>

#include "core/system_info.h"
#include "metrics/predicted_contraction.h"
#include "metrics/run_state_names.h"
#include "run_store/inspection_json.h"
#include "spec/enum_names.h"

#include <gossip/metrics/derived_metrics.h>
#include <gossip/nn/versions.h>
#include <gossip/protocols/catalog.h>
#include <gossip/topology/topology.h>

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

/// Returns the last row of metrics.csv as an object keyed by column name.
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

/// Describes the topology and its predicted and measured mixing rates. Returns null for a protocol that sends nothing.
Json topologySummaryJson(const Scenario& scenario, const Summary& summary)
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

/// Describes how the precision was chosen. Returns null if f32 was requested.
Json precisionSummaryJson(const std::optional<PrecisionChoice>& found)
{
    if (!found) {
        return {};
    }
    const std::optional<LocalizedText> note = precisionNote(*found);
    return Json{{"used", nameOf(found->used)},
                {"was_automatic", found->wasAutomatic},
                {"f32_step_ms", found->f32Ms},
                {"bf16_step_ms", found->bf16Ms},
                {"note", note ? note->str() : ""}};
}

/// Converts a scenario name to a portable file name of at most kMaxNameBytes bytes of UTF-8.
std::string sanitizedFileName(const std::string& name)
{
    constexpr std::size_t kMaxNameBytes = 100;
    std::string result;
    for (const char c : name) {
        const bool isInvalid =
            (c >= 0 && c < ' ') || std::string_view("/\\:*?\"<>| ").find(c) != std::string_view::npos;
        result += isInvalid || (result.empty() && c == '.') ? '-' : c;
    }
    std::size_t end = std::min(result.size(), kMaxNameBytes);
    while (end > 0 && end < result.size() && (static_cast<unsigned char>(result[end]) & 0xC0U) == 0x80U) {
        --end;  // Never cut inside a UTF-8 sequence.
    }
    result.resize(end);
    return result;
}

/// Returns the current UTC time in the form "20260131T235959Z".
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
              {"mean_model_could_exist", summary.final.averagedModelAttainable},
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
    json["topology"] = topologySummaryJson(resolved, summary);
    if (summary.meanModelAccuracy) {
        json["mean_model_accuracy"] = *summary.meanModelAccuracy;
    }
    json["waited_s"] = Json::array();  // Time that each worker spent waiting for others.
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
    json["precision"] = precisionSummaryJson(summary.precision);
    json["data"] = summary.data;
    json["threads"] = summary.threads;
    json["versions"] = versions();
    json["machine"] = platform::cpuDescription();
    // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string defaultRunFolder(const Scenario& scenario)
{
    const std::string folder = "runs/" + sanitizedFileName(scenario.name) + "-" + utcStamp();
    std::string unused = folder;
    std::error_code ignored;
    for (int i = 2; std::filesystem::exists(unused, ignored); ++i) {
        unused = folder + "-" + std::to_string(i);
    }
    return unused;
}

}  // namespace gossip
