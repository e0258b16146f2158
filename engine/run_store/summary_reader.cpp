// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/summary_reader.h"

#include "metrics/run_state_names.h"
#include "spec/enum_names.h"

#include <gossip/metrics/class_scores.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <string>
#include <utility>

namespace gossip::exporters {

namespace {

using SortedJson = nlohmann::json;

constexpr std::size_t kMaxSummaryClasses = 1000;
constexpr std::size_t kMaxSummaryStringBytes = 2000;

/// Returns the member \p key of \p object, or a null value if there is none.
const SortedJson& memberOrNull(const SortedJson& object, const char* key)
{
    static const SortedJson none;
    const auto found = object.is_object() ? object.find(key) : object.end();
    return object.is_object() && found != object.end() ? *found : none;
}

std::optional<double> asNumber(const SortedJson& value)
{
    return value.is_number() ? std::optional(value.get<double>()) : std::nullopt;
}

std::optional<std::uint64_t> asCount(const SortedJson& value)
{
    return value.is_number_unsigned() ? std::optional(value.get<std::uint64_t>()) : std::nullopt;
}

std::string asString(const SortedJson& value)
{
    return value.is_string() && value.get_ref<const std::string&>().size() <= kMaxSummaryStringBytes
               ? value.get<std::string>()
               : std::string();
}

/// Parses a final run state. Returns nullopt for the states of a run in progress, which precede `finished` in the enum.
std::optional<RunState> parseOutcome(const std::string& name)
{
    const std::optional<RunState> state = enumFromName<RunState>(name);
    return state >= RunState::finished ? state : std::nullopt;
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
            counts.push_back(asCount(cell).value_or(0));
        }
    }
    return confusion;
}

/// Computes the balanced accuracy, which versions up to 0.2 did not write.
double meanRecall(const std::vector<ClassScore>& classes)
{
    double sum = 0.0;
    double known = 0.0;
    for (const ClassScore& score : classes) {
        sum += score.recall.value_or(0.0);
        known += score.recall ? 1.0 : 0.0;
    }
    return sum / std::max(known, 1.0);
}

std::optional<PrecisionChoice> parsePrecisionChoice(const SortedJson& json)
{
    const std::optional<Precision> used = enumFromName<Precision>(asString(memberOrNull(json, "used")));
    if (!used) {
        return std::nullopt;
    }
    return PrecisionChoice{.used = *used,
                           .wasAutomatic = memberOrNull(json, "was_automatic") == true,
                           .f32Ms = asNumber(memberOrNull(json, "f32_step_ms")).value_or(0.0),
                           .bf16Ms = asNumber(memberOrNull(json, "bf16_step_ms")).value_or(0.0)};
}

void readEvaluation(const SortedJson& json, RunFiles& files, Summary& summary)
{
    const SortedJson& names = memberOrNull(json, "class_names");
    if (!names.is_array() || names.empty() || names.size() > kMaxSummaryClasses) {
        return;
    }
    for (const SortedJson& name : names) {
        files.classNames.push_back(asString(name));
    }
    const auto accuracy = asNumber(memberOrNull(memberOrNull(json, "evaluation"), "test_accuracy"));
    auto confusion = parseConfusionMatrix(memberOrNull(json, "confusion_matrix"), files.classNames.size());
    if (!accuracy || confusion.empty()) {
        return;
    }
    summary.evaluation = Evaluation{asNumber(memberOrNull(memberOrNull(json, "evaluation"), "test_loss")).value_or(0.0),
                                    *accuracy, std::move(confusion)};
    summary.classes = classScores(summary.evaluation->confusion, files.classNames);
    summary.evaluation->balancedAccuracy = asNumber(memberOrNull(memberOrNull(json, "evaluation"), "balanced_accuracy"))
                                               .value_or(meanRecall(summary.classes));
}

}  // namespace

void readSummary(const std::string& bytes, RunFiles& files)
{
    const SortedJson json = bytes.size() <= kMaxSummaryBytes ? SortedJson::parse(bytes, nullptr, false) : SortedJson();
    const auto outcome = parseOutcome(asString(memberOrNull(json, "outcome")));
    if (!outcome) {
        files.readWarnings.push_back(
            {GOSSIP_TEXT("%1 is not one that a run writes; it was left out."), {"summary.json"}});
        return;
    }
    Summary summary;
    summary.outcome = *outcome;
    summary.reason = {asString(memberOrNull(json, "reason")), {}};
    summary.stoppedBy = asString(memberOrNull(json, "stopped_by"));
    summary.failure = enumFromName<FailureKind>(asString(memberOrNull(json, "failure"))).value_or(FailureKind::other);
    if (!files.records.empty()) {
        summary.final = files.records.back();
    }
    summary.exchanges = files.exchanges;
    summary.target = asNumber(memberOrNull(json, "target")).value_or(0.0);
    summary.timeToTargetS = asNumber(memberOrNull(json, "time_to_target_s"));
    summary.bytesToTarget = asCount(memberOrNull(json, "bytes_to_target"));
    summary.stepsToTarget = asCount(memberOrNull(json, "steps_to_target"));
    summary.meanModelAccuracy = asNumber(memberOrNull(json, "mean_model_accuracy"));
    summary.evaluationShare = asNumber(memberOrNull(json, "evaluation_share")).value_or(0.0);
    summary.wallSeconds = asNumber(memberOrNull(json, "wall_seconds")).value_or(0.0);
    summary.rejectedMessages = asCount(memberOrNull(json, "rejected_messages")).value_or(0);
    summary.sumWeightLost = asNumber(memberOrNull(json, "sum_weight_lost")).value_or(0.0);
    summary.alteredMessages = asCount(memberOrNull(json, "altered_messages")).value_or(0);
    summary.weightedSumMoved = asNumber(memberOrNull(json, "weighted_sum_moved")).value_or(0.0);
    summary.meanMoved = asNumber(memberOrNull(json, "mean_moved"));
    summary.sumWeightWaiting = asNumber(memberOrNull(json, "sum_weight_waiting")).value_or(0.0);
    summary.halfExchanges = asCount(memberOrNull(json, "half_exchanges")).value_or(0);
    summary.modelParameters = std::size_t(asCount(memberOrNull(json, "model_parameters")).value_or(0));
    summary.expectedMessages = asNumber(memberOrNull(json, "expected_messages")).value_or(0.0);
    summary.expectedBytes = asNumber(memberOrNull(json, "expected_bytes")).value_or(0.0);
    summary.groupLimit = asNumber(memberOrNull(json, "group_limit"));
    summary.precision = parsePrecisionChoice(memberOrNull(json, "precision"));
    summary.data = asString(memberOrNull(json, "data"));
    readEvaluation(json, files, summary);
    files.versions = asString(memberOrNull(json, "versions"));
    files.machine = asString(memberOrNull(json, "machine"));
    files.summary = std::move(summary);
}

}  // namespace gossip::exporters
