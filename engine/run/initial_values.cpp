// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/initial_values.h"

#include "engine/run/workers/work.h"

namespace gossip {

std::vector<double> initialValues(const Scenario& scenario)
{
    std::vector<double> values;
    if (scenario.workload == Workload::averaging && double(scenario.dimension) * scenario.workers.count <= 1e6) {
        const std::unique_ptr<WorkFactory> work = makeWorkFactory(scenario, nullptr, nullptr);
        std::vector<float> x(work->flatSize());
        for (int worker = 0; worker < scenario.workers.count; ++worker) {
            work->initialize(worker, x);
            values.push_back(double(x.front()));
        }
    }
    return values;
}

}  // namespace gossip
