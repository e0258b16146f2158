// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/report.h"

#include "cli/cluster/cluster_support.h"
#include "cli/common/terminal_format.h"
#include "datasets/catalog/catalog.h"

#include <gossip/core/format.h>
#include <gossip/core/string_utils.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/inspection.h>
#include <gossip/metrics/learning_check.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/metrics/threshold.h>
#include <gossip/metrics/traffic.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/cluster_result_text.h>
#include <gossip/run_store/run_files.h>
#include <gossip/run_store/summary_writer.h>

#include <algorithm>
#include <cmath>
#include <optional>

namespace gossip::cli {
namespace {

constexpr int kSummaryIndent = 16;

std::string summaryRow(const std::string& name, const std::string& value)
{
    return labeledText(name, value, kSummaryIndent);
}

std::string workersText(const Scenario& resolved, const Summary& summary)
{
    const auto threads = std::uint64_t(summary.threads);
    const auto workers = std::uint64_t(effectiveWorkerCount(resolved));
    const std::string share =
        workers > threads ? " sharing " + formatCount(threads) + (threads == 1 ? " thread" : " threads") : "";
    return formatCount(workers) + (workers == 1 ? " worker" : " workers") + share;
}

std::string warningRows(const Scenario& resolved, const Summary& summary, const std::string& folder)
{
    std::string text;
    for (const RunWarning warning : summary.warnings) {
        text += summaryRow("Warning", warningName(warning) + ": " + describeWarning(warning, resolved, summary).str());
        for (const Remedy& remedy : remediesFor(warning, resolved, summary)) {
            text += summaryRow("", remedyText(remedy, folder));
        }
    }
    return text;
}

/// Shows what reveals initial weights that do not fit the data: their accuracy, and the order assumed for their
/// outputs.
std::string initialModelRows(const Summary& summary, const std::string& folder)
{
    std::string text;
    if (const auto run = readRunFolder(folder); run && !run->records.empty()) {
        const MetricsRow& first = run->records.front().metrics;
        if (first.steps == 0 && first.testAccuracy) {
            text += summaryRow("", "Test accuracy before training: " + formatPercent(*first.testAccuracy));
        }
    }
    if (!summary.assumedClasses.empty()) {
        text += summaryRow("", "Assumed order of classes: " + formatNameList(summary.assumedClasses));
    }
    return text;
}

std::string scoreRows(const Scenario& resolved, const Summary& summary)
{
    const Metric metric = resolved.evaluation.metric;
    std::string text;
    if (const std::optional<RunScore> score = finalScore(resolved, summary)) {
        const std::string value = formatPercent(score->value);
        const std::string interval = score->interval ? " (95 % CI " + formatPercent(score->interval->low) + " to " +
                                                           formatPercent(score->interval->high) + ")"
                                                     : "";
        text += summaryRow(singlePcTestNote(resolved) ? "This PC's test" : "Test result",
                           metricName(metric) + (" " + value) + interval);
        if (score->isOfSeparateModels) {
            text += summaryRow("", "mean of the separate models, because the workers ended without a shared model:");
        } else if (score->otherValue && formatPercent(*score->otherValue) != value) {
            text += summaryRow("For comparison",
                               metricName(score->otherMetric()) + (" " + formatPercent(*score->otherValue)));
        }
    }
    for (const GroupRow& group : summary.final.groups) {
        if (const std::optional<double> own = scoreOf(group, metric)) {
            text += summaryRow("  " + group.group, formatPercent(*own));
        }
    }
    const std::optional<double> mean = meanLocalScore(summary.final.metrics, metric);
    const std::optional<double> lowest = lowestLocalScore(summary.final.metrics, metric);
    if (mean && lowest) {
        text += summaryRow("Local models", metricName(metric) + (" " + formatPercent(*mean)) + " on average, lowest " +
                                               formatPercent(*lowest));
    }
    return text;
}

std::string proportionText(const Proportion& share, const std::string& what)
{
    const ConfidenceInterval limits = confidenceIntervalOf(share);
    return formatCount(share.count) + " of " + formatCount(share.total) + " " + what + ": " +
           formatPercent(share.rate()) + " (95 % CI " + formatPercent(limits.low) + " to " +
           formatPercent(limits.high) + ")";
}

std::string siteRows(const Summary& summary, const DatasetPtr& data, Metric metric)
{
    std::string text;
    if (data && summary.evaluation) {
        for (const SiteScore& score : siteScores(*summary.evaluation, *data, metric)) {
            text += summaryRow("  From " + score.site, metricName(metric) + (" " + formatPercent(score.value)) +
                                                           " on " + formatCount(score.samples) + " test samples");
        }
    }
    return text;
}

/// Formats the missed defects and false alarms of an inspection. Returns an empty string if no class is marked as good.
std::string inspectionRows(const std::optional<Inspection>& inspection)
{
    if (!inspection) {
        return {};
    }
    const ThresholdPoint& point = inspection->point();
    const ProductionForecast line = forecastProduction(inspection->test, point.test, {});
    std::string text = summaryRow("Missed", proportionText(inspection->misses(point), "defects"));
    text +=
        summaryRow("To reinspect", formatCount(std::uint64_t(std::llround(line.rejected()))) + " of 1,000 parts, if " +
                                       formatCount(std::uint64_t(std::llround(line.defects))) +
                                       " are defective as in the test data");
    text += summaryRow("False alarms", proportionText(inspection->falseAlarms(point), "good parts"));
    if (point.threshold != InspectionRule().threshold) {
        text += summaryRow("", "Counted at the decision threshold " + formatThreshold(point.threshold) +
                                   "; the class table uses the most probable class.");
    }
    for (const LocalizedText& sentence : inspectionConclusions(*inspection, point)) {
        text += summaryRow("", sentence.str());
    }
    return text;
}

/// Compares the traffic with all-reduce, such as ", 1/18 of all-reduce (2.4 GB, computed)". Returns an empty string if
/// there is nothing to compare.
std::string allReduceComparisonText(const Scenario& resolved, const Summary& summary)
{
    const MetricsRow& metrics = summary.final.metrics;
    const double modelBytes = sizeof(float) * double(summary.modelParameters);
    const double computed = allReduceBytes(resolved.workers.count, modelBytes, metrics.steps);
    if (resolved.workload != Workload::training || metrics.bytesSent == 0 || computed <= 0.0) {
        return {};
    }
    const std::string ratio = formatRatio(double(summary.totalBytes()) / computed);
    return ", " + ratio + (ratio.starts_with("1/") ? " of" : " ×") + " all-reduce (" + formatBytes(computed) +
           ", computed)";
}

/// Formats the traffic expected for the same number of steps without faults. Returns an empty string if the protocol
/// sends nothing.
std::string expectedTrafficRow(const Summary& summary)
{
    return summary.expectedMessages == 0.0
               ? ""
               : summaryRow("Expected", formatCount(std::uint64_t(std::llround(summary.expectedMessages))) +
                                            " messages, " + formatBytes(summary.expectedBytes) +
                                            " (computed, without faults)");
}

std::string targetRow(const Scenario& resolved, const Summary& summary)
{
    if (summary.target <= 0.0 || !summary.evaluation) {
        return {};
    }
    const std::string name = "Time to " + formatPercent(summary.target);
    const std::string measure = std::string(" (") + metricName(resolved.evaluation.metric) + ")";
    const std::string split = "; " + targetSplitNote(summary.usedValidation).str();
    if (!summary.timeToTargetS) {
        return summaryRow(name, "not reached" + measure + split);
    }
    return summaryRow(name,
                      formatFixed(*summary.timeToTargetS, 1) + " s" +
                          (summary.bytesToTarget ? ", " + formatBytes(double(*summary.bytesToTarget)) + " sent" : "") +
                          measure +
                          (summary.hasWarning(RunWarning::notLearned) ? ", but the model did not learn" : "") + split);
}

/// Formats lost or pending sum-weight and half-completed exchanges. Returns an empty string if everything was
/// delivered.
std::string incompleteExchangeRows(const Summary& summary)
{
    std::string text;
    if (summary.sumWeightLost > 0.0 || summary.sumWeightWaiting > 0.0) {
        text += summaryRow("Push-sum weight", formatPercent(summary.sumWeightLost) + " lost, " +
                                                  formatPercent(summary.sumWeightWaiting) + " waiting to be resent");
    }
    if (const std::optional<LocalizedText> note = mergeNote(summary)) {
        text += summaryRow("Merge", note->str());
    }
    if (summary.halfExchanges > 0) {
        text += summaryRow("Incomplete", formatCount(summary.halfExchanges) + " exchanges updated only one side");
    }
    return text;
}

std::string classTable(const std::vector<ClassScore>& classes)
{
    int width = 5;
    for (const ClassScore& score : classes) {
        width = std::max(width, displayWidth(elided(score.name)));
    }
    const auto share = [](const std::optional<double>& value) {
        return padded(value ? formatPercent(*value) : "-", 12, true);
    };
    std::string text("\n");
    text += padded("Class", width) + "   samples   precision      recall\n";
    for (const ClassScore& score : classes) {
        text += padded(elided(score.name), width) + padded(formatCount(score.samples), 10, true) +
                share(score.precision) + share(score.recall) + "\n";
    }
    return text;
}

}  // namespace

std::string titleText(const Scenario& scenario)
{
    const auto title = scenario.title.find("en");
    const bool isSyntheticData = scenario.workload == Workload::training && datasets::isSynthetic(scenario.dataset);
    return (title == scenario.title.end() ? scenario.name : title->second) +
           (isSyntheticData ? " (synthetic data)" : "");
}

std::string seedStatsCell(const std::optional<SeedStats>& stats, const MetricFormatter& formatter)
{
    return stats ? formatSeedStats(*stats, formatter) : "-";
}

MetricFormatter bytesFormatter(const std::optional<SeedStats>& stats)
{
    return [unit = byteUnit(stats ? stats->mean : 0.0)](double bytes) { return formatBytesIn(bytes, unit); };
}

std::string paragraphText(const std::string& sentence)
{
    return wrapWithPrefix("", sentence, outputWidth());
}

std::string remedyText(const Remedy& remedy, const std::string& folder)
{
    std::string how;
    switch (remedy.action) {
    case Remedy::Action::change:
        for (const std::string& setting : remedy.settings) {
            how += (how.empty() ? "--set " : " --set ") + setting;
        }
        break;
    case Remedy::Action::resume:
        how = "run " + folder + " --resume";
        break;
    case Remedy::Action::chooseFolder:
        how = "--out DIR";
        break;
    case Remedy::Action::findData:
        how = "--set dataset.path=PATH";
    }
    return remedy.title.str() + " (" + how + "): " + remedy.reason.str();
}

std::string summaryText(const Scenario& resolved, const Summary& summary, const DatasetPtr& data,
                        const std::string& folder)
{
    const MetricsRow& metrics = summary.final.metrics;
    std::string text = titleText(resolved) + "\n";
    if (const std::optional<ClusterResult> sites = readClusterResult(folder)) {
        text += "\n" + siteTable(*sites) + "\n";
    }
    if (const std::optional<LocalizedText> note = singlePcTestNote(resolved)) {
        text += wrapWithPrefix("", note->str());
    }
    text += summaryRow("Outcome", outcomeName(summary.outcome) + ": " + summary.reason.str());
    text += warningRows(resolved, summary, folder);
    text += summaryRow(
        "Conditions",
        resolved.protocol.id + ", " +
            (resolved.clock == Clock::distributed ? formatCount(resolved.workers.count) + " workers on " +
                                                        formatCount(resolved.nodes.hosts.size()) + " PCs"
                                                  : workersText(resolved, summary)) +
            ", seed " + std::to_string(resolved.seed) +
            (resolved.clock == Clock::simulated ? ", simulated time" : ", " + clockName(resolved.clock) + " clock"));
    if (!resolved.model.init.empty()) {
        text += summaryRow("Initial weights",
                           resolved.model.init +
                               ". If that model has seen any of the test samples, the result is too good.");
        text += initialModelRows(summary, folder);
    }
    text += summaryRow(
        "Time", formatElapsedSeconds(metrics.timeS) +
                    (resolved.clock == Clock::simulated ? " s of simulated time, " : " s, ") +
                    formatCount(metrics.steps) + " steps" +
                    (resolved.workload == Workload::training ? ", " + formatFixed(metrics.epochs, 2) + " epochs" : ""));
    text += scoreRows(resolved, summary);
    text += siteRows(summary, data, resolved.evaluation.metric);
    text += inspectionRows(readInspection(folder));
    if (const auto note = evaluatedWorkerNote(resolved, summary)) {
        text += summaryRow("Local only", note->str());
    }
    if (summary.groupLimit) {
        text += summaryRow("One site alone",
                           "at most " + formatPercent(*summary.groupLimit) + " (computed from the classes it has)");
    }
    if (metrics.consensusDistance) {
        text += summaryRow("Consensus", "distance " + formatDistance(*metrics.consensusDistance));
    }
    if (summary.meanMoved) {
        text +=
            summaryRow("Mean drift", formatFixed(*summary.meanMoved, 4) + " (distance caused by skipped neighbors)");
    }
    text +=
        summaryRow("Messages", formatCount(metrics.messagesSent) + " sent, " + formatCount(metrics.messagesDelivered) +
                                   " delivered, " + formatCount(metrics.messagesLost) + " lost");
    text += summaryRow("Traffic", formatBytes(double(summary.totalBytes())) + " sent" +
                                      allReduceComparisonText(resolved, summary));
    if (const auto note = extraTransferNote(resolved, summary)) {
        text +=
            summaryRow("", note->str() + " (" + formatFixed(summary.extraTransfer.seconds, 1) + " s more, computed)");
    }
    text += expectedTrafficRow(summary);
    text += incompleteExchangeRows(summary);
    if (const auto& account = summary.weights) {
        const auto shown = [](double weight) { return formatFixed(std::abs(weight) < 1e-9 ? 0.0 : weight, 6); };
        text += summaryRow("Weight balance",
                           shown(account->living) + " held + " + shown(account->inFlight) + " in flight + " +
                               shown(account->givenUp) + " dropped + " + shown(account->vanished) + " vanished = " +
                               shown(account->living + account->inFlight + account->givenUp + account->vanished));
        text += std::abs(account->vanished) < 1e-9
                    ? ""
                    : summaryRow("", "Vanished weight was held by, or sent to, processes that were killed or absent. "
                                     "Their updates since their last push are unknown.");
    }
    text += targetRow(resolved, summary);
    text += padded("Written to", kSummaryIndent) + folder + "\n";  // A path must not be wrapped.
    return summary.classes.empty() ? text : text + classTable(summary.classes);
}

}  // namespace gossip::cli
