// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <string>
#include <vector>

/// predictions.csv: the answer of each scored model of a run to every test and validation sample. Every result of a
/// study can be recomputed from these files.
namespace gossip {

/// The answers of one model on one split. The vectors have one entry per sample, ordered by the sample's index.
/// For Metric::detectionRate, they have one for each of Detection::parts instead.
struct SplitPredictions {
    std::vector<std::uint16_t> labels;  ///< The true classes.
    std::vector<std::uint16_t> predicted;
    std::vector<double> defectScores;  ///< See defectProbability(). Empty if the data have no good class.
};

struct ModelPredictions {
    /// The worker that holds this model, or -1 for the run's output model.
    int worker = -1;
    SplitPredictions test;
    SplitPredictions validation;
};

/// Returns the contents of predictions.csv.
std::string predictionsCsv(const std::vector<ModelPredictions>& models);

/// Reads predictions.csv in a run folder. Fails if it is missing or damaged, has no model, or its models do not share
/// the same samples. The test split of a model is never empty.
Result<std::vector<ModelPredictions>> readPredictions(const std::string& folder);

}  // namespace gossip
