// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/remote/mpi/rank_link.h"

#include <memory>

namespace gossip::cli {

/// Returns the number of ranks that any MPI launcher or srun has started, or 0 if this is an ordinary process. A single
/// task of srun counts as ordinary, because that is how any program is run under Slurm.
int launchedRanks();

/// Loads the MPI module and joins the other ranks. Call it at most once, on the main thread. Fails if the module is not
/// installed, or if the launcher has not connected the ranks.
Result<std::unique_ptr<RankLink>> openMpiLink();

}  // namespace gossip::cli
