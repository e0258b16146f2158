// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/comparison_result.h"

#include "engine/compare/plan/larger_model.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/result/measurement.h"
#include "engine/compare/result/pace.h"
#include "engine/compare/result/recommendation.h"
#include "engine/compare/result/sweep.h"
#include "engine/compare/result/verdict.h"
#include "engine/compare/trial_metrics.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/fingerprint.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace gossip {

namespace {

using compare::VariantEvidence;
using VariantRows = std::vector<const TrialResult*>;

/// Appends \p second to the comma-separated name \p first, which may be empty.
LocalizedText joinedName(const LocalizedText& first, TextArgument second)
{
    if (first.text.empty()) {
        return {"%1", {std::move(second)}};
    }
    return {GOSSIP_TEXT("%1, %2"), {first, std::move(second)}};
}

/// Returns the network settings of \p variant by the index of their key, as far as they are not the scenario's.
std::map<std::size_t, std::string> networkOf(const ComparisonPlan& plan, const Variant& variant)
{
    std::map<std::size_t, std::string> settings;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (plan.keys[i].starts_with("network.") && !variant.values[i].empty()) {
            settings[i] = variant.values[i];
        }
    }
    return settings;
}

/// See ComparisonResult::networkKeys.
std::vector<std::size_t> crossedNetworkKeys(const ComparisonPlan& plan)
{
    std::map<std::map<std::size_t, std::string>, std::set<std::string>> protocolsByNetwork;
    for (const Variant& variant : plan.variants) {
        protocolsByNetwork[networkOf(plan, variant)].insert(variant.protocol);
    }
    if (protocolsByNetwork.size() < 2 || plan.protocols.size() < 2) {
        return {};
    }
    std::set<std::size_t> keys;
    for (const auto& [network, protocols] : protocolsByNetwork) {
        if (protocols.size() < plan.protocols.size()) {
            return {};
        }
        for (const auto& [key, value] : network) {
            keys.insert(key);
        }
    }
    return {keys.begin(), keys.end()};
}

bool isProtocolOverride(const std::string& key)
{
    return key.starts_with("protocol_overrides.");
}

/// Returns true if the value of \p variant for `plan.keys[key]` tells it from another variant of the same name.
bool isDistinguishingValue(const ComparisonPlan& plan, const Variant& variant, std::size_t key)
{
    if (variant.values[key].empty() || compare::isRunSizeKey(plan, plan.keys[key])) {
        return false;
    }
    // An override belongs to one protocol, and so only tells the variants of that protocol apart.
    const bool isOverride = isProtocolOverride(plan.keys[key]);
    return std::ranges::any_of(plan.variants, [&](const Variant& other) {
        const bool isComparable = other.name == variant.name && (!isOverride || other.protocol == variant.protocol);
        return isComparable && other.values[key] != variant.values[key];
    });
}

/// Returns a key with its value as a part of the name of a variant of \p protocol, such as "Latency 20 ms".
LocalizedText settingInName(const std::string& protocol, const std::string& key, const std::string& json)
{
    const LocalizedText label =
        isProtocolOverride(key) ? LocalizedText{describeKey(key).label, {}} : settingLabel(protocol, key);
    return {"%1 %2", {label, valueLabel(key, json)}};
}

/// Names a variant by what distinguishes it from the others, apart from its traffic budget.
/// \param omittedKeys  Indices into `plan.keys` that are left out too.
LocalizedText seriesName(const ComparisonPlan& plan, const Variant& variant,
                         const std::vector<std::size_t>& omittedKeys)
{
    const TextArgument protocol = translatable(findProtocol(variant.protocol)->label);
    LocalizedText name;
    if (!variant.name.empty()) {
        name = joinedName(name, variant.name);
    }
    const bool needsProtocol = std::ranges::any_of(plan.variants, [&](const Variant& other) {
        const bool couldBeConfused = variant.name.empty() || other.name == variant.name;
        return couldBeConfused && other.protocol != variant.protocol;
    });
    if (needsProtocol) {
        name = joinedName(name, protocol);
    }
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const std::string& key = plan.keys[i];
        const bool isOmitted = std::ranges::count(omittedKeys, i) > 0;
        const bool followsFromBudget = variant.trafficBudget > 0.0 && key == exchangeRateKey(variant.protocol);
        if (!isOmitted && !followsFromBudget && isDistinguishingValue(plan, variant, i)) {
            name = joinedName(name, settingInName(variant.protocol, key, variant.values[i]));
        }
    }
    return name.text.empty() ? joinedName(name, protocol) : name;
}

