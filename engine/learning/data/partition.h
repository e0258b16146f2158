// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace gossip {

/// The number of training samples, indexed by [worker][class].
using ClassMatrix = std::vector<std::vector<std::uint32_t>>;

/// Counts the training samples of each class that each worker would get in a run, before label noise. The result
/// depends only on the scenario's seed, the labels and the sites of the samples. Fails if the data cannot be
/// partitioned this way, e.g. if a worker would get no sample.
/// Threading: thread-safe. Takes milliseconds for 60,000 labels.
Result<ClassMatrix> classCounts(const Scenario& scenario, const Dataset& dataset);

/// Returns a warning that names the classes that no worker holds, whose training samples are therefore unused. Returns
/// nullopt if every sample is assigned. Only the partition kinds `groups` and `labels` can leave classes unused.
/// \param counts  the result of classCounts() for \p labels
std::optional<LocalizedText> unusedClassesWarning(const ClassMatrix& counts, std::span<const std::uint16_t> labels,
                                                  std::span<const std::string> classNames);

/// Returns a warning if at least half of the workers together hold less than a tenth of their even share of the
/// samples. Workers that exchange models all have the same influence, so those few samples outweigh all others.
/// \param counts  the result of classCounts()
std::optional<LocalizedText> tinyWorkersWarning(const ClassMatrix& counts);

}  // namespace gossip
