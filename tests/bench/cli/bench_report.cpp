// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/cli/bench_report.h"

#include "cli/common/terminal_format.h"
#include "engine/core/text/format.h"

#include <cmath>

namespace gossip::cli {
namespace {

using bench::BenchReport;

std::string benchCell(const std::string& text, int width = 12)
{
    return padded(text, width, true);
}

std::string millisecondsCell(double seconds)
{
    return benchCell(formatFixed(seconds * 1e3, seconds < 0.01 ? 3 : 2));
}

/// Shows "-" for a time of 0, which means that it is unknown.
std::string millisecondsOrDashCell(double seconds)
{
    return seconds > 0.0 ? millisecondsCell(seconds) : benchCell("-");
}

std::string gigabytesCell(double bytesPerSecond)
{
    return benchCell(formatFixed(bytesPerSecond * 1e-9, 1));
}

std::string ratioCell(double value)
{
    return benchCell(std::isfinite(value) ? formatFixed(value, 3) : "-");
}

std::string stepTable(const BenchReport& report)
{
    std::string text = "Training step, one worker on one thread (gather, forward, backward, update)\n" +
                       padded("", 24) + benchCell("ms") + benchCell("images/s") + benchCell("physical") +
                       benchCell("of physical") + benchCell("gather ms") + benchCell("update ms") + "\n";
    for (const bench::StepTime& step : report.steps) {
        text += padded(step.model + ", " + std::to_string(step.batch), 24) + millisecondsCell(step.stepS) +
                benchCell(formatCount(std::uint64_t(step.batch / step.stepS))) +
                millisecondsOrDashCell(step.physicalLimitS) +
                (step.physicalLimitS > 0.0 ? ratioCell(step.physicalLimitS / step.stepS) : benchCell("-")) +
                millisecondsCell(step.gatherS) + millisecondsCell(step.updateS) + "\n";
    }
    for (const bench::MultiplyAddRate& rate : report.multiplyAdds) {
        text += padded(rate.vectors, 24) + "  " + formatFixed(2e-9 * rate.perSecond, 0) +
                " GFLOP/s of multiplications with addition in registers" +
                (&rate == &report.multiplyAdds.back() ? ": the physical limit\n" : "\n");
    }
    if (!report.multiplyAdds.empty()) {
        text += padded("", 26) + "of doing them all; a step leaves out most of those with zero, and may be sooner\n";
    }
    return text;
}

std::string evaluationTable(const BenchReport& report)
{
    std::string text = "\nEvaluation on one thread (gather, forward, scoring)\n" + padded("", 24) +
                       benchCell("images") + benchCell("ms") + benchCell("images/s") + "\n";
    for (const bench::EvaluationTime& time : report.evaluations) {
        text += padded(time.model, 24) + benchCell(formatCount(time.images)) + millisecondsCell(time.seconds) +
                benchCell(formatCount(std::uint64_t(double(time.images) / time.seconds))) + "\n";
    }
    return text;
}

std::string exchangeTable(const BenchReport& report)
{
    std::string text = "\nExchange, one thread [GB/s, reads and writes]\n" + padded("size of a model", 24) +
                       benchCell("push") + benchCell("memcpy") + benchCell("ratio") + benchCell("mix") +
                       benchCell("a*x + b*y") + benchCell("ratio") + benchCell("check") + "\n";
    for (const bench::ExchangeThroughput& time : report.exchanges) {
        text += padded(formatBytes(double(time.bytes)), 24) + gigabytesCell(time.push) + gigabytesCell(time.copy) +
                ratioCell(time.push / time.copy) + gigabytesCell(time.mix) + gigabytesCell(time.plain) +
                ratioCell(time.mix / time.plain) + gigabytesCell(time.check) + "\n";
    }
    return text;
}

std::string simulatorTable(const bench::SimulatorThroughput& time)
{
    return "\nSimulated clock on one thread, vectors of " + std::to_string(time.numbers) + " numbers\n" +
           padded("", 24) + benchCell("events/s") + benchCell("limit") + benchCell("of limit") + "\n" +
           padded(formatCount(std::uint64_t(time.workers)) + " workers", 24) +
           benchCell(formatCount(std::uint64_t(time.rate))) + benchCell(formatCount(std::uint64_t(time.limit))) +
           ratioCell(time.rate / time.limit) + "\n";
}

std::string gossipText(const bench::GossipCost& cost)
{
    return "\nGoSGD with easgd-cnn, " + std::to_string(cost.workers) + " workers\n" + padded("", 24) +
           benchCell("p = 0") + benchCell("p = " + formatFixed(cost.probability, 1)) + benchCell("cost") +
           benchCell("of passes") + "\n" + padded("images/s", 24) + benchCell(formatFixed(cost.isolated, 0)) +
           benchCell(formatFixed(cost.gossip, 0)) + benchCell(formatPercent(1.0 - cost.gossip / cost.isolated)) +
           benchCell(formatFixed(100.0 * cost.exchangeShare, 2) + " %") + "\n";
}

std::string scalingTable(const bench::ScalingReport& scaling)
{
    std::string text = "\nLive runs of " + scaling.model + ", p = 0.1\n" + padded("", 24) + benchCell("threads") +
                       benchCell("images/s") + benchCell("of 1 worker") + benchCell("cores used") +
                       benchCell("steps each") + benchCell("min / max") + "\n";
    const double one = scaling.rows.front().imagesPerSecond;
    for (const bench::ScalingRow& row : scaling.rows) {
        text += padded(std::to_string(row.workers) + (row.workers == 1 ? " worker" : " workers"), 24) +
                benchCell(std::to_string(row.threads)) + benchCell(formatFixed(row.imagesPerSecond, 0)) +
                ratioCell(row.imagesPerSecond / one) + benchCell(formatFixed(row.cores, 2)) +
                benchCell(formatFixed(row.stepsEach, 1)) + ratioCell(row.fairness) + "\n";
    }
    return text + padded("bare passes, a copy on every thread", 48) + ratioCell(scaling.baselineSpeedup) + "\n";
}

std::string evaluationCostTable(const BenchReport& report)
{
    std::string text = "\nLive runs of lenet5 without and with the default evaluation [images/s]\n" + padded("", 24) +
                       benchCell("without") + benchCell("with") + benchCell("cost") + benchCell("every s") + "\n";
    for (const bench::EvaluationCost& cost : report.evaluationCosts) {
        text += padded(std::to_string(cost.workers) + " workers", 24) + benchCell(formatFixed(cost.without, 0)) +
                benchCell(formatFixed(cost.with, 0)) + benchCell(formatPercent(1.0 - cost.with / cost.without)) +
                benchCell(formatFixed(cost.intervalS, 2)) + "\n";
    }
    return text;
}

std::string memoryTable(const bench::MemoryReport& memory)
{
    const auto size = [](std::size_t value) { return benchCell(formatBytes(double(value))); };
    return "\nMemory of " + memory.model + ", " + formatCount(memory.parameters) + " parameters\n" + padded("", 24) +
           benchCell("measured") + benchCell("computed") + "\n" + padded("a worker", 24) + size(memory.worker) +
           size(memory.workerComputed) + "\n" + padded("a thread's slot", 24) + size(memory.slot) +
           size(memory.slotComputed) + "\n" + padded("peak, " + std::to_string(memory.workers) + " workers", 24) +
           size(memory.peak) + "\n";
}

std::string systemNoiseText(const bench::BackgroundLoad& quiet)
{
    const bool isQuiet = quiet.spread < 0.02 && quiet.othersCores < 0.05 && quiet.stolenShare < 0.01;
    return "\nThe machine was " + std::string(isQuiet ? "quiet" : "NOT QUIET: repeat when nothing else runs") +
           "\n  a fixed loop took " + formatPercent(quiet.spread) +
           " longer than at best (median); other processes used " + formatFixed(quiet.othersCores, 2) +
           " cores; stolen " + formatPercent(quiet.stolenShare) + "; " + formatCount(quiet.switches) +
           " forced switches in " + formatDuration(quiet.seconds) + "\n";
}

}  // namespace

std::string benchText(const BenchReport& report)
{
    std::string text = report.machine + ", " + std::to_string(report.threads) +
                       (report.threads == 1 ? " thread" : " threads") + "; " + report.versions + "\n\n";
    text += report.steps.empty() ? "" : stepTable(report);
    text += report.evaluations.empty() ? "" : evaluationTable(report);
    text += report.exchanges.empty() ? "" : exchangeTable(report);
    text += report.simulator ? simulatorTable(*report.simulator) : "";
    text += report.gossip ? gossipText(*report.gossip) : "";
    for (const bench::ScalingReport& scaling : report.scaling) {
        text += scalingTable(scaling);
    }
    text += report.evaluationCosts.empty() ? "" : evaluationCostTable(report);
    text += report.memory ? memoryTable(*report.memory) : "";
    text += systemNoiseText(report.quiet);
    return report.isComplete ? text : text + "\nStopped before the end.\n";
}

}  // namespace gossip::cli
