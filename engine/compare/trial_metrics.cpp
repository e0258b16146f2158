// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/trial_metrics.h"

#include "engine/compare/comparison.h"
#include "engine/compare/long_table.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/variant_names.h"
#include "engine/core/json/json_document.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/text/csv_header.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/csv_builder.h"
#include "engine/run/folder/run_tables.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/ranking.h"
#include "engine/run/metrics/run_state_names.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <cstdint>
#include <limits>
#include <utility>

namespace gossip {

namespace {

void takeEvaluation(TrialResult& row, const MetricsRow& metrics, Metric metric)
{
    row.testAccuracy = metrics.testAccuracy;
    row.balancedAccuracy = metrics.balancedAccuracy;
    row.workerAccuracyMin = metrics.workerAccuracyMin;
    row.averagedScore = averagedScore(metrics, metric);
    row.lowestLocalScore = lowestLocalScore(metrics, metric);
    row.consensusDistance = metrics.consensusDistance;
    row.trainLoss = metrics.trainLoss;
    row.testLoss = metrics.testLoss;
}

CurvePoint curvePointOf(const Record& record, Metric metric, std::optional<double> trueMean = {})
{
    constexpr double kMissing = std::numeric_limits<double>::quiet_NaN();
    const MetricsRow& row = record.metrics;
    return {.timeS = row.timeS,
            .bytes = row.bytesSent,
            .accuracy = scoreOf(row, metric).value_or(kMissing),
            .loss = row.trainLoss.value_or(kMissing),
            .consensusDistance = row.consensusDistance.value_or(kMissing),
            .averagingError = averagingError(record, trueMean).value_or(kMissing)};
}

std::optional<double> shareOfTime(std::optional<double> seconds, double timeS)
{
    if (seconds && timeS > 0.0) {
        return *seconds / timeS;
    }
    return std::nullopt;
}

/// Returns the name of the replica with the largest value, and that value.
template <class Value>
std::pair<std::string, std::optional<double>> busiestOf(const std::vector<Value>& byReplica, const Scenario& scenario)
{
    if (byReplica.empty()) {
        return {};
    }
    const auto most = std::ranges::max_element(byReplica);
    const auto replica = most - byReplica.begin();
    const bool isServer = findProtocol(scenario.protocol.id)->hasServer && replica == scenario.workers.count;
    return {isServer ? "server" : std::to_string(replica), double(*most)};
}

/// Returns the names of the columns that identify a run, with which runs.csv and curves.csv both begin.
std::vector<std::string> trialLabelNames(const ComparisonPlan& plan)
{
    std::vector<std::string> names{"run", "variant", "protocol", "seed"};
    names.insert(names.end(), plan.keys.begin(), plan.keys.end());
    if (plan.searches) {
        names.insert(names.end(),
                     {"tuning", "chosen", compare::kLearningRateKey, "exchange_rate", "coupling",
                      compare::kRunningAverageKey, "momentum", kBatchMultipleKey, compare::kPredictionKey});
    }
    return names;
}

/// Returns the values of trialLabelNames() for each of \p rows.
std::vector<CsvBuilder> trialLabels(const ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    std::vector<std::string> variantNames;
    for (const Variant& variant : plan.variants) {
        variantNames.push_back(compare::variantName(plan, variant).str());
    }
    std::vector<CsvBuilder> labels;
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        CsvBuilder& csv = labels.emplace_back();
        csv.field(run.name).field(variantNames[run.variant]);
        csv.field(run.protocol).field(run.seed);
        for (std::size_t i = 0; i < plan.keys.size(); ++i) {
            csv.field(compare::valueText(plan.keys[i], plan.variants[run.variant].values[i]));
        }
        if (plan.searches) {
            const bool isChosen = entersResult(plan, run) && plan.recommended[run.variant] == run.tuned;
            csv.field(int(run.isTuning)).field(int(isChosen));
            csv.field(run.tuned.learningRate).field(run.tuned.exchangeRate).field(run.tuned.coupling);
            csv.field(std::optional<double>(run.tuned.runningAverage)).field(run.tuned.momentum);
            csv.field(std::optional<double>(run.tuned.batchMultiple)).field(run.tuned.prediction.value_or(""));
        }
    }
    return labels;
}

}  // namespace

