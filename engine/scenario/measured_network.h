// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"

#include <optional>
#include <string>
#include <vector>

/// Converts between what people measure between their sites and the keys of a scenario. All functions are thread-safe.
namespace gossip {

/// The values in which the link of one site differs from its MeasuredNetwork.
struct MeasuredSite {
    std::string name;          ///< One of allSites().
    LinkChange bothWays = {};  ///< See MeasuredNetwork::bothWays.

    bool operator==(const MeasuredSite&) const = default;
};

/// A real network and its workers. What `ping` prints covers both directions, whereas a scenario's keys cover one.
struct MeasuredNetwork {
    Link bothWays =
        {};  ///< Its latency is the round trip, and its packet loss the fraction of pings without an answer.
    int workers = 1;
    double stepMs = 0.0;  ///< The duration of one training step.
    double dropoutS = NetworkSpec().dropoutS;
    std::vector<MeasuredSite> sites = {};

    bool operator==(const MeasuredNetwork&) const = default;
};

/// Returns how often each of two equal parts fails, if what needs both fails with \p share. Such parts are the two
/// packets of a ping, or the links of the two sites that it passes.
double shareOfEachOfTwo(double share);

/// Returns what would be measured in \p scenario. If that gives no step time, it is the simulated clock's default.
MeasuredNetwork measuredNetworkOf(const Scenario& scenario);

/// Returns the settings that give \p scenario the links of \p network. Sites that it does not have are left out, and
/// the PCs stay as they are. The latency is half of the round trip. A ping needs two packets to arrive, so the packet
/// loss is 1 − √(1 − pingLoss). With another step time than measuredNetworkOf() gives, the duration, the intervals and
/// the faults of the run change in proportion, so that it still has as many steps.
/// ScenarioDocument::with() refuses the settings if a value is impossible.
/// \param shortestStepMs  Steps that are faster than this do not shorten the run further, because messages do not get
///                        faster with them.
Settings settingsFor(const MeasuredNetwork& network, const Scenario& scenario, double shortestStepMs = 0.0);

}  // namespace gossip
