// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/parameter_info.h"

#include <string>
#include <vector>

/// The topologies that a scenario can name.
namespace gossip {

/// Describes a kind of topology and its parameters.
struct TopologyInfo {
    std::string id;
    std::string help;  ///< Help text, marked with GOSSIP_TEXT.
    std::vector<ParameterInfo> parameters = {};
    bool hasEdgeList = false;  ///< True if the links are given explicitly by the `edges` key.
};

/// Returns all kinds of topology.
const std::vector<TopologyInfo>& topologies();

/// Returns the topology with \p id, or null if there is none.
const TopologyInfo* findTopology(const std::string& id);

}  // namespace gossip
