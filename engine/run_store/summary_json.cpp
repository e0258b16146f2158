// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/summary_json.h"

#include "core/files.h"
#include "core/system_info.h"
#include "metrics/predicted_contraction.h"
#include "metrics/run_state_names.h"
#include "run_store/inspection_json.h"
#include "run_store/json_access.h"
#include "run_store/run_tables.h"
#include "spec/enum_names.h"

#include <gossip/metrics/class_scores.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/learning_check.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/nn/versions.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/summary_writer.h>
#include <gossip/topology/topology.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <type_traits>
#include <utility>
#include <variant>

namespace gossip::io {

namespace {

using Json = nlohmann::ordered_json;
using SortedJson = nlohmann::json;  // For reading, because parsing an ordered object takes quadratic time.

constexpr std::size_t kMaxSummaryBytes = 16 << 20;
constexpr std::size_t kMaxSummaryClasses = 1000;
constexpr std::size_t kMaxSummaryStringBytes = 2000;

template <class T>
Json toJsonValue(const T& value)
{
    if constexpr (std::is_enum_v<T>) {
        return nameOf(value);
    } else {
        return value;
    }
}

template <class T>
Json toJsonValue(const std::optional<T>& value)
{
    return value ? Json(*value) : Json();
}

/// Sets \p value and returns true if \p json is a valid value of its type.
template <class T>
bool readJsonValue(const SortedJson& json, T& value)
{
    std::optional<T> read;
    if constexpr (std::is_enum_v<T>) {
        read = json.is_string() ? enumFromName<T>(json.get<std::string>()) : std::nullopt;
    } else if constexpr (std::is_same_v<T, std::string>) {
        if (json.is_string() && json.get_ref<const std::string&>().size() <= kMaxSummaryStringBytes) {
            read = json.get<T>();
        }
    } else if constexpr (std::is_same_v<T, bool>) {
        read = json.is_boolean() ? std::optional(json.get<T>()) : std::nullopt;
    } else if constexpr (std::is_integral_v<T>) {
        const bool fits = json.is_number_unsigned() && std::in_range<T>(json.get<std::uint64_t>());
        read = fits ? std::optional(json.get<T>()) : std::nullopt;
    } else {
        read = json.is_number() ? std::optional(json.get<T>()) : std::nullopt;
    }
    value = read.value_or(value);
    return read.has_value();
}

template <class T>
void readJsonValue(const SortedJson& json, std::optional<T>& value)
{
    if (T read{}; readJsonValue(json, read)) {
        value = read;
    }
}

/// Returns the last row of metrics.csv as an object keyed by column name.
Json finalMetrics(const MetricsRow& row)
{
    Json json;
    for (const CsvColumn<MetricsRow>& column : metricsTable().columns) {
        const auto write = [&]<class Value>(const Value& member) {
            if constexpr (std::is_member_pointer_v<Value>) {
                json[column.name] = toJsonValue(row.*member);
            }
        };
        std::visit(write, column.value);
    }
    return json;
}

void readFinalMetrics(const SortedJson& json, SummaryFile& file)
{
    for (const CsvColumn<MetricsRow>& column : metricsTable().columns) {
        const auto read = [&]<class Value>(const Value& member) {
            if constexpr (std::is_member_pointer_v<Value>) {
                readJsonValue(memberOrNull(json, column.name), file.summary.final.metrics.*member);
            }
        };
        std::visit(read, column.value);
    }
}

/// Returns the time that each worker spent waiting for others.
Json waitingTimes(const Record& record)
{
    Json times = Json::array();
    for (const WorkerRow& row : record.workers) {
        times.push_back(row.waitedS);
    }
    return times;
}

void readWaitingTimes(const SortedJson& times, SummaryFile& file)
{
    if (!times.is_array() || times.empty()) {
        return;
    }
    double sum = 0.0;
    for (const SortedJson& time : times) {
        sum += time.is_number() ? time.get<double>() : 0.0;
    }
    file.meanWaitedS = sum / double(times.size());
}

constexpr const char* kTestLossKey = "test_loss";
constexpr const char* kTestAccuracyKey = "test_accuracy";
constexpr const char* kBalancedAccuracyKey = "balanced_accuracy";

Json evaluationJson(const std::optional<Evaluation>& evaluation)
{
    if (!evaluation) {
        return {};
    }
    return Json{{kTestLossKey, evaluation->loss},
                {kTestAccuracyKey, evaluation->accuracy},
                {kBalancedAccuracyKey, evaluation->balancedAccuracy}};
}

/// readConfusionMatrix() completes the evaluation.
void readEvaluation(const SortedJson& json, SummaryFile& file)
{
    Evaluation evaluation;
    readJsonValue(memberOrNull(json, kTestLossKey), evaluation.loss);
    readJsonValue(memberOrNull(json, kBalancedAccuracyKey), evaluation.balancedAccuracy);
    if (readJsonValue(memberOrNull(json, kTestAccuracyKey), evaluation.accuracy)) {
        file.summary.evaluation = std::move(evaluation);
    }
}

void readClassNames(const SortedJson& names, SummaryFile& file)
{
    if (names.is_array() && names.size() <= kMaxSummaryClasses) {
        for (const SortedJson& name : names) {
            readJsonValue(name, file.classNames.emplace_back());
        }
    }
}

/// Parses a \p classes × \p classes confusion matrix. Returns an empty matrix if \p rows has any other shape.
std::vector<std::vector<std::uint64_t>> parseConfusionMatrix(const SortedJson& rows, std::size_t classes)
{
    std::vector<std::vector<std::uint64_t>> confusion;
    if (!rows.is_array() || rows.size() != classes) {
        return {};
    }
    for (const SortedJson& row : rows) {
        if (!row.is_array() || row.size() != classes) {
            return {};
        }
        auto& counts = confusion.emplace_back();
        for (const SortedJson& cell : row) {
            readJsonValue(cell, counts.emplace_back());
        }
    }
    return confusion;
}

/// Needs the evaluation and the class names. An evaluation without a valid matrix is dropped.
void readConfusionMatrix(const SortedJson& rows, SummaryFile& file)
{
    Summary& summary = file.summary;
    auto confusion = parseConfusionMatrix(rows, file.classNames.size());
    if (!summary.evaluation || confusion.empty()) {
        summary.evaluation.reset();
        return;
    }
    summary.classes = classScores(confusion, file.classNames);
    summary.evaluation->confusion = std::move(confusion);
}

constexpr const char* kWarningIdKey = "id";

Json warningsJson(const Scenario& scenario, const Summary& summary)
{
    Json list = Json::array();
    for (const RunWarning warning : summary.warnings) {
        list.push_back(
            {{kWarningIdKey, nameOf(warning)}, {"message", describeWarning(warning, scenario, summary).str()}});
    }
    return list;
}

/// Skips repeated warnings, and those that only a later version knows.
void readSummaryWarnings(const SortedJson& list, SummaryFile& file)
{
    if (!list.is_array()) {
        return;
    }
    for (const SortedJson& entry : list) {
        RunWarning warning{};
        if (readJsonValue(memberOrNull(entry, kWarningIdKey), warning) && !file.summary.hasWarning(warning)) {
            file.summary.warnings.push_back(warning);
        }
    }
}

Json scoreIntervalJson(const Scenario& scenario, const Summary& summary)
{
    const std::optional<RunScore> score = summary.score ? finalScore(scenario, summary) : std::nullopt;
    return score && score->interval
               ? Json{{"low", score->interval->low}, {"high", score->interval->high}, {"samples", score->samples}}
               : Json();
}

Json classTable(const std::vector<ClassScore>& classes)
{
    Json table = Json::array();
    for (const ClassScore& score : classes) {
        table.push_back({{"name", score.name},
                         {"samples", score.samples},
                         {"precision", toJsonValue(score.precision)},
                         {"recall", toJsonValue(score.recall)},
                         {"false_alarm_rate", toJsonValue(score.falseAlarmRate)},
                         {"miss_rate", toJsonValue(score.missRate)}});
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
    const std::optional<SpectralGap> gap = spectralGap(*topology, scenario.protocol);
    return Json{{"id", topology->id()},
                {"links", topology->linkCount()},
                {"spectral_gap", gap ? Json(gap->gap) : Json()},
                {"spectral_gap_converged", gap ? Json(gap->converged) : Json()},
                {"predicted_contraction_per_round",
                 toJsonValue(gap ? metrics::predictedContraction(scenario, *topology, *gap) : std::nullopt)},
                {"measured_contraction_per_round", toJsonValue(summary.consensusContraction)}};
}

/// Returns the value with which a key is left out of the file.
Json omitted()
{
    return Json(Json::value_t::discarded);
}

Json sumWeightsJson(const std::optional<WeightAccount>& account)
{
    if (!account) {
        return omitted();
    }
    return Json{{"living", account->living},
                {"in_flight", account->inFlight},
                {"given_up", account->givenUp},
                {"vanished", account->vanished}};
}

/// The arguments of summaryJson().
struct SummarySource {
    const Scenario& scenario;
    const Summary& summary;
    const std::vector<std::string>& classNames;
    const std::optional<Inspection>& inspection;
};

/// One top-level key of summary.json.
struct SummaryKey {
    const char* name;
    std::function<Json(const SummarySource&)> write;
    /// Receives null if the key is missing. Empty if the program does not read the key back.
    std::function<void(const SortedJson&, SummaryFile&)> read = {};
};

/// Returns a key that holds a member of Summary as it is.
template <class T>
SummaryKey memberKey(const char* name, T Summary::*member)
{
    return {name, [member](const SummarySource& s) { return toJsonValue(s.summary.*member); },
            [member](const SortedJson& json, SummaryFile& file) { readJsonValue(json, file.summary.*member); }};
}

/// Like memberKey(), for a list of numbers.
template <class T>
SummaryKey listKey(const char* name, std::vector<T> Summary::*member)
{
    return {name, [member](const SummarySource& s) { return Json(s.summary.*member); },
            [member](const SortedJson& json, SummaryFile& file) {
                for (std::size_t i = 0; json.is_array() && i < json.size(); ++i) {
                    readJsonValue(json[i], (file.summary.*member).emplace_back());
                }
            }};
}

/// Returns the keys in the order in which they are written and read.
const std::vector<SummaryKey>& summaryKeys()
{
    using Source = const SummarySource&;
    using Value = const SortedJson&;
    static const std::vector<SummaryKey> keys{
        {"schema_version", [](Source) { return 1; }},
        {"name", [](Source s) { return s.scenario.name; }},
        {"clock", [](Source s) { return clockName(s.scenario.clock); }},
        {"workload", [](Source s) { return nameOf(s.scenario.workload); }},
        {"protocol", [](Source s) { return s.scenario.protocol.id; }},
        {"workers", [](Source s) { return s.scenario.workers.count; }},
        {"seed", [](Source s) { return s.scenario.seed; }},
        memberKey("outcome", &Summary::outcome),
        memberKey("stopped_by", &Summary::stoppedBy),
        {"reason", [](Source s) { return s.summary.reason.str(); },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.summary.reason.text); }},
        {"failure",
         [](Source s) { return s.summary.outcome == RunState::failed ? toJsonValue(s.summary.failure) : Json(); },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.summary.failure); }},
        {"warnings", [](Source s) { return warningsJson(s.scenario, s.summary); }, readSummaryWarnings},
        {"final", [](Source s) { return finalMetrics(s.summary.final.metrics); }, readFinalMetrics},
        {"mean_model_could_exist", [](Source s) { return s.summary.final.averagedModelAttainable; },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.summary.final.averagedModelAttainable); }},
        {"metric", [](Source s) { return nameOf(s.scenario.evaluation.metric); }},
        memberKey("score", &Summary::score),
        {"score_interval", [](Source s) { return scoreIntervalJson(s.scenario, s.summary); }},
        memberKey("validation_score", &Summary::validationScore),
        {"extra_seconds", [](Source s) { return s.summary.extraTransfer.seconds; },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.summary.extraTransfer.seconds); }},
        {"extra_bytes", [](Source s) { return s.summary.extraTransfer.bytes; },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.summary.extraTransfer.bytes); }},
        memberKey("used_validation", &Summary::usedValidation),
        memberKey("target", &Summary::target),
        {"target_metric", [](Source s) { return nameOf(s.scenario.evaluation.metric); }},
        memberKey("time_to_target_s", &Summary::timeToTargetS),
        memberKey("bytes_to_target", &Summary::bytesToTarget),
        memberKey("steps_to_target", &Summary::stepsToTarget),
        memberKey("messages_to_target", &Summary::messagesToTarget),
        {"evaluation", [](Source s) { return evaluationJson(s.summary.evaluation); }, readEvaluation},
        memberKey("evaluated_worker", &Summary::evaluatedWorker),
        {"topology", [](Source s) { return topologySummaryJson(s.scenario, s.summary); }},
        {"mean_model_accuracy",
         [](Source s) { return s.summary.meanModelAccuracy ? Json(*s.summary.meanModelAccuracy) : omitted(); },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.summary.meanModelAccuracy); }},
        {"waited_s", [](Source s) { return waitingTimes(s.summary.final); }, readWaitingTimes},
        {"class_names", [](Source s) { return s.classNames; }, readClassNames},
        {"classes", [](Source s) { return classTable(s.summary.classes); }},
        {"confusion_matrix",
         [](Source s) { return s.summary.evaluation ? Json(s.summary.evaluation->confusion) : Json(); },
         readConfusionMatrix},
        {"inspection", [](Source s) { return s.inspection ? inspectionJson(*s.inspection) : omitted(); },
         [](Value json, SummaryFile& file) { file.inspection = parseInspection(json); }},
        {"exchanges", [](Source s) { return exchangeTotals(s.summary.exchanges); }},
        listKey("bytes_by_node", &Summary::bytesByNode),
        listKey("busy_s_by_node", &Summary::busySByNode),
        memberKey("seen_test_images", &Summary::seenTestImages),
        listKey("dropped_classes", &Summary::droppedClasses),
        listKey("assumed_classes", &Summary::assumedClasses),
        memberKey("rejected_messages", &Summary::rejectedMessages),
        memberKey("sum_weight_lost", &Summary::sumWeightLost),
        {"sum_weights", [](Source s) { return sumWeightsJson(s.summary.weights); }},
        memberKey("mean_moved", &Summary::meanMoved),
        memberKey("altered_messages", &Summary::alteredMessages),
        memberKey("weighted_sum_moved", &Summary::weightedSumMoved),
        memberKey("sum_weight_waiting", &Summary::sumWeightWaiting),
        memberKey("half_exchanges", &Summary::halfExchanges),
        memberKey("evaluation_share", &Summary::evaluationShare),
        memberKey("wall_seconds", &Summary::wallSeconds),
        memberKey("model_parameters", &Summary::modelParameters),
        memberKey("expected_messages", &Summary::expectedMessages),
        memberKey("expected_bytes", &Summary::expectedBytes),
        memberKey("group_limit", &Summary::groupLimit),
        memberKey("data", &Summary::data),
        {"threads", [](Source s) { return s.summary.threads; }},
        {"versions", [](Source) { return versions(); },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.versions); }},
        {"machine", [](Source) { return platform::cpuDescription(); },
         [](Value json, SummaryFile& file) { readJsonValue(json, file.machine); }},
    };
    return keys;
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
    const SortedJson json = text.size() <= kMaxSummaryBytes ? SortedJson::parse(text, nullptr, false) : SortedJson();
    SummaryFile file;
    file.summary.outcome = RunState::running;
    for (const SummaryKey& key : summaryKeys()) {
        if (key.read) {
            key.read(memberOrNull(json, key.name), file);
        }
    }
    // The states of a run in progress precede `finished` in the enum.
    return file.summary.outcome >= RunState::finished ? std::optional(std::move(file)) : std::nullopt;
}

}  // namespace gossip::io

namespace gossip {

std::string summaryJson(const Scenario& resolved, const Summary& summary, const std::vector<std::string>& classNames,
                        const std::optional<Inspection>& inspection)
{
    nlohmann::ordered_json json;
    for (const io::SummaryKey& key : io::summaryKeys()) {
        nlohmann::ordered_json value = key.write({resolved, summary, classNames, inspection});
        if (!value.is_discarded()) {
            json[key.name] = std::move(value);
        }
    }
    // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

std::optional<Inspection> readInspection(const std::string& folder)
{
    const auto file = io::readSummaryFile(folder);
    return file ? file->inspection : std::nullopt;
}

}  // namespace gossip
