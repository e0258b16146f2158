// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/experiment/study/study.h"
#include "engine/learning/scores/inspection.h"

#include <cstdint>

namespace gossip {

/// The name of the bundled scenario that the guided demo runs.
inline constexpr const char* kDemoScenario = "three-factories";

/// For how many steps, summed over the workers, the factories train alone. Their accuracy has leveled off by then.
inline constexpr std::uint64_t kDemoAloneSteps = 720;

/// Returns \p threeFactories as the demo starts it: with a gossip probability of 0 and a stop limit of one hour.
/// Gossip begins when the caller posts a FaultKind::probability with the probability of \p threeFactories.
Scenario demoScenario(Scenario threeFactories);

/// Returns the scenario of the demo's study, ready for planStudy(). Each factory trains and validates on its own kinds
/// of defects, and is tested on its next month's production, which has every kind.
Scenario demoStudyScenario(Scenario threeFactories);

/// Returns the example prices of the demo's study.
ProductionAssumptions demoPrices();

/// Returns the study of demoStudyScenario() at demoPrices(), which is shipped so that it appears at once. Fails if its
/// file cannot be read. tests/engine/experiment/test_demo_study.cpp checks and writes that file.
Result<Study> shippedDemoStudy();

}  // namespace gossip
