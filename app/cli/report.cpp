// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/report.h"

#include "cli/text.h"

#include "datasets/catalogue.h"

#include <gossip/catalogue.h>
#include <gossip/export.h>
#include <gossip/findings.h>
#include <gossip/inspection.h>
#include <gossip/traffic.h>

#include <algorithm>
#include <cmath>
#include <optional>

namespace gossip::cli {
namespace {

std::string row(const std::string& name, const std::string& value)
{
    return padded(name, 16) + value + "\n";
}

std::string workersText(const Scenario& resolved, const Summary& summary)
{
    const auto threads = std::uint64_t(summary.threads);
    const auto workers = std::uint64_t(workersInForce(resolved));
    const std::string share =
        workers > threads ? " sharing " + count(threads) + (threads == 1 ? " thread" : " threads") : "";
    return count(workers) + (workers == 1 ? " worker" : " workers") + share;
}

std::string accuracyRows(const Summary& summary)
{
    const MetricsRow& metrics = summary.final.metrics;
    std::string text;
    if (metrics.testAccuracy) {
        const std::string accuracy = percent(*metrics.testAccuracy);
        const std::string balanced = percent(metrics.balancedAccuracy.value_or(*metrics.testAccuracy));
        text += row("Test accuracy",
                    accuracy + (balanced == accuracy ? "" : ", balanced (each class counts the same) " + balanced));
        if (!summary.final.meanModelCouldExist) {
            text += row(
                "", "of a mean that nobody could form: not all workers could reach each other. Each part by itself:");
        }
    }
    for (const GroupRow& group : summary.final.groups) {
        text += row("  " + group.group, percent(group.testAccuracy));
    }
    if (metrics.workerAccuracyMean && metrics.workerAccuracyMin) {
        text += row("Single workers", percent(*metrics.workerAccuracyMean) + " on average, " +
                                          percent(*metrics.workerAccuracyMin) + " the lowest");
    }
    return text;
}

std::string shareText(const Share& share, const std::string& what)
{
    const Limits limits = limitsOf(share);
    return count(share.count) + " of " + count(share.of) + " " + what + ": " + percent(share.rate()) + " (in use " +
           percent(limits.low) + " to " + percent(limits.high) + ", 95 % certain)";
}

std::string plantRows(const Summary& summary, const DatasetPtr& data)
{
    std::string text;
    if (data && summary.evaluation) {
        for (const PlantScore& score : plantScores(*summary.evaluation, *data)) {
            text += row("  From " + score.plant, percent(score.right.rate()) + " of " + count(score.right.of));
        }
    }
    return text;
}

/// What the mistakes mean where pieces are sorted; nothing where no class is known to be good.
std::string inspectionRows(const std::optional<Inspection>& inspection)
{
    if (!inspection) {
        return {};
    }
    const ThresholdPoint& point = inspection->point();
    const LineView line = onTheLine(inspection->test, point.test, {});
    std::string text = row("Missed", shareText(inspection->misses(point), "defects"));
    text +=
        row("Look at again", count(std::uint64_t(std::llround(line.toLookAt()))) + " of 1,000 pieces, if " +
                                 count(std::uint64_t(std::llround(line.defects))) + " are defective as in the test");
    text += row("False alarms", shareText(inspection->falseAlarms(point), "good pieces"));
    if (point.threshold != InspectionRule().threshold) {
        text += row("", "Counted by the threshold " + decimal(point.threshold, 3) +
                            "; the table of classes by the most probable class.");
    }
    for (const Message& sentence : conclusions(*inspection, point)) {
        text += row("", sentence.str());
    }
    return text;
}

/// ", 1/18 of all-reduce (2.4 GB, computed)"; nothing where there is nothing to compare.
std::string besideAllReduce(const Scenario& resolved, const Summary& summary)
{
    const MetricsRow& metrics = summary.final.metrics;
    const double modelBytes = sizeof(float) * double(summary.modelParameters);
    const double computed = allReduceBytes(resolved.workers.count, modelBytes, metrics.steps);
    if (resolved.workload != Workload::training || metrics.bytesSent == 0 || computed <= 0.0) {
        return {};
    }
    const std::string ratio = ratioText(double(metrics.bytesSent) / computed);
    return ", " + ratio + (ratio.starts_with("1/") ? " of" : " times") + " all-reduce (" +
           bytes(std::uint64_t(computed)) + ", computed)";
}

/// What as many steps would have sent if nothing had disturbed them; nothing where nobody sends.
std::string expectedRow(const Summary& summary)
{
    return summary.expectedMessages == 0.0
               ? ""
               : row("Expected", count(std::uint64_t(std::llround(summary.expectedMessages))) + " messages, " +
                                     bytes(std::uint64_t(std::llround(summary.expectedBytes))) +
                                     " (computed, without faults)");
}

std::string targetRow(const Scenario& resolved, const Summary& summary)
{
    if (summary.target <= 0.0 || !summary.evaluation) {
        return {};
    }
    const std::string name = percent(summary.target) + " after";
    const std::string measure = resolved.evaluation.metric == Metric::balancedAccuracy ? " (balanced accuracy)" : "";
    if (!summary.timeToTargetS) {
        return row(name, "not reached" + measure);
    }
    return row(name, decimal(*summary.timeToTargetS, 1) + " s" +
                         (summary.bytesToTarget ? ", " + bytes(*summary.bytesToTarget) + " sent" : "") + measure);
}

/// What exchanges have taken from one side and not brought to the other; nothing where all arrived.
std::string unsettledRows(const Summary& summary)
{
    std::string text;
    if (summary.sumWeightLost > 0.0 || summary.sumWeightWaiting > 0.0) {
        text += row("Sum-weight", percent(summary.sumWeightLost) + " lost, " + percent(summary.sumWeightWaiting) +
                                      " waits to be sent again");
    }
    if (const std::optional<Message> note = mergeNote(summary)) {
        text += row("Merge", note->str());
    }
    if (summary.halfExchanges > 0) {
        text += row("Half done", count(summary.halfExchanges) + " exchanges: one side has moved, the other not");
    }
    return text;
}

std::string classTable(const std::vector<ClassScore>& classes)
{
    std::size_t width = 5;
    for (const ClassScore& score : classes) {
        width = std::max(width, score.name.size());
    }
    const auto share = [](const std::optional<double>& value) {
        return padded(value ? percent(*value) : "-", 12, true);
    };
    std::string text("\n");
    text += padded("Class", int(width)) + "  examples   precision      recall false alarm      missed\n";
    for (const ClassScore& score : classes) {
        text += padded(score.name, int(width)) + padded(count(score.samples), 10, true) + share(score.precision) +
                share(score.recall) + share(score.falseAlarmRate) + share(score.missRate) + "\n";
    }
    return text;
}

}  // namespace

std::string titleText(const Scenario& scenario)
{
    const auto title = scenario.title.find("en");
    const bool isMade = scenario.workload == Workload::training && datasets::isSynthetic(scenario.dataset);
    return (title == scenario.title.end() ? scenario.name : title->second) + (isMade ? " (synthetic data)" : "");
}

std::string spreadCell(const std::optional<Spread>& spread, const Show& show, int width)
{
    const std::string text = !spread              ? "-"
                             : spread->count == 1 ? show(spread->mean)
                                                  : show(spread->mean) + " ± " + show(spread->width());
    return padded(text, width, true);
}

std::string summaryText(const Scenario& resolved, const Summary& summary, const DatasetPtr& data,
                        const std::string& folder)
{
    const MetricsRow& metrics = summary.final.metrics;
    std::string text = titleText(resolved) + "\n";
    text += row("Outcome", outcomeName(summary.outcome) + ": " + summary.reason.str());
    text += row("Conditions",
                resolved.protocol.id + ", " +
                    (resolved.clock == Clock::distributed
                         ? count(resolved.workers.count) + " workers on " + count(resolved.nodes.hosts.size()) + " PCs"
                         : workersText(resolved, summary)) +
                    ", seed " + std::to_string(resolved.seed) +
                    (resolved.clock == Clock::simulated ? ", simulated clock: times are virtual"
                                                        : ", " + clockName(resolved.clock) + " clock"));
    text +=
        row("Time", decimal(metrics.timeS, 1) + (resolved.clock == Clock::simulated ? " s of virtual time, " : " s, ") +
                        count(metrics.steps) + " steps" +
                        (resolved.workload == Workload::training ? ", " + decimal(metrics.epochs, 2) + " epochs" : ""));
    text += accuracyRows(summary);
    text += plantRows(summary, data);
    text += inspectionRows(readInspection(folder));
    if (summary.groupLimit) {
        text += row("One group alone",
                    "at most " + percent(*summary.groupLimit) + " (computed from the classes that it holds)");
    }
    if (metrics.consensusDistance) {
        text += row("Divergence", decimal(*metrics.consensusDistance, 4) + " (consensus distance)");
    }
    if (summary.meanMoved) {
        text += row("Mean moved", decimal(*summary.meanMoved, 4) + " by neighbours that were left out (a distance)");
    }
    text += row("Messages", count(metrics.messagesSent) + " sent, " + count(metrics.messagesDelivered) +
                                " delivered, " + count(metrics.messagesLost) + " lost");
    text += row("Traffic", bytes(metrics.bytesSent) + " sent" + besideAllReduce(resolved, summary));
    text += expectedRow(summary);
    text += unsettledRows(summary);
    if (const auto& account = summary.weights) {
        const auto shown = [](double weight) { return decimal(std::abs(weight) < 1e-9 ? 0.0 : weight, 6); };
        text += row("Ledger", shown(account->living) + " living + " + shown(account->inFlight) + " in flight + " +
                                  shown(account->givenUp) + " given up + " + shown(account->vanished) + " vanished = " +
                                  shown(account->living + account->inFlight + account->givenUp + account->vanished));
        text += std::abs(account->vanished) < 1e-9
                    ? ""
                    : row("", "Vanished is what killed or absent processes held or were sent; what they had learnt "
                              "since their last push is not known.");
    }
    text += targetRow(resolved, summary);
    if (const auto note = summary.precision ? precisionNote(*summary.precision) : std::nullopt) {
        text += row("Precision", note->str());
    }
    text += row("Written to", folder);
    return summary.classes.empty() ? text : text + classTable(summary.classes);
}

}  // namespace gossip::cli
