// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation/evaluation_schedule.h"

#include "engine/run/evaluation_interval.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// Reaching a target takes two checks on all samples, and each false start one or two more.
constexpr int kFreeTargetChecks = 6;

/// Rounds \p seconds to the simulated clock's nanosecond.
double onTick(double seconds)
{
    return std::nearbyint(seconds * 1e9) / 1e9;
}

}  // namespace

double nextMultiple(double nowS, double everyS)
{
    double count = std::floor(nowS / everyS);
    while (onTick(count * everyS) <= nowS) {
        ++count;
    }
    return onTick(count * everyS);
}

double EvaluationSchedule::intervalS(const MetricsRow& latest) const
{
    return evaluationIntervalS(m_scenario, latest, m_lastCostS);
}

void EvaluationSchedule::planAfter(const MetricsRow& latest)
{
    m_nextS = m_servesSearch ? onTick(latest.timeS + searchIntervalS(m_scenario, latest))
                             : nextMultiple(latest.timeS, intervalS(latest));
}

void EvaluationSchedule::leaveTimeForTraining(const PendingRecord& finished, double nowS, int threads)
{
    const double begunS = finished.record.metrics.timeS;
    const auto costOf = [&](double cpuS) { return (finished.snapshotCpuS + cpuS) / threads; };
    m_lastCostS = costOf(finished.estimateCpuS.value_or(finished.job->cpuSeconds()));
    m_targetChecks += int(finished.estimateCpuS.has_value());
    // Saving up for a check of the target would leave the run unwatched just when it gets there. Only a score that
    // keeps crossing the target has to pay for its checks.
    const double costS = m_targetChecks > kFreeTargetChecks ? costOf(finished.job->cpuSeconds()) : m_lastCostS;
    m_nextS = std::max(m_nextS, begunS + affordableIntervalS(m_scenario, costS));
    // The break keeps even a short `evaluation.every_s` from starving the training.
    m_breakUntilS = nowS + (nowS - begunS);
}

}  // namespace gossip
