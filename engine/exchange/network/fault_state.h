// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/exchange/network/active_faults.h"

#include <vector>

namespace gossip {

/// Saves or loads a fault for a checkpoint. Loading fails if it names a replica that does not exist.
/// \param replicas  Number of replicas, including the server.
void serializeFault(Archive& archive, Fault& fault, int replicas, bool hasServer);

/// Saves or loads what ActiveFaults::all() returns and ActiveFaults::restore() takes.
void serializeFaultInstances(Archive& archive, std::vector<FaultInstance>& instances, int replicas, bool hasServer);

}  // namespace gossip
