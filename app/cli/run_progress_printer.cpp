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
        } else if (event.fault || event.kind == EventKind::diverged || isPcEvent(event)) {
            printEvent(event);
        }
    }
    m_status.show(statusText(update));
}

void RunProgressPrinter::updateLatestEvaluation(const std::vector<Record>& records)
{
    for (const Record& record : records) {
        const bool training = m_scenario.workload == Workload::training;
        if (training ? record.metrics.testAccuracy.has_value() : record.metrics.consensusDistance.has_value()) {
            m_latestEvaluation = record;
        }
    }
}

void RunProgressPrinter::printEvent(const Event& event)
{
    const std::string detail = event.detail.empty() ? "" : " " + event.detail;
    m_status.printLine(formatFixed(event.timeS, 1) + " s: " + eventKindName(event) + " " + event.subject + detail);
}

std::string RunProgressPrinter::statusText(const RunUpdate& update) const
{
    std::string text =
        formatFixed(update.status.timeS, 1) + (m_scenario.clock == Clock::simulated ? " s of simulated time" : " s");
    if (m_scenario.workload == Workload::training) {
        const double goal = m_scenario.stop.epochs;
        text += ", epoch " + formatFixed(update.status.epochs, 2);
        if (goal > 0.0) {
            text += " of " + formatFixed(goal, goal == std::floor(goal) ? 0 : 2);
        } else if (m_scenario.stop.steps > 0) {
            text += ", step " + formatCount(update.status.steps) + " of " + formatCount(m_scenario.stop.steps);
        }
    } else {
        text += ", " + formatCount(update.status.steps) + " steps";
    }
    text += qualityText();
    if (update.status.standstillS >= kStallWarningS) {
        return text + ", stalled for " + formatFixed(update.status.standstillS, 0) + " s (no steps, no messages)";
    }
    if (const std::optional<double> left = m_timeLeft.seconds()) {
        text += ", " + formatDuration(*left) + " left";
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
