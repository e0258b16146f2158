// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/progress.h"

#include "cli/text.h"

#include <cmath>
#include <cstdio>

namespace gossip::cli {

namespace {

constexpr double kStandstillS = 3.0;  // shorter ones are waits as usual

}  // namespace

Progress::Progress(const Scenario& scenario, bool terminal)
    : m_scenario(scenario),
      m_status(terminal),
      m_left(scenario.stop)
{}

void Progress::begin(const RunUpdate& past)
{
    take(past.news.records);
}

void Progress::update(const RunUpdate& update)
{
    m_left.take(update.now, TimeLeft::Clock::now());
    take(update.news.records);
    for (const Event& event : update.news.events) {
        if (event.fault || event.kind == "diverged" || event.kind.starts_with("pc-")) {
            tell(event);
        }
    }
    m_status.show(line(update));
}

void Progress::stopping()
{
    m_status.show("Stopping; a second Ctrl-C ends at once without writing", true);
    if (m_status.onTerminal()) {
        std::fputc('\n', stderr);
    }
}

void Progress::finish()
{
    m_status.clear();
}

void Progress::take(const std::vector<Record>& records)
{
    for (const Record& record : records) {
        const bool training = m_scenario.workload == Workload::training;
        if (training ? record.metrics.testAccuracy.has_value() : record.metrics.consensusDistance.has_value()) {
            m_evaluated = record;
        }
    }
}

void Progress::tell(const Event& event)
{
    const std::string detail = event.detail.empty() ? "" : " (" + event.detail + ")";
    m_status.tell(decimal(event.timeS, 1) + " s: " + event.kind + " " + event.subject + detail);
}

std::string Progress::line(const RunUpdate& update) const
{
    std::string text =
        decimal(update.now.timeS, 1) + (m_scenario.clock == Clock::simulated ? " s of virtual time" : " s");
    if (m_scenario.workload == Workload::training) {
        const double goal = m_scenario.stop.epochs;
        text += ", epoch " + decimal(update.now.epochs, 2);
        if (goal > 0.0) {
            text += " of " + decimal(goal, goal == std::floor(goal) ? 0 : 2);
        }
    } else {
        text += ", " + count(update.now.steps) + " steps";
    }
    text += quality();
    if (update.now.standstillS >= kStandstillS) {
        return text + ", for " + decimal(update.now.standstillS, 0) + " s nobody has stepped and nothing has arrived";
    }
    if (const std::optional<double> left = m_left.seconds()) {
        text += ", " + duration(*left) + " left";
    }
    return text;
}

std::string Progress::quality() const
{
    if (!m_evaluated) {
        return {};
    }
    if (m_scenario.workload != Workload::training) {
        return ", distance " + decimal(*m_evaluated->metrics.consensusDistance, 4);
    }
    const bool isBalanced = m_scenario.evaluation.metric == Metric::balancedAccuracy;
    if (m_evaluated->meanModelCouldExist || m_evaluated->groups.empty()) {
        return (isBalanced ? ", balanced accuracy " : ", accuracy ") +
               percent(attainableAccuracy(*m_evaluated, m_scenario.evaluation.metric).value_or(0.0));
    }
    // Nobody could form the mean over all now; what each island has is what counts.
    std::string text = isBalanced ? ", balanced accuracy, cut apart:" : ", cut apart:";
    for (const GroupRow& group : m_evaluated->groups) {
        text +=
            " " + group.group + " " + percent(isBalanced ? group.balancedAccuracy.value_or(0.0) : group.testAccuracy);
    }
    return text;
}

}  // namespace gossip::cli
