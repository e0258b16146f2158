// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/predicted_contraction.h"

#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <cmath>

namespace gossip {

std::optional<SpectralGap> spectralGap(const Topology& topology, const ProtocolSpec& protocol)
{
    switch (findProtocol(protocol.id)->mixing) {
    case MixingModel::neighbors:
    case MixingModel::neighborsInPart:
        return spectralGap(topology);
    case MixingModel::pushes:
        return pushSpectralGap(topology);
    case MixingModel::pushesInTurn:
    case MixingModel::pairs:
    case MixingModel::unpredicted:
        break;
    }
    return std::nullopt;
}

}  // namespace gossip

namespace gossip::metrics {

std::optional<double> predictedContraction(const Scenario& scenario, const Topology& topology, const SpectralGap& gap)
{
    const bool isLossless = scenario.network.packetLoss == 0.0 && scenario.network.loss == 0.0;
    const bool undisturbed = scenario.interventions.empty() && scenario.sites.empty() && !hasRandomFaults(scenario) &&
                             isLossless && scenario.topologyChanges.empty();
    if (scenario.workload != Workload::averaging || !undisturbed || topology.workers() < 2 || topology.period() > 1) {
        return std::nullopt;
    }
    switch (findProtocol(scenario.protocol.id)->mixing) {
    case MixingModel::neighbors:
        return 1.0 - gap.gap;
    case MixingModel::pushes:
        // The gap is that of one push per worker, and a step has p of them on average. This approximates the pushes,
        // which are drawn once per step, by a Poisson process whose messages arrive at once.
        return std::pow(1.0 - gap.gap, initialExchangeProbability(scenario.protocol).value_or(0.0));
    case MixingModel::neighborsInPart:
    case MixingModel::pushesInTurn:
    case MixingModel::pairs:
    case MixingModel::unpredicted:
        break;
    }
    return std::nullopt;
}

}  // namespace gossip::metrics
