// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
    double loss = 0.0;           ///< Probability that a message is lost.
    Delivery delivery = Delivery::protocolDefault;
    /// Applies to all parameters in transit. Sum-weights are not compressed.
    Compression compression = Compression::none;
    double serverMs = 0.0;  ///< Time that a server needs to handle one message.
};

}  // namespace gossip
