// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"

#include <cstddef>
#include <map>

namespace gossip {

struct GroupSnapshot;

/// Maps each worker whose model is tested to the weight of its scores in a mean. The weights average 1.
using WorkerSample = std::map<int, double>;

/// Chooses the workers whose models an evaluation tests. These are all of `snapshot.living` if there are at most
/// \p limit, and otherwise a stratified sample of the honest ones.
///
/// The strata are the \p sites. They are divided by island and then by speed, each only if that gives at most \p limit
/// strata. Every stratum gets one worker, even if that exceeds the limit, and the rest are allotted in proportion. The
/// weights make up for the rounding, so that a lone straggler counts no more than in the mean over all workers.
/// Nothing is random or rotates, so the mean does not jump between evaluations while the strata stay the same.
[[nodiscard]] WorkerSample sampleWorkers(const GroupSnapshot& snapshot, const Groups& sites, std::size_t limit);

}  // namespace gossip
