// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <cstdint>
#include <string>
#include <vector>

/// The default protocols and conditions for a race.
namespace gossip {

/// Returns the ids of the protocols that a new race starts with, one of each kind. If the scenario uses another
/// gossip protocol than GoSGD, that comes first, beside GoSGD.
std::vector<std::string> defaultRaceProtocols(const Scenario& scenario);

/// Returns the scenario with another clock. For the simulated clock, a missing step time is set to a default.
Scenario withClock(Scenario scenario, Clock clock);

/// Returns `stop.steps` if the scenario trains for that many steps with no limit in epochs, or else 0. A comparison
/// keeps such a budget, because a small dataset needs many epochs.
std::uint64_t stepBudgetOf(const Scenario& scenario);

/// Returns the scenario under the default race conditions: simulated clock, no faults, the last worker four times
/// slower than the others, links of 100 Mbit/s and 20 ms, and no more epochs than the default protocols need to show
/// their differences. A budget in steps (see stepBudgetOf()) is kept.
Scenario withDefaultRaceConditions(const Scenario& scenario);

}  // namespace gossip
