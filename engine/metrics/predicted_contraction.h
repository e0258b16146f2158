// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>
#include <gossip/topology/topology.h>

#include <optional>

namespace gossip::metrics {

/// Predicts the factor by which one round (one step of every worker) shrinks the consensus distance when workers only
/// communicate. For protocols that mix with their neighbors in every step, this is the asymptotic value max_{k≥2} |λₖ|
/// of W. For random pushes it is pushGossipContraction().
/// \param scenario  A resolved scenario.
/// \return nullopt for other protocols and workloads, and with faults, message loss, topology changes or traces.
std::optional<double> predictedContraction(const Scenario& scenario, const Topology& topology, const SpectralGap& gap);

}  // namespace gossip::metrics
