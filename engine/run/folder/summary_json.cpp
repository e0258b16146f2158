// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/summary_json.h"

#include "engine/core/json/json_archive.h"
#include "engine/core/platform/files.h"
#include "engine/core/platform/system_info.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/learning/nn/versions.h"
#include "engine/learning/scores/class_scores.h"
#include "engine/run/folder/run_migration.h"
#include "engine/run/folder/run_tables.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/run/metrics/predicted_contraction.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/run_state_names.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <numeric>
#include <set>
#include <type_traits>
#include <utility>
#include <variant>

namespace gossip {

namespace {

using Json = JsonArchive::Output;

constexpr std::size_t kMaxSummaryBytes = 16 << 20;
constexpr std::size_t kMaxSummaryClasses = 1000;

/// Lists the columns of metrics.csv.
void metricsFields(JsonArchive& json, MetricsRow& row)
{
    const CsvSchema<MetricsRow>& table = metricsTable();
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        const CsvColumn<MetricsRow>& column = table.columns[i];
        const bool mayBeMissing = i + table.addedColumns >= table.columns.size();
        const auto add = [&]<class Value>(const Value& member) {
            if constexpr (std::is_member_pointer_v<Value>) {
                if (mayBeMissing) {
                    json.optionalField(column.name, row.*member);
                } else {
                    json.field(column.name, row.*member);
                }
            }
        };
        std::visit(add, column.value);
    }
}

void evaluationFields(JsonArchive& json, Evaluation& evaluation)
{
    json.optionalField("test_loss", evaluation.loss);  // An infinite loss is written as null.
    json.field("test_accuracy", evaluation.accuracy);
    json.field("balanced_accuracy", evaluation.balancedAccuracy);
    json.optionalField("detection", evaluation.detection, [](JsonArchive& entry, Detection& detection) {
        entry.field("rate", detection.rate);
        entry.field("independent_defects", detection.independentDefects);
    });
}

void classScoreFields(JsonArchive& json, ClassScore& score)
{
    json.field("name", score.name);
    json.field("samples", score.samples);
    json.field("precision", score.precision);
    json.field("recall", score.recall);
    json.field("local_recall", score.localRecall);
}

void transferFields(JsonArchive& json, Transfer& transfer)
{
    json.field("seconds", transfer.seconds);
    json.field("bytes", transfer.bytes);
}

void beforeLossFields(JsonArchive& json, BeforeLoss& loss)
{
    json.field("time_s", loss.timeS);
    json.field("lost_workers", loss.lostWorkers);
    json.field("score", loss.score);
    json.field("final_score", loss.finalScore);
}

void sumWeightFields(JsonArchive& json, WeightAccount& account)
{
    json.field("living", account.living);
    json.field("in_flight", account.inFlight);
    json.field("given_up", account.givenUp);
    json.field("vanished", account.vanished);
}

/// Returns nullopt for a run without a result, such as a failed one.
std::optional<RunScore> reportedScore(const Scenario& scenario, const Summary& summary)
{
    if (!summary.score) {
        return std::nullopt;
    }
    return finalScore(scenario, summary);
}

Json scoreIntervalJson(const Scenario& scenario, const Summary& summary)
{
    const std::optional<RunScore> score = reportedScore(scenario, summary);
    if (!score || !score->interval) {
        return {};
    }
    return Json{{"low", score->interval->low}, {"high", score->interval->high}, {"samples", score->samples}};
}

Json worstClassJson(const Scenario& scenario, const Summary& summary)
{
    const std::optional<RunScore> score = reportedScore(scenario, summary);
    if (!score || !score->worstClass) {
        return {};
    }
    return Json{{"name", score->worstClass->name}, {"recall", *score->worstClass->localRecall}};
}

Json inspectionJson(const InspectionErrors& errors)
{
    Json json;
    for (const auto& [key, share] :
         {std::pair("misses", errors.misses), std::pair("false_alarms", errors.falseAlarms)}) {
        if (share) {
            json[key] = {{"count", share->count}, {"of", share->total}, {"rate", share->rate()}};
        }
    }
    return json;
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
    const std::optional<SpectralGap> gap = spectralGap(*topology, scenario.protocol);
    JsonArchive json;
    json.derived("id", topology->id());
    json.derived("links", topology->linkCount());
    if (gap) {
        json.derived("spectral_gap", gap->gap);
        json.derived("spectral_gap_converged", gap->converged);
        json.derived("predicted_contraction_per_round", metrics::predictedContraction(scenario, *topology, *gap));
    } else {
        json.derived("spectral_gap", nullptr);
        json.derived("spectral_gap_converged", nullptr);
        json.derived("predicted_contraction_per_round", nullptr);
    }
    json.derived("measured_contraction_per_round", summary.consensusContraction);
    return json.output();
}

/// Lists a text with its arguments, so that it can still be translated after it has been read. The limits on the
/// nesting and the placeholders keep a hostile file from expanding without end.
void templateFields(JsonArchive& json, TextArgument& text, int depth)
{
    constexpr int kMaxDepth = 3;
    constexpr int kMaxPlaceholders = 4;
    json.field("text", text.text);
    json.field("translatable", text.isTranslatable);
    const auto placeholders = std::ranges::count(text.text, '%');
    if (depth < kMaxDepth && placeholders <= kMaxPlaceholders) {
        json.optionalField("arguments", text.arguments,
                           [depth](JsonArchive& entry, TextArgument& each) { templateFields(entry, each, depth + 1); });
    }
}

/// Lists why the run ended. The reason is stored as plain English, and that of a rule error also as a template.
void reasonFields(JsonArchive& json, Summary& summary)
{
    TextArgument asTemplate = summary.reason;
    summary.reason = {summary.reason.str(), {}};
    json.field("reason", summary.reason.text);
    if (summary.outcome == RunState::failed) {
        json.field("failure", summary.failure);
    } else {
        json.derived("failure", nullptr);
    }
    if (summary.failure != FailureKind::rule) {
        return;
    }
    json.field("rule_line", summary.ruleLine);
    json.field("rule_error", asTemplate,
               [](JsonArchive& entry, TextArgument& text) { templateFields(entry, text, 0); });
    if (!asTemplate.text.empty()) {
        summary.reason = {asTemplate.text, asTemplate.arguments};
    }
}

/// Lists what was run and how it ended.
void outcomeFields(JsonArchive& json, const Scenario& scenario, Summary& summary)
{
    json.derived("schema_version", 1);
    json.derived("name", scenario.name);
    json.derived("clock", clockName(scenario.clock));
    json.derived("workload", scenario.workload);
    json.derived("protocol", scenario.protocol.id);
    json.derived("workers", scenario.workers.count);
    json.derived("seed", scenario.seed);
    json.field("outcome", summary.outcome);
    json.field("stopped_by", summary.stoppedBy);
    reasonFields(json, summary);
    json.field("warnings", summary.warnings, [&](JsonArchive& entry, RunWarning& warning) {
        entry.field("id", warning);
        entry.derived("message", [&] { return describeWarning(warning, scenario, summary).str(); });
    });
}

/// Lists the result and what it cost to reach the target.
void scoreFields(JsonArchive& json, const Scenario& scenario, Summary& summary)
{
    json.field("final", summary.final.metrics, metricsFields);
    json.field("mean_model_could_exist", summary.final.averagedModelAttainable);
    json.derived("metric", scenario.evaluation.metric);
    json.field("score", summary.score);
    json.derived("score_interval", [&] { return scoreIntervalJson(scenario, summary); });
    json.field("validation_score", summary.validationScore);
    json.derived("worst_class", [&] { return worstClassJson(scenario, summary); });
    json.optionalField("monitoring_bytes", summary.monitoringBytes);
    json.field("data_upload", summary.dataUpload, transferFields);
    json.field("final_averaging", summary.finalAveraging, transferFields);
    json.field("averaged_workers", summary.averagedWorkers);
    json.field("used_validation", summary.usedValidation);
    json.field("target", summary.target);
    json.derived("target_metric", scenario.evaluation.metric);
    json.field("time_to_target_s", summary.timeToTargetS);
    json.field("bytes_to_target", summary.bytesToTarget);
    json.field("steps_to_target", summary.stepsToTarget);
    json.field("messages_to_target", summary.messagesToTarget);
    json.optionalField("target_version", summary.targetVersion);
    json.field("evaluation", summary.evaluation, evaluationFields);
    json.field("evaluated_worker", summary.evaluatedWorker);
    json.optionalField("before_loss", summary.beforeLoss, beforeLossFields);
    json.optionalField("default_model", summary.defaultModel);
    json.derived("topology", [&] { return topologySummaryJson(scenario, summary); });
}

/// Lists the time that each worker spent waiting for others. Only the mean is kept when reading.
void waitingFields(JsonArchive& json, SummaryFile& file)
{
    std::vector<double> times;
    for (const WorkerRow& row : file.summary.final.workers) {
        times.push_back(row.waitedS);
    }
    json.field("waited_s", times);
    if (!times.empty()) {
        file.meanWaitedS = std::accumulate(times.begin(), times.end(), 0.0) / double(times.size());
    }
}

void classFields(JsonArchive& json, const Scenario& scenario, SummaryFile& file)
{
    Summary& summary = file.summary;
    json.field("class_names", file.classNames);
    json.field("classes", summary.classes, classScoreFields);
    if (summary.evaluation) {
        json.field("confusion_matrix", summary.evaluation->confusion);
    } else {
        json.derived("confusion_matrix", nullptr);
    }
    json.derived("inspection", [&] { return inspectionJson(inspectionErrorsOf(scenario, summary)); });
}

void diagnosticFields(JsonArchive& json, Summary& summary)
{
    json.derived("exchanges", exchangeTotals(summary.exchanges));
    json.field("bytes_by_node", summary.bytesByReplica);
    json.field("busy_s_by_node", summary.busySByReplica);
    json.field("seen_test_images", summary.seenTestImages);
    json.field("dropped_classes", summary.droppedClasses);
    json.field("assumed_classes", summary.assumedClasses);
    json.field("rejected_messages", summary.rejectedMessages);
    json.field("delivery_obstacle", summary.deliveryObstacle);
    json.field("send_attempts", summary.sendAttempts.all);
    json.field("blocked_send_attempts", summary.sendAttempts.blocked);
    json.field("unscored_attackers", summary.unscoredAttackers);
    json.field("sum_weight_lost", summary.sumWeightLost);
    json.optionalField("sum_weights", summary.weights, sumWeightFields);
    json.field("mean_moved", summary.meanMoved);
    json.field("sum_weight_waiting", summary.sumWeightWaiting);
    json.field("half_exchanges", summary.halfExchanges);
    json.field("evaluation_share", summary.evaluationShare);
    json.field("wall_seconds", summary.wallSeconds);
    json.field("model_parameters", summary.modelParameters);
    json.field("expected_messages", summary.expectedMessages);
    json.field("expected_bytes", summary.expectedBytes);
    json.field("group_limit", summary.groupLimit);
    json.field("data", summary.data);
    json.derived("threads", summary.threads);
}

/// Lists all keys of summary.json in order. \p scenario matters only for writing.
void summaryFields(JsonArchive& json, const Scenario& scenario, SummaryFile& file)
{
    outcomeFields(json, scenario, file.summary);
    scoreFields(json, scenario, file.summary);
    waitingFields(json, file);
    classFields(json, scenario, file);
    diagnosticFields(json, file.summary);
    json.field("versions", file.versions);
    json.field("machine", file.machine);
}

/// Computes the scores per class, or drops an evaluation whose confusion matrix does not fit the classes.
void completeEvaluation(SummaryFile& file)
{
    if (file.classNames.size() > kMaxSummaryClasses) {
        file.classNames.clear();
    }
    const auto fits = [&file](const auto& list) { return !list.empty() && list.size() == file.classNames.size(); };
    std::optional<Evaluation>& evaluation = file.summary.evaluation;
    const bool isSquare = evaluation && fits(evaluation->confusion) && std::ranges::all_of(evaluation->confusion, fits);
    if (!isSquare) {
        file.summary.classes.clear();
        evaluation.reset();
        return;
    }
    // Only the recalls of the local models do not follow from the confusion matrix.
    const auto stored = std::exchange(file.summary.classes, classScores(evaluation->confusion, file.classNames));
    if (fits(stored)) {
        for (std::size_t k = 0; k < stored.size(); ++k) {
            file.summary.classes[k].localRecall = stored[k].localRecall;
        }
    }
}

}  // namespace

