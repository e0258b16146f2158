// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <cstdint>

namespace gossip::datasets {

/// The name of the bundled scenario that the guided demo runs.
inline constexpr const char* kDemoScenario = "three-factories";

/// For how many steps, summed over the workers, the factories train alone. Their accuracy has leveled off by then.
inline constexpr std::uint64_t kDemoAloneSteps = 720;

/// Returns \p threeFactories as the demo starts it: with a gossip probability of 0 and a stop limit of one hour.
/// Gossip begins when the caller posts a FaultKind::probability with the probability of \p threeFactories.
Scenario demoScenario(Scenario threeFactories);

}  // namespace gossip::datasets
