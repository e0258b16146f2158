// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/distributed_session.h"
#include "engine/run/run.h"

#include <memory>

namespace gossip::remote {

/// Starts this process's part of a run on several nodes: its own workers or, for the observer (see SessionRole), none.
/// Commands given to the observer's Run apply to all nodes; any other Run ignores them. Fails as Run::start() does.
/// \param scenario  The shared scenario, with the location of this node's data.
Result<std::unique_ptr<Run>> startDistributedRun(const std::shared_ptr<DistributedSession>& session,
                                                 const Scenario& scenario, DatasetPtr dataset, RunOptions options);

}  // namespace gossip::remote
