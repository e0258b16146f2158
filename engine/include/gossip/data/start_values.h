// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <vector>

namespace gossip {

/// Returns the first element of each worker's initial vector, or an empty vector for the training workload.
std::vector<double> startValues(const Scenario& scenario);

}  // namespace gossip