/// Returns each run's value by its seed. The result is empty unless every run has a finite value, because the mean of
/// the others would be too optimistic.
SeedValues valuesBySeed(const VariantRows& rows,
                        const std::function<std::optional<double>(const TrialResult&)>& valueOf)
{
    SeedValues values;
    for (const TrialResult* row : rows) {
        const std::optional<double> value = valueOf(*row);
        if (!value || !std::isfinite(*value)) {
            return {};
        }
        values[row->seed] = *value;
    }
    return values;
}

std::optional<Estimate> meanOverSeeds(const SeedValues& values, double maximum = HUGE_VAL)
{
    if (values.empty()) {
        return std::nullopt;
    }
    Estimate estimate = estimateMean(values);
    if (estimate.interval) {  // No metric can be negative.
        estimate.interval->low = std::max(0.0, estimate.interval->low);
        estimate.interval->high = std::min(maximum, estimate.interval->high);
    }
    return estimate;
}

/// Reads how the score of each run depends on the single test samples.
Result<void> readScores(const ComparisonPlan& plan, const VariantRows& rows, const std::string& folder,
                        VariantEvidence& evidence)
{
    for (const TrialResult* row : rows) {
        const std::string runFolder = trialFolder(folder, plan.runs[row->run]);
        GOSSIP_TRY_ASSIGN(std::vector<ModelPredictions> models, readPredictions(runFolder));
        // The output model, whose `worker` is -1, comes first. It counts only if the run has scored no local model.
        if (models.back().worker >= 0) {
            std::erase_if(models, [](const ModelPredictions& model) { return model.worker < 0; });
        }
        if (!evidence.testLabels.empty() && evidence.testLabels != models.front().test.labels) {
            return error(GOSSIP_TEXT("%1 used different data from the earlier runs, so they cannot be compared"),
                         {runFolder});
        }
        evidence.testLabels = models.front().test.labels;
        evidence.testSet = data::DatasetFingerprint::testSamplesIn(row->data);
        for (const ModelPredictions& model : models) {
            compare::addScaled(evidence.scores[row->seed],
                               compare::measureScore(model.test, plan.firstScenario.evaluation.metric),
                               1.0 / double(models.size()));
        }
    }
    return {};
}

/// Adds each kind of sentence that any of \p rows has, with the numbers of the first run that has it.
void addFirstOfEachKind(const VariantRows& rows, std::vector<LocalizedText> TrialResult::*sentences,
                        const LocalizedText& variantName, std::vector<LocalizedText>& all)
{
    std::set<std::string> kinds;
    for (const TrialResult* row : rows) {
        for (const LocalizedText& sentence : row->*sentences) {
            if (kinds.insert(sentence.text).second) {
                all.push_back({GOSSIP_TEXT("%1: %2"), {variantName, sentence}});
            }
        }
    }
}

