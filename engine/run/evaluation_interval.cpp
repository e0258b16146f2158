// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation_interval.h"

#include "engine/run/larger_model_run.h"
#include "engine/run/time_left.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

constexpr double kEvaluationsPerRun = 40.0;
constexpr double kShortestIntervalS = 0.001;
/// A live run is evaluated at least this often, if affordableIntervalS() allows it.
constexpr double kWatchedIntervalS = 1.0;

/// Rounds down to a number such as 0.25 or 60, so that runs of about the same length are evaluated at the same times.
double roundedDownInterval(double seconds)
{
    constexpr double kRounding = 1e-9;
    const double unit = std::pow(10.0, std::floor(std::log10(seconds)));
    for (const double factor : {8.0, 6.0, 5.0, 4.0, 3.0, 2.5, 2.0, 1.5, 1.2}) {
        if (factor * unit <= seconds * (1.0 + kRounding)) {
            return factor * unit;
        }
    }
    return unit;
}

}  // namespace

double affordableIntervalS(const Scenario& scenario, double costS)
{
    if (scenario.clock != Clock::live || scenario.evaluation.everyS > 0.0) {
        return 0.0;
    }
    return costS / kMaxEvaluationShare;
}

double evaluationIntervalS(const Scenario& scenario, const MetricsRow& latest, double lastCostS)
{
    if (scenario.evaluation.everyS > 0.0) {
        return stretchedIntervalS(scenario, latest, std::max(scenario.evaluation.everyS, kShortestIntervalS));
    }
    if (scenario.clock == Clock::distributed || scenario.workload != Workload::training) {
        return stretchedIntervalS(scenario, latest, kFixedEvaluationIntervalS);
    }
    RunStatus progress;
    progress.timeS = latest.timeS;
    progress.steps = latest.steps;
    progress.epochs = latest.epochs;
    // The pace of the first steps says little, so the interval never exceeds the time that has passed.
    double seconds = latest.timeS;
    if (const double done = shareDone(scenario.stop, progress); done > 0.0) {
        // timeS / done is the length of the whole run at its pace so far.
        seconds = std::min(seconds, latest.timeS / done / kEvaluationsPerRun);
    }
    if (scenario.clock == Clock::live) {
        seconds = std::min(seconds, kWatchedIntervalS);
    }
    seconds = roundedDownInterval(std::max({seconds, scenario.workers.stepMs * 1e-3, kShortestIntervalS}));
    return std::max(seconds, affordableIntervalS(scenario, lastCostS));
}

double searchIntervalS(const Scenario& scenario, const MetricsRow& latest)
{
    constexpr double kShareOfTime = 0.1;
    constexpr double kMinSteps = 3.0;
    const double stepsEach = double(latest.steps) / std::max(1, latest.workersAlive);
    const double minStepsS = latest.timeS * kMinSteps / std::max(kMinSteps, stepsEach);
    const double withoutWaitingS = kMinSteps * scenario.workers.stepMs * 1e-3;
    return std::max({kShareOfTime * latest.timeS, minStepsS, withoutWaitingS, kShortestIntervalS});
}

}  // namespace gossip
