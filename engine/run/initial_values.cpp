// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/initial_values.h"

#include "engine/run/workers/work.h"

namespace gossip {

std::vector<double> initialValues(const Scenario& scenario)
{
    constexpr double kMaxTotalValues = 1e6;
    const double totalValues = double(scenario.dimension) * scenario.workers.count;
    if (scenario.workload != Workload::averaging || totalValues > kMaxTotalValues) {
        return {};
    }
    const std::unique_ptr<WorkFactory> work = makeWorkFactory(scenario, nullptr, nullptr);
    std::vector<float> parameters(work->parameterCount());
    std::vector<double> values;
    for (int worker = 0; worker < scenario.workers.count; ++worker) {
        work->initialize(worker, parameters);
        values.push_back(double(parameters.front()));
    }
    return values;
}

}  // namespace gossip
