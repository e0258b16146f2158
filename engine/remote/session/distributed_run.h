// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/distributed_session.h"
#include "engine/run/run.h"

#include <memory>

namespace gossip::remote {

/// Starts this process's part of a run on several nodes: its own workers or, for an observer, none. Commands given to
/// the result apply to all nodes, if this is the recorder. Fails as Run::start() does.
/// \param scenario  The shared scenario, with the location of this node's data.
Result<std::unique_ptr<Run>> startDistributedRun(const std::shared_ptr<DistributedSession>& session,
                                                 const Scenario& scenario, DatasetPtr dataset, RunOptions options);

}  // namespace gossip::remote
