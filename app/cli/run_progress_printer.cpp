// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/run_progress_printer.h"

#include "engine/core/text/format.h"
#include "engine/exchange/network/event_format.h"
#include "engine/run/metrics/primary_metric.h"

#include <cmath>

namespace gossip::cli {

namespace {

constexpr double kStallWarningS = 3.0;  // Shorter standstills are ordinary waits.

}  // namespace

RunProgressPrinter::RunProgressPrinter(const Scenario& scenario, bool quiet)
    : m_scenario(scenario),
      m_status(quiet),
      m_timeLeft(scenario.stop)
{}

void RunProgressPrinter::restoreHistory(const RunUpdate& past)
{
    updateLatestEvaluation(past.delta.records);
}

void RunProgressPrinter::update(const RunUpdate& update)
{
    m_timeLeft.update(update.status, TimeLeft::Clock::now());
    updateLatestEvaluation(update.delta.records);
    for (const Event& event : update.delta.events) {
        if (event.kind == EventKind::printed) {
            m_status.printLine(formatFixed(event.timeS, 2) + " s, worker " + event.subject + ": " + event.text);
        } else if ((event.intervention && !event.intervention->isRandom) || event.kind == EventKind::diverged ||
                   isNodeEvent(event)) {
            printEvent(event);
        }
    }
    m_status.show(statusText(update));
}

void RunProgressPrinter::updateLatestEvaluation(const std::vector<Record>& records)
{
    const bool isTraining = m_scenario.workload == Workload::training;
    for (const Record& record : records) {
        const auto& quality = isTraining ? record.metrics.testAccuracy : record.metrics.consensusDistance;
        if (quality.has_value()) {
            m_latestEvaluation = record;
        }
    }
}

void RunProgressPrinter::printEvent(const Event& event)
{
    std::string line = formatFixed(event.timeS, 1) + " s: " + eventKindName(event) + " " + event.subject;
    if (!event.detail.empty()) {
        line += " " + event.detail;
    }
    m_status.printLine(line);
}

std::string RunProgressPrinter::statusText(const RunUpdate& update) const
{
    std::string text = formatFixed(update.status.timeS, 1) + " s";
    if (m_scenario.clock == Clock::simulated) {
        text += " of simulated time";
    }
    text += workDoneText(update);
    text += qualityText();
    if (update.status.standstillS >= kStallWarningS) {
        return text + ", stalled for " + formatFixed(update.status.standstillS, 0) + " s (no steps, no messages)";
    }
    if (const std::optional<double> left = m_timeLeft.seconds()) {
        text += ", " + formatDuration(*left) + " left";
    }
    return text;
}

std::string RunProgressPrinter::workDoneText(const RunUpdate& update) const
{
    if (m_scenario.workload != Workload::training) {
        return ", " + formatCount(update.status.steps) + " steps";
    }
    std::string text = ", epoch " + formatFixed(update.status.epochs, 2);
    const double epochLimit = m_scenario.stop.epochs;
    if (epochLimit > 0.0) {
        const int decimals = epochLimit == std::floor(epochLimit) ? 0 : 2;
        text += " of " + formatFixed(epochLimit, decimals);
    } else if (m_scenario.stop.steps > 0) {
        text += ", step " + formatCount(update.status.steps) + " of " + formatCount(m_scenario.stop.steps);
    }
    return text;
}

std::string RunProgressPrinter::qualityText() const
{
    if (!m_latestEvaluation) {
        return {};
    }
    if (m_scenario.workload != Workload::training) {
        return ", consensus distance " + formatFixed(*m_latestEvaluation->metrics.consensusDistance, 4);
    }
    const Metric metric = m_scenario.evaluation.metric;
    const MetricsRow& row = m_latestEvaluation->metrics;
    return std::string(", ") + metricName(metric) + " " + formatPercent(scoreOf(row, metric).value_or(0.0)) +
           " (lowest " + formatPercent(lowestLocalScore(row, metric).value_or(0.0)) + ")";
}

}  // namespace gossip::cli
