// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/variant_result.h"

#include "engine/compare/plan/variant_names.h"
#include "engine/compare/result/measurement.h"
#include "engine/compare/result/pace.h"
#include "engine/compare/trial_metrics.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/fingerprint.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/metrics/traffic.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <set>

namespace gossip::compare {

namespace {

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

/// Returns the index of the good class in the run in \p runFolder if the metric needs it, and otherwise 0.
Result<int> readGoodClass(const Scenario& scenario, const std::string& runFolder)
{
    if (scenario.evaluation.metric != Metric::detectionRate) {
        return 0;
    }
    if (const std::optional<SummaryFile> file = readSummaryFile(runFolder)) {
        if (const std::optional<int> good = findGoodClass(file->classNames, scenario.dataset.import->goodClass)) {
            return *good;
        }
    }
    return error(GOSSIP_TEXT("%1 is damaged: %2"), {runFolder, "summary.json"});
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
        GOSSIP_TRY_ASSIGN(const int good, readGoodClass(plan.firstScenario, runFolder));
        for (const ModelPredictions& model : models) {
            addScaled(evidence.scores[row->seed], measureScore(model.test, plan.firstScenario.evaluation.metric, good),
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
            timesS[run] = arrivalAt(accuracy, runs[run]).timeS;
        }
        if (const std::optional<Estimate> timeS = meanOverSeeds(timesS); timeS && timeS->mean > 0.0) {
            times.push_back({*timeS, accuracy});
        }
    }
    times.push_back({*variant.timeToTargetS, target});
    return times;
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
    if (result.reached > 0 && !evidence.timesS.empty()) {
        result.timeToTargetS = meanOverSeeds(evidence.timesS);
        result.timesToAccuracy = meanTimesToAccuracy(result, target);
        // Each run's time is rounded up to an evaluation. In a mean of n runs, the spread of that error falls by √n.
        result.resolutionS = evidence.resolutionS / std::sqrt(double(rows.size()));
        result.bytesToTarget = meanOverSeeds(valuesBySeed(rows, bytesToTargetOrEnd));
    }
}

/// Sets the parts of \p result that only the advice of a search needs.
void measureFinalist(const Scenario& own, const VariantRows& rows, VariantResult& result)
{
    const auto stepsPerWorker = [&own](const TrialResult& row) {
        return row.stepsToTarget.value_or(NAN) / own.workers.count;
    };
    result.stepsToTarget = meanOverSeeds(valuesBySeed(rows, stepsPerWorker));
    if (const std::optional<Collective> collective = simulatedCollective(own, rows.front()->modelParameters)) {
        result.collective = collectiveKey().choices[std::size_t(*collective)];
    }
}

}  // namespace

VariantResult measureVariant(const ComparisonResult& comparison, const Trial& firstRun, const VariantRows& rows,
                             const std::string& folder, VariantEvidence& evidence)
{
    const ComparisonPlan& plan = comparison.plan;
    VariantResult result;
    result.firstRun = firstRun;
    result.variant = plan.variants[firstRun.variant];
    result.name = variantName(plan, result.variant);
    result.series = seriesName(plan, result.variant, comparison.networkKeys);
    result.line = result.series;
    if (const auto swept = std::ranges::find(plan.keys, comparison.sweptKey.value_or("")); swept != plan.keys.end()) {
        result.line = seriesName(plan, result.variant, {std::size_t(swept - plan.keys.begin())});
    }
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
        result.pace = measurePace(plan, rows, result);
        return result;
    }
    evidence.distances = valuesBySeed(rows, std::bind_front(meanOfLastHalf, &CurvePoint::consensusDistance));
    result.consensusDistance = meanOverSeeds(evidence.distances);
    if (plan.firstScenario.workload == Workload::averaging) {
        evidence.distances = valuesBySeed(rows, std::bind_front(meanOfLastHalf, &CurvePoint::averagingError));
        result.averagingError = meanOverSeeds(evidence.distances);
    }
    result.lowestScore = meanOverSeeds(valuesBySeed(rows, &TrialResult::lowestLocalScore), 1.0);
    result.averagedScore = meanOverSeeds(valuesBySeed(rows, &TrialResult::averagedScore), 1.0);
    result.messagesSent =
        meanOverSeeds(valuesBySeed(rows, [](const TrialResult& row) { return double(row.messages); }));
    result.bytesSent = meanOverSeeds(valuesBySeed(rows, &TrialResult::bytesSent));
    result.timeS = meanOverSeeds(valuesBySeed(rows, &TrialResult::timeS));
    measureTarget(plan, rows, result, evidence);
    if (plan.searches && !rows.empty()) {
        measureFinalist(*trialScenario(plan, firstRun), rows, result);
    }
    addVariantWarnings(rows, result);
    const SeedValues scores = valuesBySeed(rows, &TrialResult::score);
    if (plan.searches && !comparison.isComplete) {
        // The window asks again after every run, and reading the predictions each time would slow the search down.
        result.score = meanOverSeeds(scores, 1.0);
    } else if (!scores.empty()) {
        const Result<void> read = readScores(plan, rows, folder, evidence);
        if (read) {
            result.score = estimateOverSeeds(evidence.scores, evidence.testLabels);
        } else {
            result.warnings.push_back({GOSSIP_TEXT("%1: %2"), {result.name, read.error().message}});
        }
    }
    return result;
}

}  // namespace gossip::compare
