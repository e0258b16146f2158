// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/initial_vector.h"

#include "engine/core/philox.h"

#include <algorithm>

namespace gossip {

namespace {

constexpr double kPatternMaximum = 100.0;  // The patterns range from 0 to this value.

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

void data::fillInitialVector(const Scenario& scenario, int worker, std::span<float> numbers)
{
    const bool walks = scenario.workload == Workload::randomWalk;
    if (!walks && scenario.startValues.empty() && scenario.start == StartPattern::random) {
        RandomStream random(scenario.seed, RandomPurpose::init, std::uint32_t(worker));
        std::generate(numbers.begin(), numbers.end(), [&random] { return float(random.normal()); });
        return;
    }
    const double all = walks                          ? 0.0
                       : scenario.startValues.empty() ? patternAt(scenario.start, worker, scenario.workers.count)
                                                      : scenario.startValues[std::size_t(worker)];
    std::fill(numbers.begin(), numbers.end(), float(all));
}

}  // namespace gossip
