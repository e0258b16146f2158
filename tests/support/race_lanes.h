// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_progress.h>

#include <optional>
#include <string>
#include <vector>

/// Builds race results by hand, without running anything.
namespace gossip::test {

/// Returns a run with one seed that has advanced to \p timeS and reached the target accuracy at \p targetS.
inline TrialResult laneOf(const std::string& protocol, TrialResult::State state, double timeS,
                          std::optional<double> targetS = std::nullopt)
{
    TrialResult lane;
    lane.protocol = protocol;
    lane.state = state;
    lane.timeS = timeS;
    lane.waitedShare = 0.5;
    lane.bytesSent = 1e6 * timeS;
    lane.score = 0.7;
    lane.localScore = 0.6;
    if (targetS) {
        lane.timeToTargetS = targetS;
        lane.bytesToTarget = 1e6 * *targetS;
    }
    return lane;
}

/// Returns the progress of a race that consists of one protocol's runs.
inline RaceProgress progressOf(const std::vector<TrialResult>& lanes)
{
    return raceProgress({lanes.front().protocol}, lanes).front();
}

}  // namespace gossip::test
