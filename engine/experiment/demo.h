// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/run.h"
#include "engine/run/scenario/scenario_document.h"

#include <cstdint>

namespace gossip {

/// The name of the bundled scenario that the guided demo runs.
inline constexpr const char* kDemoScenario = "three-factories";
inline constexpr const char* kDemoRival = "allreduce";

/// After how many steps, summed over the workers, the demo compares training alone and together. The accuracy alone has
/// leveled off by then.
inline constexpr std::uint64_t kDemoSteps = 900;

enum class DemoRun { alone, together, badRace, goodRace };

/// Returns \p threeFactories as the demo runs it. A race is meant for raceScenarios() with kDemoRival.
Result<ScenarioDocument> demoScenario(const ScenarioDocument& threeFactories, DemoRun run);

/// The shares of the defective test images that are taken for good, and of the good ones that are rejected.
struct DemoErrors {
    double missed = 0.0;
    double falseAlarms = 0.0;
};

/// Tests the workers' own models as they are now, and returns their mean errors. Blocks; see Run::evaluate().
Result<DemoErrors> demoErrors(Run& run);

}  // namespace gossip
