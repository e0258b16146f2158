// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>

#include <optional>
#include <string>
#include <vector>

/// Helpers shared by races and sweeps: statistics over seeds and the definition of a gossip protocol.
namespace gossip::race {

/// Returns the count, mean, minimum and maximum of the finite \p values, or nullopt if there are none.
std::optional<SeedStats> computeSeedStats(std::vector<double> values);
/// Aggregates the given runs of one protocol, regardless of how they ended.
RaceStanding computeStanding(const std::string& protocol, const std::vector<const RaceRun*>& lanes);

/// Returns true if the protocol's workers exchange models directly, without a server and without a global barrier.
bool isGossip(const std::string& protocol);

}  // namespace gossip::race
