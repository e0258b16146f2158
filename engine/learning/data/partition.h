// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <optional>
#include <vector>

/// Divides the training samples among the workers, and describes the result.
namespace gossip::data {

/// The indices of each worker's training samples, in ascending order. The parts are disjoint and cover all samples.
using WorkerParts = std::vector<std::vector<std::uint32_t>>;

/// Partitions the training set among the workers as the scenario specifies. The result depends only on the seed, the
/// labels, the sites of the samples and the workers, or for `regions` on the positions of the points.
///
/// - `iid`: random parts of equal size (± 1).
/// - `dirichlet`: for each class, worker i gets the share q_i with q ~ Dir(alpha · 1), drawn once. A worker left
///   without samples takes one from the largest part.
/// - `shards`: the samples are sorted by class, cut into workers × shards_per_worker shards and assigned at random.
/// - `labels`: each worker holds labels_per_worker classes. Every class is held equally often (± 1) and is divided
///   among its holders. If that would leave classes out, the workers take those in turn as well.
/// - `quantity`: worker k gets a random subset with a size ∝ (k+1)^−exponent, and at least one sample.
/// - `groups`: each class is divided equally among the workers of all groups that hold it. A worker that is in several
///   groups gets a share for each. A worker left without samples takes one from the largest part of its group.
/// - `sites`: the samples of a site are divided equally, class by class, among the workers of the group with the same
///   name.
/// - `regions`: the playground's points are cut into sectors around the origin, with equally many points (± 1). They
///   follow each other clockwise from the top, as the workers do on the map.
///
/// For centralized (pooled) training there is a single part with all samples. Fails if a worker would get no sample and
/// so could not fill a batch, if a site has no workers, or if no group holds a class that has samples.
Result<WorkerParts> partition(const Scenario& scenario, const Dataset& dataset, int workers);

}  // namespace gossip::data

namespace gossip {

/// The number of training samples, indexed by [worker][class].
using ClassMatrix = std::vector<std::vector<std::uint32_t>>;

/// Counts the training samples of each class that each worker would get in a run, before label noise. The result
/// depends only on the scenario's seed, the labels and the sites of the samples. Fails if the data cannot be
/// partitioned this way, e.g. if a worker would get no sample.
/// Threading: thread-safe. Takes milliseconds for 60,000 labels.
Result<ClassMatrix> classCounts(const Scenario& scenario, const Dataset& dataset);

/// Returns a warning if at least half of the workers together hold less than a tenth of their even share of the
/// samples. Workers that exchange models all have the same influence, so those few samples outweigh all others.
/// \param counts  the result of classCounts()
std::optional<LocalizedText> tinyWorkersWarning(const ClassMatrix& counts);

}  // namespace gossip
