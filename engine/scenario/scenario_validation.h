// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

/// The constraints and defaults of a scenario that involve more than one key.
namespace gossip::scenario {

/// Returns the stop condition that applies to \p workload when the scenario specifies none.
StopSpec defaultStop(Workload workload);

/// Returns the default of `workers.step_ms`: the duration of a step on the simulated clock, or the minimum interval
/// between steps on a real-time clock.
double defaultStepMs(Clock clock);

/// Checks the constraints that involve several keys and returns the first violation. Each key must already have passed
/// its own validation.
Result<void> checkCrossKeyConstraints(const Scenario& scenario);

/// Fails if the protocol's messages or their size exist only on one PC, whatever the clock of \p scenario is.
Result<void> checkSendsRealMessages(const Scenario& scenario);

}  // namespace gossip::scenario
