// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/run_result.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/partition.h"
#include "engine/report/report_format.h"
#include "engine/run/evaluation_interval.h"
#include "engine/run/larger_model_run.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/ranking.h"
#include "engine/run/metrics/traffic.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

namespace gossip::report {

namespace {

/// The metrics of a run, from the most to the least important.
struct RankedMetrics {
    std::vector<MetricGroup::Item> key;  ///< At most four, with short notes.
    std::vector<MetricGroup::Item> errors;
    std::vector<MetricGroup::Item> details;
    std::vector<LocalizedText> notes;
};

MetricGroup::Item namedValue(const char* name, LocalizedText value, LocalizedText note = {})
{
    return {{name, {}}, std::move(value), std::move(note)};
}

LocalizedText intervalNote(const ConfidenceInterval& interval)
{
    return {GOSSIP_TEXT("95 % CI %1"), {formatPercentRange(interval.low, interval.high)}};
}

LocalizedText countOutOf(const Proportion& share)
{
    return {GOSSIP_TEXT("%1 of %2 (%3)"),
            {formatCount(share.count), formatCount(share.total), formatPercent(share.rate())}};
}

std::string finalDistanceText(const Summary& summary)
{
    const std::optional<double> distance = summary.final.metrics.consensusDistance;
    return distance ? formatDistance(*distance) : "–";
}

/// Adds every metric about the score of a training run.
void addRunScore(const Scenario& scenario, const Summary& summary, RankedMetrics& metrics)
{
    const std::optional<RunScore> score = finalScore(scenario, summary);
    if (!score) {
        return;
    }
    const std::string value = formatPercent(score->value);
    const LocalizedText name{metricTitle(score->metric), {}};
    MetricGroup::Item primary{name, verbatim(value)};
    if (score->interval) {
        primary.note = intervalNote(*score->interval);
    }
    metrics.key.push_back(primary);
    if (score->otherValue && formatPercent(*score->otherValue) != value) {
        metrics.details.push_back(namedValue(metricTitle(score->otherMetric()),
                                             verbatim(formatPercent(*score->otherValue)),
                                             {GOSSIP_TEXT("for comparison"), {}}));
    }
    if (score->averaged && effectiveWorkerCount(scenario) > 1) {
        const ProtocolInfo* protocol = findProtocol(scenario.protocol.id);
        const bool hasServer = protocol != nullptr && protocol->hasServer;
        const char* modelName = hasServer ? GOSSIP_TEXT("Server's model") : GOSSIP_TEXT("Averaged model");
        const char* remark = summary.defaultModel == KeptModel::mean ? GOSSIP_TEXT("the model that is exported")
                                                                     : GOSSIP_TEXT("an earlier model is exported");
        metrics.details.push_back(namedValue(modelName, verbatim(formatPercent(*score->averaged)), {remark, {}}));
    }
    if (summary.groupLimit) {
        metrics.details.push_back(namedValue(GOSSIP_TEXT("Single-site limit"),
                                             verbatim(formatPercent(*summary.groupLimit)),
                                             {GOSSIP_TEXT("calculated"), {}}));
    }
}

void addRunTarget(const Scenario& scenario, const Summary& summary, RankedMetrics& metrics)
{
    if (summary.hasWarning(RunWarning::notLearned)) {  // A constant answer can reach a target, which is no success.
        metrics.key.insert(metrics.key.begin(), namedValue(GOSSIP_TEXT("Result"), {GOSSIP_TEXT("not learned"), {}}));
        return;
    }
    if (summary.target <= 0.0 || scenario.network.modelMb > 0.0) {
        return;
    }
    const LocalizedText name{GOSSIP_TEXT("Time to %1"), {formatCompactPercent(summary.target)}};
    const TargetOutcome outcome = targetOutcomeOf(summary);
    MetricGroup::Item time{name, targetOutcomeText(outcome), {}};
    const double intervalS = evaluationIntervalS(scenario, summary.final.metrics, 0.0);
    if (outcome == TargetOutcome::lost) {
        time.note = {GOSSIP_TEXT("first reached after %1"), {localizedSeconds(*summary.timeToTargetS, intervalS)}};
    } else if (outcome == TargetOutcome::reached) {
        time.value = localizedSeconds(*summary.timeToTargetS, intervalS);
        time.note = {GOSSIP_TEXT("after %1 sent"), {formatBytes(double(summary.bytesToTarget.value_or(0)))}};
    }
    if (summary.timeToTargetS) {
        time.value = markedWithVersion(time.value, summary.targetVersion);
    }
    metrics.key.push_back(std::move(time));
    if (summary.usedValidation) {
        metrics.notes.push_back(
            {GOSSIP_TEXT("The target was measured on the validation set, and the results on the test set."), {}});
    }
}

/// Adds the worst class, the missed defects and the false alarms.
void addRunErrors(const Scenario& scenario, const Summary& summary, RankedMetrics& metrics)
{
    const std::optional<RunScore> score = finalScore(scenario, summary);
    if (score && score->worstClass) {
        const bool hasSeveralModels = effectiveWorkerCount(scenario) > 1;
        const bool isBuiltIn = scenario.dataset.path.empty();
        const LocalizedText note{hasSeveralModels ? GOSSIP_TEXT("recall of “%1” in the local models")
                                                  : GOSSIP_TEXT("recall of “%1”"),
                                 {classLabel(score->worstClass->name, isBuiltIn)}};
        metrics.details.push_back(
            namedValue(GOSSIP_TEXT("Worst class"), verbatim(formatPercent(*score->worstClass->localRecall)), note));
    }
    const auto add = [&metrics](const char* name, const Proportion& share, double sampleSize) {
        metrics.errors.push_back(
            namedValue(name, countOutOf(share), intervalNote(wilsonInterval(share.rate(), sampleSize))));
    };
    const InspectionErrors errors = inspectionErrorsOf(scenario, summary);
    if (errors.misses) {
        add(GOSSIP_TEXT("Missed defects"), *errors.misses, independentDefectsOf(summary, *errors.misses));
    }
    if (errors.falseAlarms) {
        add(GOSSIP_TEXT("False alarms"), *errors.falseAlarms, double(errors.falseAlarms->total));
    }
    if (!metrics.errors.empty() && scenario.evaluation.metric != Metric::detectionRate) {
        metrics.notes.push_back({GOSSIP_TEXT("Missed defects and false alarms follow from the confusion matrix of the "
                                             "final model. To choose a threshold, make a study."),
                                 {}});
    }
}

/// Returns the note on the data sent: the part that came before the training, or its ratio to the traffic of
/// all-reduce. The note is empty if neither applies.
LocalizedText dataSentNote(const Scenario& scenario, const Summary& summary)
{
    if (summary.dataUpload.bytes > 0) {
        return {GOSSIP_TEXT("%1 of it before the training"), {formatBytes(double(summary.dataUpload.bytes))}};
    }
    const MetricsRow& last = summary.final.metrics;
    const double modelBytes = double(sizeof(float) * summary.modelParameters);
    double allReduce = 0.0;
    if (modelBytes > 0.0) {
        allReduce = allReduceTrafficBytes(scenario, modelBytes, last.steps);
    }
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    // Its sparse relative has a rate, which is the density.
    const bool isAllReduce =
        protocol.family == ProtocolFamily::allReduce && exchangeRateParameter(protocol.id) == nullptr;
    // On real PCs, the messages that stay on a PC are no traffic, which the estimate does not know.
    const bool sharesPcs =
        scenario.clock == Clock::distributed && std::ssize(scenario.nodes.hosts) < scenario.workers.count;
    const bool hasRatio = scenario.workload == Workload::training && last.messagesSent > 0 && allReduce > 0.0 &&
                          !isAllReduce && !sharesPcs && last.version == kResultVersion;
    // Messages that a partition prevents are not a saving.
    if (!hasRatio || !summary.final.averagedModelAttainable) {
        return {};
    }
    const std::string ratio = formatRatio(double(last.bytesSent) / allReduce);
    // A rival in a race may make far fewer steps, so the note must say what it compares.
    if (ratio.starts_with("1/")) {
        return {GOSSIP_TEXT("%1 of all-reduce for as many steps"), {ratio}};
    }
    return {GOSSIP_TEXT("%1 × all-reduce for as many steps"), {ratio}};
}

void addRunTraffic(const Scenario& scenario, const Summary& summary, RankedMetrics& metrics)
{
    const MetricsRow& last = summary.final.metrics;
    const auto bytesText = [&last](std::uint64_t bytes) {
        return markedWithVersion(localizedBytes(double(bytes)), last.version);
    };
    metrics.key.push_back(
        namedValue(GOSSIP_TEXT("Data sent"), bytesText(summary.totalBytes()), dataSentNote(scenario, summary)));
    if (summary.monitoringBytes > 0U && scenario.clock == Clock::distributed) {
        metrics.key.push_back(namedValue(GOSSIP_TEXT("Monitoring"), bytesText(*summary.monitoringBytes),
                                         {GOSSIP_TEXT("heartbeats and charts, in addition to the data sent"), {}}));
    } else if (summary.monitoringBytes > 0U) {
        metrics.details.push_back(
            namedValue(GOSSIP_TEXT("Monitoring"), bytesText(*summary.monitoringBytes),
                       {GOSSIP_TEXT("heartbeats; calculated, in addition to the data sent"), {}}));
    }
    metrics.key.push_back(namedValue(GOSSIP_TEXT("Time"), {GOSSIP_TEXT("%1 s"), {formatElapsedSeconds(last.timeS)}},
                                     {scenario.clock == Clock::simulated ? GOSSIP_TEXT("simulated time") : "", {}}));
    if (last.messagesSent > 0) {
        metrics.details.push_back(
            namedValue(GOSSIP_TEXT("Messages delivered"), countOutOf({last.messagesDelivered, last.messagesSent})));
    }
    if (summary.dataUpload.seconds > 0.0) {
        metrics.details.push_back(namedValue(GOSSIP_TEXT("Sending before the training"),
                                             {GOSSIP_TEXT("%1 s"), {formatSeconds(summary.dataUpload.seconds)}},
                                             {GOSSIP_TEXT("calculated"), {}}));
    }
    if (const Transfer& averaging = summary.finalAveraging; averaging.bytes > 0) {
        const LocalizedText note{GOSSIP_TEXT("%1 s; calculated, in addition to the data sent"),
                                 {formatSeconds(averaging.seconds)}};
        metrics.details.push_back(namedValue(GOSSIP_TEXT("Final averaging"), bytesText(averaging.bytes), note));
    }
}

/// Adds the notes that say whose scores the metrics are.
void addScoringNotes(const Scenario& scenario, const Summary& summary, std::vector<LocalizedText>& notes)
{
    if (const std::optional<LocalizedText> note = evaluatedWorkerNote(scenario, summary)) {
        notes.push_back(*note);
    }
    if (summary.score && summary.unscoredAttackers > 0) {
        notes.push_back({GOSSIP_TEXT("The scores are those of the honest workers. Byzantine workers left out: %1."),
                         {std::to_string(summary.unscoredAttackers)}});
    }
}

/// Adds those of runNotes() that are not warnings.
void addCaveats(const Scenario& scenario, const Summary& summary, std::vector<LocalizedText>& notes)
{
    if (const std::optional<LocalizedText> note = largerModelNote(scenario)) {
        notes.push_back(*note);
    }
    std::ranges::move(shortfallNotes(scenario, summary), std::back_inserter(notes));
    const bool shouldCommunicate = communicates(scenario.protocol) && effectiveWorkerCount(scenario) > 1;
    if (shouldCommunicate && summary.outcome == RunState::finished && summary.final.metrics.messagesSent == 0) {
        notes.push_back({GOSSIP_TEXT("The workers never communicated."), {}});
    }
    // Lost weight shifts the mean that plain averaging must find, but says little about a trained model.
    if (scenario.workload != Workload::training && summary.sumWeightLost + summary.sumWeightWaiting > 0.0) {
        notes.push_back({GOSSIP_TEXT("Push-sum weight: %1 was lost, and %2 is waiting to be resent."),
                         {formatPercent(summary.sumWeightLost), formatPercent(summary.sumWeightWaiting)}});
    }
    if (summary.halfExchanges > 0) {
        notes.push_back(
            {GOSSIP_TEXT("Exchanges that updated only one side: %1."), {formatCount(summary.halfExchanges)}});
    }
    if (!scenario.model.init.empty()) {
        notes.push_back({GOSSIP_TEXT("Initial weights were loaded. If that model has seen any of the test samples, "
                                     "the result is too good."),
                         {}});
    }
    if (!summary.assumedClasses.empty()) {
        notes.push_back({GOSSIP_TEXT("Assumed order of classes: %1."), {formatNameList(summary.assumedClasses)}});
    }
}

const char* finalScoreSentence(const Scenario& scenario)
{
    const bool isAverage = scenario.usesRunningAverage();
    if (effectiveWorkerCount(scenario) == 1) {
        return isAverage ? GOSSIP_TEXT("The final %1 of the running average is %2.")
                         : GOSSIP_TEXT("The final %1 is %2.");
    }
    return isAverage ? GOSSIP_TEXT("The mean %1 of the workers' running averages is %2 (lowest: %3).")
                     : GOSSIP_TEXT("The mean %1 of the workers' own models is %2 (lowest: %3).");
}

}  // namespace

LocalizedText runHeadline(const Scenario& scenario, const Summary& summary)
{
    const MetricsRow& last = summary.final.metrics;
    if (scenario.network.modelMb > 0.0 && last.timeS > 0.0) {
        const double stepsPerS = double(last.steps) / last.timeS / effectiveWorkerCount(scenario);
        return {GOSSIP_TEXT("With a model of %1, a worker takes %2 steps per second."),
                {formatBytes(1e6 * scenario.network.modelMb), formatSignificant(stepsPerS, 3)}};
    }
    if (scenario.workload != Workload::training) {
        return {GOSSIP_TEXT("The final consensus distance is %1."), {finalDistanceText(summary)}};
    }
    if (summary.hasWarning(RunWarning::notLearned)) {
        return {GOSSIP_TEXT("The model is not fit for use, whatever its accuracy suggests."), {}};
    }
    const std::optional<RunScore> score = finalScore(scenario, summary);
    if (!score) {
        return {GOSSIP_TEXT("The run has no test result."), {}};
    }
    const std::optional<Proportion> misses = inspectionErrorsOf(scenario, summary).misses;
    if (score->metric == Metric::detectionRate && misses) {
        const LocalizedText counted{GOSSIP_TEXT("Set to %1 false alarms, the final model misses %2 of %3 defects."),
                                    {formatCompactPercent(scenario.evaluation.falseAlarmRate),
                                     formatCount(misses->count), formatCount(misses->total)}};
        if (effectiveWorkerCount(scenario) == 1) {
            return counted;
        }
        return {GOSSIP_TEXT("%1 The workers’ own models find %2 of them on average."),
                {counted, formatPercent(score->value)}};
    }
    return {finalScoreSentence(scenario),
            {translatable(metricName(score->metric)), formatPercent(score->value),
             formatPercent(score->lowest.value_or(score->value))}};
}

std::vector<LocalizedText> runNotes(const Scenario& scenario, const Summary& summary, const DatasetPtr& data)
{
    std::vector<LocalizedText> notes;
    for (const RunWarning warning : summary.warnings) {
        notes.push_back(describeWarning(warning, scenario, summary));
    }
    if (const std::optional<LocalizedText> note = studyFoldNote(scenario)) {
        notes.push_back(*note);
    }
    addCaveats(scenario, summary, notes);
    if (!data) {
        return notes;
    }
    if (const std::optional<LocalizedText> warning = partitionWarning(scenario, *data)) {
        notes.push_back(*warning);
    }
    return notes;
}

std::optional<LocalizedText> studyFoldNote(const Scenario& scenario)
{
    if (scenario.workload != Workload::training || scenario.dataset.split.fold == 0) {
        return std::nullopt;
    }
    return LocalizedText{
        GOSSIP_TEXT(
            "This replays fold %1 of the study with these settings. It tests so few parts that a small lead may be "
            "chance. Quote the study’s page, and export the study’s model for the line."),
        {std::to_string(scenario.dataset.split.fold)}};
}

std::optional<LocalizedText> partitionWarning(const Scenario& scenario, const Dataset& data)
{
    // Workers with very few samples harm the others only if their models are mixed in.
    if (!communicates(scenario.protocol)) {
        return std::nullopt;
    }
    const Result<ClassMatrix> counts = classCounts(scenario, data);
    if (!counts) {
        return std::nullopt;
    }
    return tinyWorkersWarning(*counts);
}

Blocks runMetrics(const Scenario& scenario, const Summary& summary)
{
    RankedMetrics metrics;
    if (scenario.workload == Workload::training) {
        addRunScore(scenario, summary, metrics);
        addRunTarget(scenario, summary, metrics);
        addRunErrors(scenario, summary, metrics);
    } else {
        metrics.key.push_back(namedValue(GOSSIP_TEXT("Consensus distance"), verbatim(finalDistanceText(summary))));
    }
    addRunTraffic(scenario, summary, metrics);
    addScoringNotes(scenario, summary, metrics.notes);
    const std::vector<LocalizedText> notes = runNotes(scenario, summary);
    metrics.notes.insert(metrics.notes.end(), notes.begin() + std::ssize(summary.warnings), notes.end());
    Blocks blocks{MetricGroup{metrics.key}, MetricGroup{metrics.errors},
                  MetricGroup{.items = metrics.details, .isDetail = true}};
    addParagraph(blocks, Paragraph::Kind::note, metrics.notes);
    return blocks;
}

Table classTable(std::vector<ClassScore> classes, bool isBuiltIn, std::size_t maxRows)
{
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Class"), {}}},
                            {{GOSSIP_TEXT("Test samples"), {}}, true},
                            {{GOSSIP_TEXT("Recall"), {}}, true},
                            {{GOSSIP_TEXT("Precision"), {}}, true}},
                .rows = {}};
    if (classes.size() > maxRows) {
        std::ranges::stable_sort(classes, {}, [](const ClassScore& score) { return score.recall.value_or(1.0); });
        table.note = {GOSSIP_TEXT("The %1 of %2 classes with the lowest recall."),
                      {std::to_string(maxRows), std::to_string(classes.size())}};
        classes.resize(maxRows);
    }
    for (const ClassScore& score : classes) {
        table.rows.push_back({{localizedName(classLabel(score.name, isBuiltIn)), verbatim(formatCount(score.samples)),
                               percentOrDash(score.recall), percentOrDash(score.precision)}});
    }
    return table;
}

Summary summarySoFar(const RunFiles& files)
{
    assert(!files.records.empty());
    const Scenario& scenario = files.scenario;
    Summary soFar;
    soFar.outcome = RunState::running;
    soFar.final = files.records.back();
    if (scenario.workload == Workload::training) {
        soFar.target = scenario.effectiveTargetAccuracy();
    }
    soFar.usedValidation = hasValidationScores(files.records);
    TargetAccuracyMonitor monitor(scenario);
    for (const Record& record : files.records) {
        monitor.add(record);
    }
    if (const std::optional<MetricsRow> reached = monitor.reached()) {
        soFar.timeToTargetS = reached->timeS;
        soFar.bytesToTarget = reached->bytesSent;
        soFar.targetVersion = reached->version;
    }
    return soFar;
}

}  // namespace gossip::report