void addVariantWarnings(const VariantRows& rows, VariantResult& result)
{
    const auto warnIf = [&](const char* text, const std::function<bool(const TrialResult&)>& holds) {
        const auto count = std::ranges::count_if(rows, [&](const TrialResult* row) { return holds(*row); });
        if (count > 0) {
            result.warnings.push_back({text, {result.name, std::to_string(count), std::to_string(rows.size())}});
        }
    };
    warnIf(GOSSIP_TEXT("%1 gets no verdict: it diverged in %2 of %3 runs."),
           [](const TrialResult& row) { return row.outcome == RunState::failed && row.stoppedBy != StoppedBy::rule; });
    if (const auto failed = std::ranges::find(rows, StoppedBy::rule, &TrialResult::stoppedBy); failed != rows.end()) {
        result.hasRuleError = true;
        result.warnings.push_back({GOSSIP_TEXT("%1 gets no verdict. %2"), {result.name, (*failed)->reason}});
    }
    warnIf(GOSSIP_TEXT("%1: the exported model failed to learn in %2 of %3 runs."), &TrialResult::hasNotLearned);
    warnIf(GOSSIP_TEXT("%1 stalled in %2 of %3 runs."),
           [](const TrialResult& row) { return row.stoppedBy == StoppedBy::stall; });
    warnIf(GOSSIP_TEXT("%1 never communicated in %2 of %3 runs."), [](const TrialResult& row) {
        return row.outcome != RunState::failed && findProtocol(row.protocol)->exchanges && row.messages == 0;
    });
    addFirstOfEachKind(rows, &TrialResult::warnings, result.name, result.warnings);
    addFirstOfEachKind(rows, &TrialResult::notes, result.name, result.notes);
    const double budget = result.variant.trafficBudget;
    if (budget > 0.0 && result.bytesSent && std::abs(result.bytesSent->mean - budget) > kTrafficTolerance * budget) {
        result.warnings.push_back(
            {GOSSIP_TEXT("%1 missed its traffic budget: at the closest exchange rate it sent %2."),
             {result.name, formatBytes(result.bytesSent->mean)}});
    }
}

/// Returns when two \p evaluations in a row first had \p accuracy, as the target requires, or else the time of the last
/// one. There must be at least one.
double timeToAccuracy(const std::vector<CurvePoint>& evaluations, double accuracy)
{
    const auto first = std::ranges::adjacent_find(evaluations, [accuracy](const CurvePoint& a, const CurvePoint& b) {
        return std::min(a.accuracy, b.accuracy) >= accuracy;
    });
    return first != evaluations.end() ? first->timeS : evaluations.back().timeS;
}

/// See VariantResult::timesToAccuracy. The accuracies are evenly spaced below \p target, and those that every run has
/// from the start are left out. Some run must have reached the target.
std::vector<TimeToAccuracy> meanTimesToAccuracy(const VariantResult& variant, double target)
{
    // The number of levels only sets how finely the chart draws the line.
    constexpr int kLevels = 18;
    std::vector<std::vector<CurvePoint>> runs = variant.curves;
    for (std::vector<CurvePoint>& run : runs) {
        std::erase_if(run, [](const CurvePoint& point) { return !std::isfinite(point.accuracy); });
    }
    std::erase_if(runs, [](const std::vector<CurvePoint>& run) { return run.empty(); });
    std::vector<TimeToAccuracy> times;
    for (int level = 0; level < kLevels; ++level) {
        const double accuracy = target * double(level) / kLevels;
        SeedValues timesS;
        for (std::size_t run = 0; run < runs.size(); ++run) {
            timesS[run] = timeToAccuracy(runs[run], accuracy);
        }
        if (const std::optional<Estimate> timeS = meanOverSeeds(timesS); timeS && timeS->mean > 0.0) {
            times.push_back({*timeS, accuracy});
        }
    }
    times.push_back({*variant.timeToTargetS, target});
    return times;
}

/// Returns when the output model of \p row first met \p target in two evaluations in a row.
std::optional<double> averagedTimeToTarget(const TrialResult& row, double target)
{
    if (row.validationScore) {
        return std::nullopt;  // The target refers to the validation data, on which only the local models are scored.
    }
    std::vector<CurvePoint> evaluations = row.curve;
    std::erase_if(evaluations, [](const CurvePoint& point) { return !std::isfinite(point.accuracy); });
    const auto first = std::ranges::adjacent_find(evaluations, [target](const CurvePoint& a, const CurvePoint& b) {
        return a.averagedAccuracy >= target && b.averagedAccuracy >= target;
    });
    if (first == evaluations.end()) {
        return std::nullopt;
    }
    return first->timeS;
}

