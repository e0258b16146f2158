// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <string>
#include <vector>

/// The default protocols and the clock for a race.
namespace gossip {

/// Returns true if the protocol's workers exchange models directly, without a server and without a global barrier.
bool isGossip(const std::string& protocol);

/// Returns the ids of the protocols that a new race starts with, one of each kind. If the scenario uses another
/// gossip protocol than GoSGD, that comes first, beside GoSGD.
std::vector<std::string> defaultRaceProtocols(const Scenario& scenario);

/// Returns the scenario with another clock. For the simulated clock, a missing step time is set to a default.
Scenario withClock(Scenario scenario, Clock clock);

}  // namespace gossip
