// SPDX-License-Identifier: GPL-3.0-or-later
#include "metrics/predicted_contraction.h"

#include <gossip/catalogue.h>

namespace gossip::metrics {

std::optional<double> predictedContraction(const Scenario& scenario, const Topology& topology, const SpectralGap& gap)
{
    const bool undisturbed = scenario.faults.empty() && scenario.network.loss == 0.0 &&
                             scenario.topologyChanges.empty() && scenario.measured.isEmpty();
    if (scenario.workload != Workload::averaging || !undisturbed || topology.workers() < 2) {
        return std::nullopt;
    }
    switch (findProtocol(scenario.protocol.id)->mixing) {
    case Mixing::neighbours:
        return 1.0 - gap.gap;
    case Mixing::pushes:
        return contractionOfPushes(topology, gap, startProbability(scenario.protocol).value_or(0.0));
    case Mixing::unpredicted:
        break;
    }
    return std::nullopt;
}

}  // namespace gossip::metrics

std::optional<double> gossip::predictedContraction(const Scenario& scenario)
{
    constexpr int kMostAtOnce = 128;
    if (scenario.workload != Workload::averaging || scenario.workers.count > kMostAtOnce) {
        return std::nullopt;
    }
    const Result<Topology> topology = Topology::make(scenario.topology, scenario.workers.count, scenario.seed);
    return topology ? metrics::predictedContraction(scenario, *topology, spectralGap(*topology)) : std::nullopt;
}