/// See VariantResult::hasLostTarget. The mean decides, so that one unlucky last evaluation does not.
bool hasLostTarget(const VariantRows& rows, double target)
{
    if (std::ranges::none_of(rows, &TrialResult::hasLostTarget)) {
        return false;
    }
    SeedValues finalScores;
    for (const TrialResult* row : rows) {
        if (row->timeToTargetS) {
            finalScores[row->seed] = row->validationScore.value_or(row->score.value_or(0.0));
        }
    }
    return isClearlyBelowTarget(estimateMean(finalScores).mean, target);
}

/// Returns the time to the target, or a lower bound of it if the run missed the target.
/// \param limitS  The time limit of the runs, or 0 if they have none.
double timeToTargetOrEnd(const TrialResult& row, double limitS)
{
    if (row.timeToTargetS) {
        return *row.timeToTargetS;
    }
    // Only the total time of centralized training includes the upload of the data.
    const bool usesTotalTime = row.curve.empty() || row.protocol == kCentralizedId;
    const double endS = usesTotalTime ? row.timeS : row.curve.back().timeS;
    // A run that has stalled or diverged would not have reached the target in the rest of its time either.
    const bool hasGivenUp = row.outcome == RunState::failed || row.stoppedBy == StoppedBy::stall;
    return hasGivenUp ? std::max(endS, limitS) : endS;
}

/// Returns the traffic to the target, or a lower bound of it if the run missed the target.
std::optional<double> bytesToTargetOrEnd(const TrialResult& row)
{
    if (row.bytesToTarget || row.curve.empty()) {
        return row.bytesToTarget;
    }
    return double(row.curve.back().bytes);
}

/// Returns the time between the evaluation that reached the target and the one before it, or 0 if none reached it.
double evaluationIntervalAtTarget(const TrialResult& row)
{
    constexpr double kRoundingS = 1e-6;
    if (!row.timeToTargetS) {
        return 0.0;
    }
    double previousS = 0.0;
    double intervalS = 0.0;
    for (const CurvePoint& point : row.curve) {
        if (std::isfinite(point.accuracy) && point.timeS - kRoundingS <= *row.timeToTargetS) {
            intervalS = point.timeS - previousS;
            previousS = point.timeS;
        }
    }
    return intervalS;
}

/// Sets the parts of \p result and \p evidence that concern the target accuracy.
void measureTarget(const ComparisonPlan& plan, const VariantRows& rows, VariantResult& result,
                   VariantEvidence& evidence)
{
    const double limitS = plan.firstScenario.stop.seconds;
    evidence.timesS = valuesBySeed(rows, [limitS](const TrialResult& row) { return timeToTargetOrEnd(row, limitS); });
    for (const TrialResult* row : rows) {
        evidence.resolutionS += evaluationIntervalAtTarget(*row) / double(rows.size());
    }
    const double target = plan.firstScenario.effectiveTargetAccuracy();
    result.hasLostTarget = hasLostTarget(rows, target);
    if (target > 0.0) {
        result.averagedTimeToTargetS = meanOverSeeds(
            valuesBySeed(rows, [target](const TrialResult& row) { return averagedTimeToTarget(row, target); }));
    }
    if (result.reached > 0 && !evidence.timesS.empty()) {
        result.timeToTargetS = meanOverSeeds(evidence.timesS);
        result.timesToAccuracy = meanTimesToAccuracy(result, target);
        // Each run's time is rounded up to an evaluation. In a mean of n runs, the spread of that error falls by √n.
        result.resolutionS = evidence.resolutionS / std::sqrt(double(rows.size()));
        result.bytesToTarget = meanOverSeeds(valuesBySeed(rows, bytesToTargetOrEnd));
    }
}

