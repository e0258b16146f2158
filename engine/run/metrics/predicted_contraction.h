// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/exchange/topology/topology.h"

#include <optional>

/// How fast theory expects the workers of a protocol to reach consensus on a topology.
namespace gossip {

/// Returns spectralGap() or pushSpectralGap() of \p topology, whichever describes \p protocol, or nullopt if neither
/// does.
std::optional<SpectralGap> spectralGap(const Topology& topology, const ProtocolSpec& protocol);

}  // namespace gossip

namespace gossip::metrics {

/// Predicts the factor by which one round (one step of every worker) eventually shrinks the consensus distance when
/// workers only communicate: 1 − gap for protocols that mix with their neighbors in every step, and (1 − gap)ᵖ for
/// pushes with probability p.
/// \param gap  The spectral gap of the scenario's protocol on \p topology.
/// \param scenario  A resolved scenario.
/// \return nullopt for other protocols and workloads, and with faults, message loss or links that change.
std::optional<double> predictedContraction(const Scenario& scenario, const Topology& topology, const SpectralGap& gap);

}  // namespace gossip::metrics
