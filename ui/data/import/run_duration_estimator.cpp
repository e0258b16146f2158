// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/run_duration_estimator.h"

#include "datasets/catalog/catalog.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>
#include <vector>

namespace gossip::ui {

namespace {

// Before this fraction of the run, a slow start would dominate the estimate.
constexpr double kMinProgressToExtrapolate = 0.1;

/// Returns the number of steps in one epoch, summed over all workers. Returns 0 for a user dataset, whose size is
/// unknown until it is loaded.
double totalStepsPerEpoch(const gossip::Scenario& scenario)
{
    return double(gossip::datasets::trainingCount(scenario.dataset)) / scenario.training.batch;
}

}  // namespace

double plannedDurationS(const gossip::Scenario& scenario)
{
    const std::vector<double>& speeds = scenario.workers.speed;
    const double workers = speeds.empty() ? scenario.workers.count : std::accumulate(speeds.begin(), speeds.end(), 0.0);
    const double stepS = 1e-3 * scenario.workers.stepMs / workers;  // The mean interval between steps of any worker.
    const gossip::StopSpec& stop = scenario.stop;
    double firstS = std::numeric_limits<double>::infinity();
    for (const double limitS :
         {stop.seconds, stepS * double(stop.steps), stepS * stop.epochs * totalStepsPerEpoch(scenario)}) {
        firstS = limitS > 0.0 ? std::min(firstS, limitS) : firstS;
    }
    return firstS < std::numeric_limits<double>::infinity() ? firstS : 0.0;
}

void RunDurationEstimator::reset(const gossip::Scenario& scenario)
{
    const double planned = plannedDurationS(scenario);
    const bool again = scenario.name == m_name && planned == m_plannedS;
    m_expectedS = again && seconds() > 0.0 ? seconds() : planned;
    m_name = scenario.name;
    m_stop = scenario.stop;
    m_plannedS = planned;
    m_earlier = m_later = m_now = {};
}

void RunDurationEstimator::update(const gossip::RunStatus& now)
{
    if (now.standstillS > 0.0) {
        return;  // A stall is not representative of the speed before or after it.
    }
    const auto shareOf = [](double done, double limit) { return limit > 0.0 ? done / limit : 0.0; };
    m_now = {now.timeS, std::max({shareOf(now.timeS, m_stop.seconds), shareOf(now.epochs, m_stop.epochs),
                                  shareOf(double(now.steps), double(m_stop.steps))})};
    if (now.state == gossip::RunState::finished) {
        m_now.progress = 1.0;
    }
    if (m_now.timeS >= 2.0 * m_later.timeS + 1.0) {
        m_earlier = std::exchange(m_later, m_now);
    }
}

double RunDurationEstimator::seconds() const
{
    if (m_now.progress < kMinProgressToExtrapolate) {
        return m_expectedS;
    }
    // Use the faster of the overall and the recent speed, so that neither a slow start nor a slow phase inflates the
    // estimate.
    const double sinceStart = m_now.progress / m_now.timeS;
    const double lately = (m_now.progress - m_earlier.progress) / std::max(1e-9, m_now.timeS - m_earlier.timeS);
    return m_now.timeS + std::max(0.0, 1.0 - m_now.progress) / std::max(sinceStart, lately);
}

}  // namespace gossip::ui
