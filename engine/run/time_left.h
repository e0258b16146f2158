// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/run_status.h"

#include <chrono>
#include <optional>

namespace gossip {

/// Returns a run's progress toward its nearest stop limit, from 0 to 1, or 0 if it has no limits.
double shareDone(const StopSpec& stop, const RunStatus& now);

/// Estimates the remaining real time of a run from its rate of progress toward the stop limits since observation began.
/// Pauses are excluded. The class does no I/O and reads no clock.
class TimeLeft {
public:
    using Clock = std::chrono::steady_clock;

    explicit TimeLeft(const StopSpec& stop = {}) : m_stop(stop) {}

    /// Records the run's status at time \p at. The first call sets the baseline, so the earlier progress of a resumed
    /// run does not distort the estimate.
    void update(const RunStatus& now, Clock::time_point at);
    /// Returns the time until the nearest limit, or nullopt if there is no limit or it is too early to estimate.
    [[nodiscard]] std::optional<double> seconds() const;

private:
    /// Progress toward each limit.
    struct LimitProgress {
        double epochs = 0.0;
        double timeS = 0.0;
        double steps = 0.0;
    };

    StopSpec m_stop;
    std::optional<LimitProgress> m_first;
    LimitProgress m_now;
    Clock::time_point m_at;  ///< The time of the latest update().
    double m_passedS = 0.0;  ///< Real time spent in the running state.
};

}  // namespace gossip