std::vector<CurvePoint> curveOf(const std::vector<Record>& records, Metric metric)
{
    std::vector<CurvePoint> curve;
    curve.reserve(records.size());
    for (const Record& record : records) {
        curve.push_back(curvePointOf(record, metric, records.front().metrics.valueMean));
    }
    return curve;
}

const CurvePoint& arrivalAt(double accuracy, const std::vector<CurvePoint>& curve)
{
    assert(!curve.empty());
    const CurvePoint* previous = nullptr;
    for (const CurvePoint& point : curve) {
        if (!std::isfinite(point.accuracy)) {
            continue;
        }
        if (previous != nullptr && std::min(previous->accuracy, point.accuracy) >= accuracy) {
            return *previous;
        }
        previous = &point;
    }
    return curve.back();
}

std::string trialsCsv(const ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    std::vector<std::string> columns = trialLabelNames(plan);
    columns.insert(columns.end(), {"outcome", "stopped_by", "busiest_node", "bottleneck_node"});
    for (const compare::MetricColumn& column : compare::kMetricColumns) {
        columns.emplace_back(column.name);
    }
    std::string text = csvHeader(columns);
    std::vector<CsvBuilder> lines = trialLabels(plan, rows);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const TrialResult& row = rows[i];
        CsvBuilder& csv = lines[i];
        csv.field(nameOf(row.outcome))
            .field(nameOf(row.stoppedBy))
            .field(row.busiestReplica)
            .field(row.bottleneckReplica);
        for (const compare::MetricColumn& column : compare::kMetricColumns) {
            const std::optional<double> value = column.of(row);
            const bool isCount = value && *value == std::trunc(*value) && std::abs(*value) <= kMaxSafeInteger;
            if (isCount) {
                csv.field(std::int64_t(*value));  // This writes 1000000 instead of 1e+06.
            } else {
                csv.field(value);
            }
        }
        text += csv.text() + '\n';
    }
    return text;
}

Result<void> writeCurves(const ComparisonPlan& plan, const std::vector<TrialResult>& rows, const std::string& folder)
{
    const std::vector<CsvBuilder> labels = trialLabels(plan, rows);
    LongTable curves(metricsTable(), trialLabelNames(plan));
    for (std::size_t i = 0; i < rows.size(); ++i) {
        curves.add(trialFolder(folder, plan.runs[rows[i].run]), labels[i]);
    }
    return platform::writeFileAtomically(folder + "/curves.csv", curves.text());
}

