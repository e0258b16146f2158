// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/group_state.h"

#include <vector>

namespace gossip {

/// Returns the islands: the groups of live workers that can currently reach each other, given the topology, partitions
/// and dead links. Each island is sorted, and the islands are ordered by their first worker. If no worker exchanges,
/// each worker is its own island.
std::vector<std::vector<int>> islandsOf(const GroupState& shared);

}  // namespace gossip
