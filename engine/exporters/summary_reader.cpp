// SPDX-License-Identifier: GPL-3.0-or-later
#include "exporters/summary_reader.h"

#include "core/names.h"

#include <gossip/run.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <string>
#include <utility>

namespace gossip::exporters {

namespace {

using SortedJson = nlohmann::json;

constexpr std::size_t kMostClasses = 1000;
constexpr std::size_t kMostText = 2000;  // bytes

/// A value of an object; null where there is none.
const SortedJson& at(const SortedJson& object, const char* key)
{
    static const SortedJson none;
    const auto found = object.is_object() ? object.find(key) : object.end();
    return object.is_object() && found != object.end() ? *found : none;
}

std::optional<double> number(const SortedJson& value)
{
    return value.is_number() ? std::optional(value.get<double>()) : std::nullopt;
}

std::optional<std::uint64_t> count(const SortedJson& value)
{
    return value.is_number_unsigned() ? std::optional(value.get<std::uint64_t>()) : std::nullopt;
}

std::string text(const SortedJson& value)
{
    return value.is_string() && value.get_ref<const std::string&>().size() <= kMostText ? value.get<std::string>()
                                                                                        : std::string();
}

/// Of a run that is over: the states before are those of one under way.
std::optional<RunState> outcomeOf(const std::string& name)
{
    const std::optional<RunState> state = valueOf<RunState>(name);
    return state >= RunState::finished ? state : std::nullopt;
}

/// Square, of so many classes; empty when it is anything else.
std::vector<std::vector<std::uint64_t>> confusionOf(const SortedJson& rows, std::size_t classes)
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
            counts.push_back(count(cell).value_or(0));
        }
    }
    return confusion;
}

/// The balanced accuracy, which versions up to 0.2 did not write.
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

std::optional<PrecisionFinding> precisionOf(const SortedJson& json)
{
    const std::optional<Precision> used = valueOf<Precision>(text(at(json, "used")));
    if (!used) {
        return std::nullopt;
    }
    return PrecisionFinding{.used = *used,
                            .wasAutomatic = at(json, "was_automatic") == true,
                            .f32Ms = number(at(json, "f32_step_ms")).value_or(0.0),
                            .bf16Ms = number(at(json, "bf16_step_ms")).value_or(0.0)};
}

void readEvaluation(const SortedJson& json, RunFiles& files, Summary& summary)
{
    const SortedJson& names = at(json, "class_names");
    if (!names.is_array() || names.empty() || names.size() > kMostClasses) {
        return;
    }
    for (const SortedJson& name : names) {
        files.classNames.push_back(text(name));
    }
    const auto accuracy = number(at(at(json, "evaluation"), "test_accuracy"));
    auto confusion = confusionOf(at(json, "confusion_matrix"), files.classNames.size());
    if (!accuracy || confusion.empty()) {
        return;
    }
    summary.evaluation =
        Evaluation{number(at(at(json, "evaluation"), "test_loss")).value_or(0.0), *accuracy, std::move(confusion)};
    summary.classes = classScores(summary.evaluation->confusion, files.classNames);
    summary.evaluation->balancedAccuracy =
        number(at(at(json, "evaluation"), "balanced_accuracy")).value_or(meanRecall(summary.classes));
}

}  // namespace

void readSummary(const std::string& bytes, RunFiles& files)
{
    const SortedJson json = bytes.size() <= kMostSummaryBytes ? SortedJson::parse(bytes, nullptr, false) : SortedJson();
    const auto outcome = outcomeOf(text(at(json, "outcome")));
    if (!outcome) {
        files.damages.push_back({GOSSIP_TEXT("%1 is not one that a run writes; it was left out."), {"summary.json"}});
        return;
    }
    Summary summary;
    summary.outcome = *outcome;
    summary.reason = {text(at(json, "reason")), {}};
    summary.stoppedBy = text(at(json, "stopped_by"));
    summary.failure = valueOf<FailureKind>(text(at(json, "failure"))).value_or(FailureKind::other);
    if (!files.records.empty()) {
        summary.final = files.records.back();
    }
    summary.exchanges = files.exchanges;
    summary.target = number(at(json, "target")).value_or(0.0);
    summary.timeToTargetS = number(at(json, "time_to_target_s"));
    summary.bytesToTarget = count(at(json, "bytes_to_target"));
    summary.stepsToTarget = count(at(json, "steps_to_target"));
    summary.meanModelAccuracy = number(at(json, "mean_model_accuracy"));
    summary.evaluationShare = number(at(json, "evaluation_share")).value_or(0.0);
    summary.wallSeconds = number(at(json, "wall_seconds")).value_or(0.0);
    summary.rejectedMessages = count(at(json, "rejected_messages")).value_or(0);
    summary.sumWeightLost = number(at(json, "sum_weight_lost")).value_or(0.0);
    summary.alteredMessages = count(at(json, "altered_messages")).value_or(0);
    summary.weightedSumMoved = number(at(json, "weighted_sum_moved")).value_or(0.0);
    summary.meanMoved = number(at(json, "mean_moved"));
    summary.sumWeightWaiting = number(at(json, "sum_weight_waiting")).value_or(0.0);
    summary.halfExchanges = count(at(json, "half_exchanges")).value_or(0);
    summary.modelParameters = std::size_t(count(at(json, "model_parameters")).value_or(0));
    summary.expectedMessages = number(at(json, "expected_messages")).value_or(0.0);
    summary.expectedBytes = number(at(json, "expected_bytes")).value_or(0.0);
    summary.groupLimit = number(at(json, "group_limit"));
    summary.precision = precisionOf(at(json, "precision"));
    summary.data = text(at(json, "data"));
    readEvaluation(json, files, summary);
    files.versions = text(at(json, "versions"));
    files.machine = text(at(json, "machine"));
    files.summary = std::move(summary);
}

}  // namespace gossip::exporters
