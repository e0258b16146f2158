// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/remote/node/node_agent.h"

#include <functional>
#include <string>

/// What the subcommands of `cluster` share.
namespace gossip::cli {

/// Returns true until the user presses Ctrl-C.
bool notStopped();

/// Opens a NodeAgent, waits for the nodes, calls \p act and prints its result. Returns the exit code.
Result<int> withConnectedAgent(const NodeAgentOptions& options,
                               const std::function<Result<std::string>(NodeAgent&)>& act);

/// Returns a table of the cluster's PCs, followed by their problems.
std::string pcTable(const ClusterStatus& status);

}  // namespace gossip::cli
