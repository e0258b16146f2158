// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/trial_result.h>
#include <gossip/metrics/statistics.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// The progress of one protocol in a race toward the target accuracy, aggregated over its seeds.
struct RaceProgress {
    /// In a race without a target accuracy, a protocol ends as `finished`.
    enum class State { waiting, running, reached, missed, finished };
    std::string protocol;
    State state = State::waiting;
    /// Mean over the seeds of the time to the target, or the time so far if running, or else the end time.
    double seconds = 0.0;
    std::optional<ConfidenceInterval> interval;  ///< Of `seconds`; see Estimate.
    double waitedShare = 0.0;                    ///< Fraction of the runs' time spent waiting, from 0 to 1.
    std::optional<double> accuracy;              ///< The mean of TrialResult::score.
    std::optional<ConfidenceInterval> accuracyInterval;
    std::optional<double> localAccuracy;  ///< Latest mean accuracy of the workers' local models.
    std::uint64_t bytes = 0;              ///< Bytes sent up to `seconds`.
    int reached = 0;                      ///< Number of seeds that reached the target.
    int seeds = 0;
};

/// Returns one entry per protocol, in the order of \p protocols. With several seeds, only the runs that have reached
/// the target or ended are counted once there are any, so that the time does not fall back when the next seed starts.
std::vector<RaceProgress> raceProgress(const std::vector<std::string>& protocols, const std::vector<TrialResult>& runs,
                                       bool hasTarget = true);

}  // namespace gossip
