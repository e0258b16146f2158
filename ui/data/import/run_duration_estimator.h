// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/run_status.h>
#include <gossip/spec/scenario.h>

#include <string>

namespace gossip::ui {

/// Returns the run's duration if every step takes the time given in the scenario, or 0 if the scenario does not
/// determine it.
[[nodiscard]] double plannedDurationS(const gossip::Scenario& scenario);

/// Estimates the total duration of a run in seconds of its clock: at first from the scenario, later from the measured
/// progress toward the stop conditions. The class has no GUI dependencies.
class RunDurationEstimator {
public:
    /// Starts estimating a new run. A repeated scenario is expected to take as long as it did the last time.
    void reset(const gossip::Scenario& scenario);
    void update(const gossip::RunStatus& now);
    /// Returns the estimated total duration, or 0 if it is unknown.
    [[nodiscard]] double seconds() const;

private:
    /// The progress of the run at a point in time.
    struct ProgressSample {
        double timeS = 0.0;
        double progress = 0.0;  ///< The completed fraction of the nearest stop condition.
    };
    std::string m_name;
    gossip::StopSpec m_stop;
    double m_plannedS = 0.0;
    double m_expectedS = 0.0;  ///< The estimate used before progress can be measured.
    /// This and m_later advance with the run, so that roughly its latter half lies between m_earlier and m_now.
    ProgressSample m_earlier;
    ProgressSample m_later;
    ProgressSample m_now;
};

}  // namespace gossip::ui
