// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

/// The `topology` and `network` sections of a scenario.
namespace gossip {

/// The number format of parameters in transit. With `none`, they are 32-bit floats.
enum class Compression { none, bf16, int8 };
enum class Delivery { protocolDefault, bestEffort, reliable };

/// The communication graph and its parameters (`topology`).
struct TopologySpec {
    std::string id = "complete";
    /// For example {"degree", 4}. A resolved scenario has all of the topology's parameters.
    std::map<std::string, double> parameters;
    std::vector<std::pair<int, int>> edges;  ///< For the topology "edges": directed edges as {sender, receiver}.
};

/// A switch to another topology at a given time of the run.
struct TopologyChange {
    double atS = 0.0;
    TopologySpec topology;
};

/// The modeled network between the replicas (`network`).
struct NetworkSpec {
    double latencyMs = 0.0;
    /// The scale j of the extra delay |N(0, j²)|, which has mean 0.80 j and standard deviation 0.60 j.
    double jitterMs = 0.0;
    double bandwidthMbps = 0.0;  ///< Of each replica's uplink and downlink, in 10^6 bit/s; 0 is unlimited.
    /// Probability that a packet is lost, in one direction. TCP sends it again, so it delays messages and drops none,
    /// unless it is 1.
    double packetLoss = 0.0;
    double loss = 0.0;      ///< Probability that a whole message is dropped.
    double dropouts = 0.0;  ///< The share of the time for which the link of each site, and of the server, is down.
    double dropoutS = 2.0;  ///< The mean length of a dropout.
    Delivery delivery = Delivery::protocolDefault;
    /// Applies to all parameters in transit. Sum-weights are not compressed.
    Compression compression = Compression::none;
    double serverMs = 0.0;  ///< Time that a server needs to handle one message.
    /// If positive, every payload is charged as if the model had this size in 32-bit floats [10^6 bytes].
    double modelMb = 0.0;

    /// Returns true if no message can arrive.
    [[nodiscard]] bool losesEverything() const { return packetLoss >= 1.0 || loss >= 1.0; }
    bool operator==(const NetworkSpec&) const = default;
};

/// Returns \p link with each value of \p other that is worse.
inline NetworkSpec worseOf(NetworkSpec link, const NetworkSpec& other)
{
    for (double NetworkSpec::*value : {&NetworkSpec::latencyMs, &NetworkSpec::jitterMs, &NetworkSpec::packetLoss,
                                       &NetworkSpec::loss, &NetworkSpec::dropouts}) {
        link.*value = std::max(link.*value, other.*value);
    }
    if (link.bandwidthMbps == 0.0 || (other.bandwidthMbps > 0.0 && other.bandwidthMbps < link.bandwidthMbps)) {
        link.bandwidthMbps = other.bandwidthMbps;
    }
    return link;
}

/// PCs give each other up after this long without a sign of life, unless `nodes.silent_s` says otherwise [s].
inline constexpr double kSilenceS = 2.0;

}  // namespace gossip
