// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/metrics/records.h>
#include <gossip/run_store/cluster_result.h>
#include <gossip/run_store/predictions.h>
#include <gossip/spec/scenario.h>

#include <optional>
#include <vector>

namespace gossip {

/// A model that exists at the end of a run, evaluated on the whole test and validation sets.
struct ScoredModel {
    /// The workers that end up with this model: an island, one worker that trained alone, or -1 for the output model.
    std::vector<int> workers;
    Evaluation test;
    Evaluation validation;  ///< Empty if there is no validation set.
};

/// Returns the mean score of the models, weighted by their numbers of workers, or nullopt if \p split is empty.
std::optional<double> meanScore(const std::vector<ScoredModel>& models, Evaluation ScoredModel::*split, Metric metric);

/// Applies the rule of learning_check.h. The evaluations must include probabilities.
bool hasLearned(const ScoredModel& model, const Dataset& data, std::optional<int> goodClass);

/// Returns how the model did on the test samples of each class. The evaluation must include probabilities.
std::vector<ClassCounts> testCountsOf(const ScoredModel& model, const Dataset& data, std::optional<int> goodClass);

/// Returns the answers of each worker's model, ordered by worker. The evaluations must include probabilities.
std::vector<ModelPredictions> predictionsOf(const std::vector<ScoredModel>& models, const Dataset& data,
                                            std::optional<int> goodClass);

}  // namespace gossip
