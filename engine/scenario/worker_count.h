// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

/// Keeps a scenario consistent when its number of workers changes.
namespace gossip::scenario {

/// Adapts what \p scenario says about single workers after `workers.count` has changed from \p before, so that it
/// remains the same experiment. New workers join the smallest site. Workers are removed from the largest site and the
/// largest side of a network partition, those that a fault names go last, and the remaining ones are renumbered.
/// A site that loses its last worker is removed with its classes. The result may be invalid, for example if the
/// data are divided by site and there are fewer workers than sites.
void adaptToWorkerCount(Scenario& scenario, int before);

}  // namespace gossip::scenario