/// Returns the result of \p rows, which are runs like \p firstRun, and fills \p evidence with the values behind it.
/// \param comparison  Supplies the plan, and the keys that the names leave out.
VariantResult measureVariant(const ComparisonResult& comparison, const Trial& firstRun, const VariantRows& rows,
                             const std::string& folder, VariantEvidence& evidence)
{
    const ComparisonPlan& plan = comparison.plan;
    VariantResult result;
    result.firstRun = firstRun;
    result.variant = plan.variants[firstRun.variant];
    result.name = compare::variantName(plan, result.variant);
    result.series = seriesName(plan, result.variant, comparison.networkKeys);
    result.line = comparison.sweptKey ? seriesName(plan, result.variant, {*comparison.sweptKey}) : result.series;
    for (const TrialResult* row : rows) {
        result.curves.push_back(row->curve);
        if (row->timeToTargetS) {
            ++result.reached;
        }
    }
    result.runs = int(rows.size());
    result.waitedShare = meanOverSeeds(valuesBySeed(rows, &TrialResult::waitedShare), 1.0);
    if (plan.hasLargerModel) {
        addVariantWarnings(rows, result);
        result.notes.clear();  // The steps per exchange already show that links were full.
        result.pace = compare::measurePace(plan, rows, result);
        return result;
    }
    evidence.distances = valuesBySeed(rows, std::bind_front(compare::meanOfLastHalf, &CurvePoint::consensusDistance));
    result.consensusDistance = meanOverSeeds(evidence.distances);
    if (plan.firstScenario.workload == Workload::averaging) {
        evidence.distances = valuesBySeed(rows, std::bind_front(compare::meanOfLastHalf, &CurvePoint::averagingError));
        result.averagingError = meanOverSeeds(evidence.distances);
    }
    result.lowestScore = meanOverSeeds(valuesBySeed(rows, &TrialResult::lowestLocalScore), 1.0);
    result.averagedScore = meanOverSeeds(valuesBySeed(rows, &TrialResult::averagedScore), 1.0);
    result.messagesSent =
        meanOverSeeds(valuesBySeed(rows, [](const TrialResult& row) { return double(row.messages); }));
    result.bytesSent = meanOverSeeds(valuesBySeed(rows, &TrialResult::bytesSent));
    result.timeS = meanOverSeeds(valuesBySeed(rows, &TrialResult::timeS));
    measureTarget(plan, rows, result, evidence);
    addVariantWarnings(rows, result);
    const SeedValues scores = valuesBySeed(rows, &TrialResult::score);
    if (plan.searches && !comparison.isComplete) {
        // The window asks again after every run, and reading the predictions each time would slow the search down.
        result.score = meanOverSeeds(scores, 1.0);
    } else if (!scores.empty()) {
        const Result<void> read = readScores(plan, rows, folder, evidence);
        if (read) {
            result.score = compare::estimateOverSeeds(evidence.scores, evidence.testLabels);
        } else {
            result.warnings.push_back({GOSSIP_TEXT("%1: %2"), {result.name, read.error().message}});
        }
    }
    return result;
}

/// Returns the ended runs that differ from \p firstRun only in their seed, and are no tuning runs.
VariantRows rowsLike(const ComparisonOutcome& outcome, const Trial& firstRun)
{
    VariantRows rows;
    for (const TrialResult& row : outcome.rows) {
        const Trial& run = outcome.plan.runs[row.run];
        if (!run.isTuning && run.variant == firstRun.variant && run.tuned == firstRun.tuned) {
            rows.push_back(&row);
        }
    }
    return rows;
}

/// Sets the variants of a comparison without a search. Returns the values behind each.
std::vector<VariantEvidence> measureVariants(ComparisonResult& result, const ComparisonOutcome& outcome,
                                             const std::string& folder)
{
    const ComparisonPlan& plan = outcome.plan;
    std::vector<VariantEvidence> evidence(plan.variants.size());
    for (std::size_t i = 0; i < plan.variants.size(); ++i) {
        // A tuned comparison of version 3.0 that was stopped early may have no run of a variant.
        const auto found = std::ranges::find(plan.runs, i, &Trial::variant);
        const Trial firstRun = found != plan.runs.end() ? *found : compare::untunedTrial(plan, i);
        result.variants.push_back(measureVariant(result, firstRun, rowsLike(outcome, firstRun), folder, evidence[i]));
    }
    return evidence;
}

