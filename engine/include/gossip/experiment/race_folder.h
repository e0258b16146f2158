// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/race_result.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
#include <string>
#include <vector>

/// Reads the folder of a finished or interrupted race.
namespace gossip {

/// The contents of a race folder.
struct RaceFolder {
    Scenario scenario;                   ///< The scenario that all runs share.
    std::vector<std::string> protocols;  ///< In the order in which they ran.
    RaceResult result;                   ///< Standings and verdict are recomputed from the completed runs.
    std::string versions;                ///< Empty if the race was interrupted.
    std::string machine;
    /// One per damaged file. Such a file is read only up to its first invalid line.
    std::vector<LocalizedText> warnings;
};

/// Returns true if \p folder was written by a race, as opposed to a single run.
bool isRaceFolder(const std::string& folder);

/// Fails if scenario.json is missing or invalid. Memory use is bounded whatever the files contain.
Result<RaceFolder> readRaceFolder(const std::string& folder);

/// Returns the folder of one run inside the race folder \p folder.
std::string raceRunFolder(const std::string& folder, const std::string& protocol, std::uint64_t seed);

}  // namespace gossip
