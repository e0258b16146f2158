// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <span>
#include <vector>

/// Label noise and the loss weights of the classes.
namespace gossip::data {

/// Returns \p labels with exactly the given \p fraction (rounded) changed to a random other class. For the same seed,
/// the samples changed at a smaller fraction are a subset of those changed at a larger one.
std::vector<std::uint16_t> noisyLabels(std::span<const std::uint16_t> labels, int classes, double fraction,
                                       std::uint64_t seed);

/// Returns the labels that the workers train on, with `dataset.label_noise` applied. If noise is set per worker, each
/// worker's part has exactly its own fraction, and centralized (pooled) training gets the same noisy labels.
Result<std::vector<std::uint16_t>> trainingLabels(const Scenario& scenario, const Dataset& dataset);

/// Returns how many samples of each class \p parts hold together.
/// \param parts  indices into \p labels
std::vector<double> classSizes(std::size_t classes, std::span<const std::uint16_t> labels,
                               std::span<const std::vector<std::uint32_t>> parts);

/// Returns the loss weight of each class according to `training.class_weights`, or an empty vector if all weights are
/// 1. The weights are scaled to a mean of 1 over the samples that the workers hold, so that the learning rate means the
/// same with and without them. With balanced sampling, the mean is over the classes that the workers hold.
/// \param labels  the labels that the workers train on
/// \param parts  each worker's indices into \p labels
Result<std::vector<float>> classWeights(const TrainingSpec& training, const std::vector<std::string>& classNames,
                                        std::span<const std::uint16_t> labels, const WorkerParts& parts);

}  // namespace gossip::data
