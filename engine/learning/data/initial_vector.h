// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <span>

namespace gossip::data {

/// Fills \p numbers with a worker's initial vector for the workloads without data. A random walk starts at 0. For
/// averaging, `workload_options.start` sets the values, which are all equal within a worker unless the pattern is
/// random.
void fillInitialVector(const Scenario& scenario, int worker, std::span<float> numbers);

}  // namespace gossip::data
