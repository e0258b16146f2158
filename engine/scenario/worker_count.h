// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

/// Keeps a scenario consistent when its number of workers changes.
namespace gossip::scenario {

/// Adapts what \p scenario says about single workers after `workers.count` has changed from \p before, so that it
/// remains the same experiment on the same data. No site is ever removed.
///
/// Workers are removed from the largest site and the largest side of a network partition, and the remaining ones are
/// renumbered. Those that a fault, a speed or label noise singles out go last. When every site is down to one worker,
/// the sites of a removed worker pass to another one, which is then named after all that it holds, such as "B+C".
/// New workers first separate such sites again, and then join the smallest site.
///
/// The topology is left alone, so the result is invalid if that needs another count, as a torus may.
void adaptToWorkerCount(Scenario& scenario, int before);

}  // namespace gossip::scenario
