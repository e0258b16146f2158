// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_agent.h"

#include <string>
#include <vector>

/// What a controller tells or asks its user before NodeAgent::start().
namespace gossip {

/// Returns the invited PCs without which \p scenario would start now, so that the start needs confirmation. There are
/// none if `nodes.hosts` or `nodes.min_peers` says which PCs are needed.
std::vector<std::string> absentPcs(const Scenario& scenario, const ClusterStatus& status);

/// Returns notes on what will differ from \p scenario: the settings that the real network and clock replace, and the
/// PCs for which it has no worker.
std::vector<LocalizedText> startNotes(const Scenario& scenario, const ClusterStatus& status);

/// Returns \p spec with the class names and categories of \p data added to `classes` and `import.categories`, if they
/// come from the cells of a table or an image list. On several PCs such names must be in the scenario, because every PC
/// and every user of the model sees them.
DatasetSpec withValuesOf(DatasetSpec spec, const Dataset& data);

}  // namespace gossip
