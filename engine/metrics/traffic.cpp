// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/traffic.h>

#include "network/compression.h"
#include "network/network.h"

#include <gossip/data/augment.h>
#include <gossip/nn/model_catalog.h>

namespace gossip {

std::optional<double> modelBytes(const Scenario& scenario, const DatasetPtr& dataset, std::uint64_t bytesSent,
                                 std::uint64_t messagesSent)
{
    if (scenario.workload != Workload::training) {
        return sizeof(float) * double(scenario.dimension);
    }
    if (dataset) {
        const auto input = networkInputShape(scenario.training.augment, dataset->shape);
        const auto layers =
            input ? resolveModel(scenario.model, *input, int(dataset->classNames.size())) : input.error();
        if (layers) {
            return sizeof(float) * double(parameterCount(*layers, *input));
        }
    }
    if (messagesSent == 0) {
        return std::nullopt;
    }
    // Messages may be compressed, but the model is not.
    constexpr std::size_t kValues = 1024;
    const double expansion =
        double(wireBytes(kValues, Compression::none)) / double(wireBytes(kValues, scenario.network.compression));
    return expansion * (double(bytesSent) / double(messagesSent) - kHeaderBytes);
}

double allReduceBytes(int workers, double modelBytes, std::uint64_t steps)
{
    return 2.0 * (workers - 1.0) * (modelBytes / workers + kHeaderBytes) * double(steps);
}

}  // namespace gossip
