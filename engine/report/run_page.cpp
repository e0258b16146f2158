// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/run_page.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/learning/scores/threshold.h"
#include "engine/report/report_format.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

KeyMetric pageFigure(const char* name, LocalizedText value, LocalizedText note = {})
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

/// Adds the headline and every figure about the score of a training run.
void addPageScore(const Scenario& scenario, const Summary& summary, RunPage& page)
{
    const std::optional<RunScore> score = finalScore(scenario, summary);
    if (!score) {
        page.headline = {GOSSIP_TEXT("The run has no test result."), {}};
        return;
    }
    const TextArgument metric = translatable(metricName(score->metric));
    const std::string value = formatPercent(score->value);
    page.headline = {GOSSIP_TEXT("The final %1 is %2."), {metric, value}};
    LocalizedText name{metricTitle(score->metric), {}};
    if (effectiveWorkerCount(scenario) > 1) {
        page.headline = {GOSSIP_TEXT("The mean %1 of the workers' own models is %2 (lowest: %3)."),
                         {metric, value, formatPercent(score->lowest.value_or(score->value))}};
    }
    if (singlePcTestNote(scenario)) {
        name = {GOSSIP_TEXT("This PC's data, %1"), {metric}};
    }
    page.keyFigures.push_back(
        {name, verbatim(value), score->interval ? intervalNote(*score->interval) : LocalizedText()});
    if (score->otherValue && formatPercent(*score->otherValue) != value) {
        page.otherFigures.push_back(pageFigure(metricTitle(score->otherMetric()),
                                               verbatim(formatPercent(*score->otherValue)),
                                               {GOSSIP_TEXT("for comparison"), {}}));
    }
    if (score->averaged && effectiveWorkerCount(scenario) > 1) {
        const ProtocolInfo* protocol = findProtocol(scenario.protocol.id);
        page.otherFigures.push_back(pageFigure(
            protocol != nullptr && protocol->hasServer ? GOSSIP_TEXT("Server's model") : GOSSIP_TEXT("Averaged model"),
            verbatim(formatPercent(*score->averaged)), {GOSSIP_TEXT("the model that is exported"), {}}));
    }
    if (summary.groupLimit) {
        page.otherFigures.push_back(pageFigure(GOSSIP_TEXT("Single-site limit"),
                                               verbatim(formatPercent(*summary.groupLimit)),
                                               {GOSSIP_TEXT("calculated"), {}}));
    }
}

void addPageTarget(const Summary& summary, RunPage& page)
{
    if (summary.hasWarning(RunWarning::notLearned)) {  // A constant answer can reach a target, which is no success.
        page.headline = {GOSSIP_TEXT("The model is not fit for use, whatever its accuracy suggests."), {}};
        page.keyFigures.insert(page.keyFigures.begin(),
                               pageFigure(GOSSIP_TEXT("Result"), {GOSSIP_TEXT("not learned"), {}}));
        return;
    }
    if (summary.target <= 0.0) {
        return;
    }
    const LocalizedText name{GOSSIP_TEXT("Time to %1"), {formatCompactPercent(summary.target)}};
    KeyMetric time{name, {GOSSIP_TEXT("not reached"), {}}, {}};
    if (summary.timeToTargetS) {
        time.value = secondsMessage(*summary.timeToTargetS);
    } else if (summary.outcome == RunState::running) {
        time.value = verbatim("–");
    }
    if (summary.bytesToTarget) {
        time.note = {GOSSIP_TEXT("after %1 sent"), {formatBytes(double(*summary.bytesToTarget))}};
    }
    page.keyFigures.push_back(std::move(time));
    if (summary.usedValidation) {
        page.notes.push_back(
            {GOSSIP_TEXT("The target was measured on the validation set, and the results on the test set."), {}});
    }
}