/// Sets the points of a search. Returns the values behind each.
std::vector<VariantEvidence> measurePoints(ComparisonResult& result, const ComparisonOutcome& outcome,
                                           const std::string& folder)
{
    std::vector<VariantEvidence> evidence;
    for (const Trial& run : outcome.plan.runs) {
        if (run.isTuning || run.seed != outcome.plan.seeds.front()) {
            continue;
        }
        VariantRows rows = rowsLike(outcome, run);
        if (rows.size() < outcome.plan.seeds.size()) {
            rows.clear();
        }
        result.points.push_back(measureVariant(result, run, rows, folder, evidence.emplace_back()));
    }
    return evidence;
}

/// Makes each variant of a search its recommended point. Returns the values behind each.
std::vector<VariantEvidence> adoptRecommendedPoints(ComparisonResult& result,
                                                    const std::vector<VariantEvidence>& pointEvidence)
{
    std::vector<VariantEvidence> evidence(result.plan.variants.size());
    for (std::size_t i = 0; i < evidence.size(); ++i) {
        result.variants.push_back(measureVariant(result, compare::untunedTrial(result.plan, i), {}, {}, evidence[i]));
    }
    for (std::size_t i = 0; i < result.points.size(); ++i) {
        const VariantResult& point = result.points[i];
        if (result.isRecommended(point)) {
            result.variants[point.firstRun.variant] = point;
            evidence[point.firstRun.variant] = pointEvidence[i];
        }
    }
    return evidence;
}

/// Returns the variants that compete, the best first: those with a result and the largest traffic budget. If the
/// protocols meet on several networks, only those on the last one do, because the best network would win otherwise.
std::vector<std::size_t> rankedVariants(const ComparisonResult& result)
{
    std::vector<std::size_t> order;
    double budget = 0.0;
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        if (result.qualityOf(result.variants[i])) {
            order.push_back(i);
            budget = std::max(budget, result.variants[i].variant.trafficBudget);
        }
    }
    std::erase_if(order, [&](std::size_t i) { return result.variants[i].variant.trafficBudget != budget; });
    if (!order.empty() && !result.networkKeys.empty()) {
        const auto last = networkOf(result.plan, result.variants[order.back()].variant);
        std::erase_if(order, [&](std::size_t i) { return networkOf(result.plan, result.variants[i].variant) != last; });
    }
    const auto standingOf = [&result](std::size_t i) {
        const std::optional<Estimate> time = result.variants[i].timeToKeptTargetS();
        return Standing{.timeToTargetS = time ? std::optional(time->mean) : std::nullopt,
                        .quality = result.qualityOf(result.variants[i])->mean};
    };
    std::ranges::stable_sort(order, [&](std::size_t first, std::size_t second) {
        return ranksBefore(standingOf(first), standingOf(second), result.quality());
    });
    return order;
}

/// Returns the network and the traffic budget on which the leader competes. It is empty if all variants compete.
LocalizedText verdictCondition(const ComparisonResult& result)
{
    const Variant& leader = result.variants[*result.leader].variant;
    LocalizedText condition;
    for (const std::size_t i : result.networkKeys) {
        const std::string& key = result.plan.keys[i];
        const std::string json =
            leader.values[i].empty() ? fieldValue(result.plan.scenario.scenario(), key) : leader.values[i];
        condition = joinedName(condition, LocalizedText{"%1 %2", {keyLabel(key), valueLabel(key, json)}});
    }
    if (leader.trafficBudget > 0.0) {
        const LocalizedText traffic{GOSSIP_TEXT("%1 of traffic"), {formatBytes(leader.trafficBudget)}};
        condition = joinedName(condition, traffic);
    }
    return condition;
}

