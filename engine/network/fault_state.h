// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/state_stream.h>
#include <gossip/network/active_faults.h>

#include <vector>

namespace gossip {

void saveFault(StateWriter& out, const Fault& fault);
/// \param nodes  Number of nodes, including the server.
Fault loadFault(StateReader& in, int nodes, bool hasServer);

void saveFaults(StateWriter& out, const std::vector<Fault>& faults);
std::vector<Fault> loadFaults(StateReader& in, int nodes, bool hasServer);

void saveActiveFaults(StateWriter& out, const ActiveFaults& activeFaults);
/// \param activeFaults  Must have been constructed from the same scenario.
void loadActiveFaults(StateReader& in, ActiveFaults& activeFaults, int nodes, bool hasServer);

}  // namespace gossip