/// Adds the worst class, the missed defects and the false alarms.
void addPageErrors(const Scenario& scenario, const Summary& summary, const std::optional<Inspection>& inspection,
                   RunPage& page)
{
    const bool isGoodOrDefective = inspection && summary.classes.size() == 2;
    page.needsClassTable = !summary.classes.empty() && !isGoodOrDefective;
    if (const std::optional<RunScore> score = finalScore(scenario, summary);
        page.needsClassTable && score && score->worstClass) {
        page.otherFigures.push_back(pageFigure(GOSSIP_TEXT("Worst class"),
                                               verbatim(formatPercent(*score->worstClass->localRecall)),
                                               {GOSSIP_TEXT("recall of “%1” in the local models"),
                                                {classLabel(score->worstClass->name, scenario.dataset.path.empty())}}));
    }
    if (!inspection) {
        return;
    }
    const ThresholdPoint& at = inspection->point();
    for (const auto& [name, errors] :
         {std::pair<const char*, Proportion>(GOSSIP_TEXT("Missed defects"), inspection->misses(at)),
          std::pair<const char*, Proportion>(GOSSIP_TEXT("False alarms"), inspection->falseAlarms(at))}) {
        page.errorFigures.push_back(pageFigure(name, countOutOf(errors), intervalNote(confidenceIntervalOf(errors))));
    }
    page.notes.push_back({GOSSIP_TEXT("Missed defects and false alarms are counted at the exported model's threshold, "
                                      "%1. Accuracy and the confusion matrix use the most probable class."),
                          {formatThreshold(at.threshold)}});
}

void addPageTraffic(const Scenario& scenario, const Summary& summary, RunPage& page)
{
    const MetricsRow& last = summary.final.metrics;
    KeyMetric sent = pageFigure(GOSSIP_TEXT("Data sent"), bytesMessage(double(last.bytesSent)));
    const double model = double(sizeof(float) * summary.modelParameters);
    const double allReduce = model > 0.0 ? allReduceBytes(scenario, scenario.workers.count, model, last.steps) : 0.0;
    // Messages that a partition prevents are not a saving.
    if (scenario.workload == Workload::training && last.bytesSent > 0 && allReduce > 0.0 &&
        summary.final.averagedModelAttainable) {
        const std::string ratio = formatRatio(double(last.bytesSent) / allReduce);
        sent.note = {ratio.starts_with("1/") ? GOSSIP_TEXT("%1 of all-reduce") : GOSSIP_TEXT("%1 × all-reduce"),
                     {ratio}};
    }
    page.keyFigures.push_back(std::move(sent));
    page.keyFigures.push_back(
        pageFigure(GOSSIP_TEXT("Time"), {GOSSIP_TEXT("%1 s"), {formatElapsedSeconds(last.timeS)}},
                   {scenario.clock == Clock::simulated ? GOSSIP_TEXT("simulated time") : "", {}}));
    if (last.messagesSent > 0) {
        page.otherFigures.push_back(
            pageFigure(GOSSIP_TEXT("Messages delivered"), countOutOf({last.messagesDelivered, last.messagesSent})));
    }
    if (const Transfer& extra = isPooled(scenario.protocol) ? summary.dataUpload : summary.finalAveraging;
        extra.bytes > 0) {
        page.otherFigures.push_back(pageFigure(
            isPooled(scenario.protocol) ? GOSSIP_TEXT("Data upload") : GOSSIP_TEXT("Final averaging"),
            bytesMessage(double(extra.bytes)),
            {GOSSIP_TEXT("%1 s; calculated, in addition to the data sent"), {formatSeconds(extra.seconds)}}));
    }
}

void addPageNotes(const Scenario& scenario, const Summary& summary, std::vector<LocalizedText>& notes)
{
    for (const std::optional<LocalizedText>& note : {evaluatedWorkerNote(scenario, summary), mergeNote(summary)}) {
        if (note) {
            notes.push_back(*note);
        }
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

}  // namespace

RunPage runPage(const Scenario& scenario, const Summary& summary, const std::optional<Inspection>& inspection)
{
    RunPage page;
    if (scenario.workload == Workload::training) {
        addPageScore(scenario, summary, page);
        addPageTarget(summary, page);
        addPageErrors(scenario, summary, inspection, page);
    } else {
        const std::optional<double> distance = summary.final.metrics.consensusDistance;
        const std::string value = distance ? formatDistance(*distance) : "–";
        page.headline = {GOSSIP_TEXT("The final consensus distance is %1."), {value}};
        page.keyFigures.push_back(pageFigure(GOSSIP_TEXT("Consensus distance"), verbatim(value)));
    }
    addPageTraffic(scenario, summary, page);
    addPageNotes(scenario, summary, page.notes);
    for (const RunWarning warning : summary.warnings) {
        page.warnings.push_back(describeWarning(warning, scenario, summary));
    }
    return page;
}

}  // namespace gossip::report