/// The target is timed on the workers' own models. Those of gossip lag behind their average, which is what gets
/// exported, whereas in Local SGD they are the average. Where that matters, the result gives both times.
void addAveragedModelNote(ComparisonResult& result, const std::vector<VariantEvidence>& evidence)
{
    constexpr double kClearlySooner = 0.8;
    std::vector<LocalizedText> times;
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        const VariantResult& variant = result.variants[i];
        if (!variant.averagedTimeToTargetS || variant.hasLostTarget) {
            continue;
        }
        const double averagedS = variant.averagedTimeToTargetS->mean;
        const double ownS = variant.timeToTargetS ? variant.timeToTargetS->mean : HUGE_VAL;
        if (averagedS < kClearlySooner * ownS && ownS - averagedS > evidence[i].resolutionS) {
            const LocalizedText time{GOSSIP_TEXT("%1 s"), {formatSeconds(averagedS, variant.resolutionS)}};
            times.push_back({GOSSIP_TEXT("%1 for %2"), {time, variant.name}});
        }
    }
    if (!times.empty()) {
        const std::string target = formatCompactPercent(result.plan.firstScenario.effectiveTargetAccuracy());
        result.notes.push_back({GOSSIP_TEXT("The averaged model reaches %1 before the workers’ own models: %2."),
                                {target, joinedTexts(GOSSIP_TEXT("%1; %2"), times)}});
    }
}

/// See ComparisonResult::ranksByTime. While a search goes on, any of its points counts.
bool isRankedByTime(const ComparisonResult& result)
{
    // A target that the untrained model meets says nothing about speed.
    const auto takesTime = [](const VariantResult& variant) {
        return variant.timeToKeptTargetS().value_or(Estimate()).mean > 0.0;
    };
    if (!result.isComplete && std::ranges::any_of(result.points, takesTime)) {
        return true;
    }
    return result.leader && takesTime(result.variants[*result.leader]);
}

LocalizedText undecidedVerdict(const ComparisonOutcome& outcome)
{
    return {outcome.plan.searches ? GOSSIP_TEXT("Nothing is decided yet: %1 of about %2 runs have finished.")
                                  : GOSSIP_TEXT("Nothing is decided yet: %1 of %2 runs have finished."),
            {std::to_string(outcome.rows.size()), std::to_string(outcome.plan.totalRuns)}};
}

/// Sets the verdict of a complete comparison, and what goes with it.
void decide(ComparisonResult& result, const std::vector<VariantEvidence>& evidence,
            const std::vector<VariantEvidence>& pointEvidence)
{
    const compare::Verdict verdict = compare::verdictOf(result, evidence);
    result.hasWinner = verdict.hasWinner;
    result.verdict = verdict.text;
    if (!result.leader) {
        return;
    }
    if (result.plan.searches && compare::shareTestSet(result, evidence)) {
        const compare::Recommendation advice = compare::recommendationOf(result, evidence, pointEvidence);
        result.recommended = advice.variant;
        result.verdict = advice.headline;
        result.explanation = advice.explanation;
    }
    const LocalizedText condition = verdictCondition(result);
    if (!condition.text.empty()) {
        result.verdict = {GOSSIP_TEXT("%1 — %2"), {condition, result.verdict}};
    }
    if (!result.plan.searches) {
        compare::adviseOnBandwidth(result);
    }
}

}  // namespace

LocalizedText compare::variantName(const ComparisonPlan& plan, const Variant& variant)
{
    const LocalizedText series = seriesName(plan, variant, {});
    return variant.trafficBudget > 0.0 ? joinedName(series, formatBytes(variant.trafficBudget)) : series;
}

const std::optional<Estimate>& ComparisonResult::qualityOf(const VariantResult& variant) const
{
    switch (quality()) {
    case Quality::score:
        return variant.score;
    case Quality::averagingError:
        return variant.averagingError;
    case Quality::consensusDistance:
        break;
    }
    return variant.consensusDistance;
}