std::optional<std::string> readSummaryText(const std::string& folder)
{
    return platform::readFile((std::filesystem::path(folder) / "summary.json").string(), kMaxSummaryBytes);
}

std::optional<SummaryFile> readSummaryFile(const std::string& folder)
{
    return parseSummary(readSummaryText(folder).value_or(""));
}

std::optional<SummaryFile> parseSummary(const std::string& text)
{
    using Input = JsonArchive::Input;
    if (text.size() > kMaxSummaryBytes) {
        return std::nullopt;
    }
    const Input input = Input::parse(text, nullptr, false);
    JsonArchive json(input);
    SummaryFile file;
    file.summary.outcome = RunState::running;  // This remains if the text states no outcome.
    MetricsRow& end = file.summary.final.metrics;
    end.version = 0;  // Likewise, this remains if the text states no version.
    summaryFields(json, Scenario(), file);
    if (end.version == 0) {
        end.version = versionOfEarlierRow(end);
        file.summary.targetVersion = end.version;
    }
    completeEvaluation(file);
    std::set<RunWarning> seen;
    std::erase_if(file.summary.warnings, [&seen](RunWarning warning) { return !seen.insert(warning).second; });
    if (file.summary.outcome < RunState::finished) {  // The states of a run in progress come first in the enum.
        return std::nullopt;
    }
    return file;
}

std::string summaryJson(const Scenario& resolved, const Summary& summary, const std::vector<std::string>& classNames)
{
    SummaryFile file{.summary = summary,
                     .meanWaitedS = {},
                     .classNames = classNames,
                     .versions = versions(),
                     .machine = platform::cpuDescription()};
    JsonArchive json;
    summaryFields(json, resolved, file);
    // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.output().dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
