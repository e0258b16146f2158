// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_progress.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Builds race results by hand, without running anything.
namespace gossip::test {

inline RacePoint pointAt(double timeS, double accuracy)
{
    RacePoint point;
    point.timeS = timeS;
    point.bytes = std::uint64_t(1e6 * timeS);
    point.waitedS = 0.25 * timeS;
    point.accuracy = accuracy;
    point.workerAccuracyMean = accuracy - 0.1;
    return point;
}

/// Returns a run with one seed that has advanced to \p timeS and reached the target accuracy at \p targetS.
inline RaceRun laneOf(const std::string& protocol, RaceRun::State state, double timeS,
                      std::optional<double> targetS = std::nullopt)
{
    RaceRun lane;
    lane.protocol = protocol;
    lane.state = state;
    lane.timeS = timeS;
    lane.waitedS = 0.5 * timeS;
    lane.bytes = std::uint64_t(1e6 * timeS);
    lane.curve = {pointAt(0.5 * timeS, 0.4), pointAt(timeS, 0.7)};
    if (targetS) {
        lane.target = pointAt(*targetS, 0.8);
    }
    return lane;
}

/// Returns the progress of a race that consists of one protocol's runs.
inline RaceProgress progressOf(const std::vector<RaceRun>& lanes)
{
    return raceProgress({lanes.front().protocol}, lanes).front();
}

}  // namespace gossip::test
