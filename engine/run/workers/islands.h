// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/group_state.h"

#include <vector>

namespace gossip {

/// Returns the islands: the groups of live workers that can currently reach each other, given the topology, partitions
/// and dead links. Each island is sorted, and the islands are ordered by their first worker. If no worker exchanges,
/// each worker is its own island.
std::vector<std::vector<int>> islandsOf(const GroupState& shared);

/// Returns true if the network carries messages between the replicas \p a and \p b in both directions, whatever the
/// topology and their states.
bool networkConnects(const GroupState& shared, const ActiveInterventions& interventions, int a, int b);

/// Returns the groups of live replicas, including a server, that the network connects directly or through each other.
std::vector<std::vector<int>> networkComponentsOf(const GroupState& shared);

}  // namespace gossip
