// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/exchange/interventions/active_interventions.h"

#include <vector>

namespace gossip {

/// Saves or loads an intervention for a checkpoint. Loading fails if it names a replica that does not exist.
/// \param replicas  Number of replicas, including the server.
void serializeIntervention(Archive& archive, Intervention& intervention, int replicas, bool hasServer);

/// Saves or loads what ActiveInterventions::all() returns and ActiveInterventions::restore() takes.
void serializeInterventionInstances(Archive& archive, std::vector<InterventionInstance>& instances, int replicas,
                                    bool hasServer);

}  // namespace gossip
