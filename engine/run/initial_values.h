// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <vector>

namespace gossip {

/// Returns each worker's first value at the start of the averaging workload, or nothing for any other workload and for
/// one that is too large to set up at once.
std::vector<double> initialValues(const Scenario& scenario);

}  // namespace gossip