std::optional<Estimate> ComparisonResult::rankedValueOf(const VariantResult& variant) const
{
    return ranksByTime ? variant.timeToKeptTargetS() : qualityOf(variant);
}

const std::optional<Estimate>& ComparisonResult::trafficOf(const VariantResult& variant) const
{
    return ranksByTime ? variant.bytesToTarget : variant.bytesSent;
}

std::vector<std::size_t> ComparisonResult::pointsOf(std::size_t variant) const
{
    std::vector<std::size_t> own;
    for (std::size_t i = 0; i < points.size(); ++i) {
        if (points[i].firstRun.variant == variant && points[i].runs > 0) {
            own.push_back(i);
        }
    }
    std::ranges::sort(own, {}, [this](std::size_t i) { return points[i].firstRun.tuned.exchangeRate; });
    const ParameterInfo* rate = compare::exchangeRateParameter(plan.variants[variant].protocol);
    const bool isPeriod = rate != nullptr && rate->integer;
    if (isPeriod) {
        std::ranges::reverse(own);
    }
    return own;
}

bool ComparisonResult::isRecommended(const VariantResult& point) const
{
    return plan.recommended[point.firstRun.variant] == point.firstRun.tuned;
}

std::vector<LocalizedText> ComparisonResult::headline() const
{
    if (explanation.text.empty()) {
        return {verdict};
    }
    return {verdict, explanation};
}

bool ComparisonResult::matchesTraffic() const
{
    return std::ranges::any_of(plan.variants, [](const Variant& variant) { return variant.trafficBudget > 0.0; });
}

ComparisonResult comparisonResult(const ComparisonOutcome& outcome, const std::string& folder)
{
    ComparisonResult result;
    result.plan = outcome.plan;
    result.isComplete = outcome.isComplete;
    result.networkKeys = crossedNetworkKeys(outcome.plan);
    result.sweptKey = compare::sweptKeyOf(outcome.plan);
    std::vector<VariantEvidence> pointEvidence;
    std::vector<VariantEvidence> evidence;
    if (outcome.plan.searches) {
        pointEvidence = measurePoints(result, outcome, folder);
        evidence = adoptRecommendedPoints(result, pointEvidence);
    } else {
        evidence = measureVariants(result, outcome, folder);
    }
    result.ranking = rankedVariants(result);
    if (!result.ranking.empty()) {
        result.leader = result.ranking.front();
    }
    result.ranksByTime = isRankedByTime(result);
    result.notes = outcome.plan.notes;
    addAveragedModelNote(result, evidence);
    if (!result.isComplete) {
        result.verdict = undecidedVerdict(outcome);
    } else if (result.plan.hasLargerModel) {
        compare::addPaceVerdict(result);
    } else {
        decide(result, evidence, pointEvidence);
    }
    return result;
}

LocalizedText targetText(const VariantResult& variant, const LocalizedText& amount)
{
    if (variant.reached == 0) {
        return targetOutcomeText(TargetOutcome::missed);
    }
    if (variant.hasLostTarget) {
        return targetOutcomeText(TargetOutcome::lost);
    }
    if (variant.reached < variant.runs) {
        return {GOSSIP_TEXT("at least %1"), {amount}};
    }
    return amount;
}

std::string formatQuality(double value, Quality quality)
{
    return quality == Quality::score ? formatPercent(value) : formatDistance(value);
}

std::string formatTimeToTarget(const VariantResult& variant)
{
    return formatSeconds(variant.timeToTargetS.value_or(Estimate()).mean, variant.resolutionS);
}

std::string formatEstimate(const Estimate& estimate, std::string (*format)(double))
{
    std::string text = format(estimate.mean);
    if (estimate.interval) {
        text += " (" + format(estimate.interval->low) + "–" + format(estimate.interval->high) + ")";
    }
    return text;
}

}  // namespace gossip