namespace compare {

TrialResult emptyRow(const ComparisonPlan& plan, std::size_t run, TrialResult::State state)
{
    TrialResult row;
    row.run = run;
    row.name = plan.runs[run].name;
    row.protocol = plan.runs[run].protocol;
    row.seed = plan.runs[run].seed;
    row.state = state;
    return row;
}

void addRecords(TrialResult& row, const std::vector<Record>& records, Metric metric, TargetAccuracyMonitor& target)
{
    for (const Record& record : records) {
        const MetricsRow& metrics = record.metrics;
        row.epochs = metrics.epochs;
        row.waitedS = 0.0;
        for (const WorkerRow& worker : record.workers) {
            *row.waitedS += worker.waitedS / double(record.workers.size());
        }
        row.waitedShare = waitedShare(record);
        if (const std::optional<double> accuracy = scoreOf(metrics, metric)) {
            row.curve.push_back(curvePointOf(record, metric));
            row.score = accuracy;
            takeEvaluation(row, metrics, metric);
        }
        target.add(record);
    }
    if (const std::optional<MetricsRow> reached = target.reached()) {
        row.timeToTargetS = reached->timeS;
        row.bytesToTarget = double(reached->bytesSent);
        row.messagesToTarget = double(reached->messagesSent);
        row.stepsToTarget = double(reached->steps);
    }
}

void addSummary(TrialResult& row, const SummaryFile& file, const Scenario& scenario)
{
    const Summary& summary = file.summary;
    const MetricsRow& last = summary.final.metrics;
    row.progress = 1.0;
    row.timeS = summary.totalSeconds();
    row.epochs = last.epochs;
    row.steps = last.steps;
    row.messages = last.messagesSent;
    row.messagesDelivered = last.messagesDelivered;
    row.version = last.version;
    row.bytesSent = double(summary.totalBytes());
    row.payloadBytes = last.payloadBytes;
    row.waitedS = file.meanWaitedS;
    row.waitedShare = shareOfTime(file.meanWaitedS, last.timeS);
    row.timeToTargetS = summary.timeToTargetS;
    row.bytesToTarget = summary.bytesToTarget;
    row.messagesToTarget = summary.messagesToTarget;
    row.stepsToTarget = summary.stepsToTarget;
    row.score = summary.score;
    const bool hasFailed = summary.outcome == RunState::failed;
    takeEvaluation(row, hasFailed ? MetricsRow() : last, scenario.evaluation.metric);
    // The final record has no training loss if no step has ended since the record before it.
    for (const CurvePoint& point : row.curve) {
        if (!hasFailed && !std::isnan(point.loss)) {
            row.trainLoss = point.loss;
        }
    }
    row.outcome = summary.outcome;
    row.reason = summary.reason;
    row.stoppedBy = summary.stoppedBy;
    row.validationScore = summary.validationScore;
    row.hasLostTarget = targetOutcomeOf(summary) == TargetOutcome::lost;
    row.hasOutrunLinks =
        summary.hasWarning(RunWarning::undelivered) && summary.deliveryObstacle == DeliveryObstacle::delay;
    row.hasNotLearned = summary.hasWarning(RunWarning::notLearned);
    // Whether a run ends in a random fault is chance, and says nothing about its variant.
    const bool isSplitByChance = hasRandomFaults(scenario) && scenario.interventions.empty();
    for (const RunWarning warning : summary.warnings) {
        if (warning == RunWarning::partialAveraging && isSplitByChance) {
            continue;
        }
        // These two are results, which the scores show, and no reasons to doubt a verdict.
        if (warning != RunWarning::notLearned && warning != RunWarning::forgetting) {
            row.warnings.push_back(describeWarning(warning, scenario, summary));
        }
    }
    row.notes = shortfallNotes(scenario, summary);
    row.data = summary.data;
    row.modelParameters = summary.modelParameters;
    if (summary.sendAttempts.all > 0) {
        row.blockedShare = double(summary.sendAttempts.blocked) / double(summary.sendAttempts.all);
    }
    const auto [busiest, busiestBytes] = busiestOf(summary.bytesByReplica, scenario);
    row.busiestReplica = busiest;
    row.busiestReplicaBytes = busiestBytes;
    const auto [bottleneck, busyS] = busiestOf(summary.busySByReplica, scenario);
    row.bottleneckReplica = bottleneck;
    row.bottleneckShare = shareOfTime(busyS, last.timeS);
}

std::optional<double> meanOfLastHalf(double CurvePoint::*metric, const TrialResult& row)
{
    double sum = 0.0;
    int count = 0;
    for (const CurvePoint& point : row.curve) {
        if (point.timeS >= row.curve.back().timeS / 2.0 && std::isfinite(point.*metric)) {
            sum += point.*metric;
            ++count;
        }
    }
    if (count == 0 || row.outcome == RunState::failed) {
        return std::nullopt;
    }
    return sum / count;
}

}  // namespace compare

}  // namespace gossip
