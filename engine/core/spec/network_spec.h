// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/link.h"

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

/// The modeled network between the replicas (`network`), with the link of all sites and of the server.
struct NetworkSpec : Link {
    double dropoutS = 2.0;  ///< The mean length of a dropout.
    Delivery delivery = Delivery::protocolDefault;
    /// Applies to all parameters in transit. Sum-weights are not compressed.
    Compression compression = Compression::none;
    double serverMs = 0.0;  ///< Time that a server needs to handle one message.
    /// If positive, every payload is charged as if the model had this size in 32-bit floats [10^6 bytes].
    double modelMb = 0.0;

    bool operator==(const NetworkSpec&) const = default;
};

/// PCs give each other up after this long without a sign of life, unless `nodes.silent_s` says otherwise [s].
inline constexpr double kSilenceS = 2.0;

}  // namespace gossip
