// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/initial_vector.h"

#include "engine/core/philox.h"

#include <algorithm>

namespace gossip::data {

namespace {

constexpr double kPatternMaximum = 100.0;  // The patterns range from 0 to this value.

/// Returns the initial value of \p worker in a pattern that is not random.
double patternAt(StartPattern pattern, int worker, int workers)
{
    switch (pattern) {
    case StartPattern::spike:
        return worker == 0 ? kPatternMaximum : 0.0;
    case StartPattern::camps:
        return 2 * worker < workers ? 0.0 : kPatternMaximum;
    case StartPattern::ramp:
        return workers > 1 ? kPatternMaximum * worker / (workers - 1) : 0.0;
    default:
        return 0.0;
    }
}

}  // namespace

void fillInitialVector(const Scenario& scenario, int worker, std::span<float> numbers)
{
    if (scenario.workload == Workload::randomWalk) {
        std::ranges::fill(numbers, 0.0F);
    } else if (!scenario.startValues.empty()) {
        std::ranges::fill(numbers, float(scenario.startValues[std::size_t(worker)]));
    } else if (scenario.start == StartPattern::random) {
        RandomStream random(scenario.seed, RandomPurpose::init, std::uint32_t(worker));
        std::ranges::generate(numbers, [&random] { return float(random.normal()); });
    } else {
        std::ranges::fill(numbers, float(patternAt(scenario.start, worker, scenario.workers.count)));
    }
}

}  // namespace gossip::data
