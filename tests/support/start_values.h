// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/initial_vector.h"

#include <vector>

namespace gossip::test {

/// Returns the first element of each worker's initial vector.
inline std::vector<double> startValues(const Scenario& scenario)
{
    std::vector<double> values;
    for (int worker = 0; worker < scenario.workers.count; ++worker) {
        float first = 0.0F;
        data::fillInitialVector(scenario, worker, {&first, 1});
        values.push_back(double(first));
    }
    return values;
}

}  // namespace gossip::test
