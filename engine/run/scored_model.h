// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/learning/data/dataset.h"
#include "engine/run/folder/predictions.h"
#include "engine/run/metrics/records.h"

#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// A model at the end of a run, evaluated on the whole test and validation sets unless FinalModels::isBrief.
struct ScoredModel {
    int worker = -1;  ///< The worker that holds the model, or -1 for the output model.
    Evaluation test;
    Evaluation validation;  ///< Empty if there is no validation set.
    FlatArray parameters = {};
    bool isScored = true;  ///< See WorkerRow::isScored.
};

/// The models at the end of a run.
struct FinalModels {
    std::vector<ScoredModel> local;     ///< Before the final averaging, ordered by worker.
    std::optional<ScoredModel> output;  ///< Unset if the workers train alone or no model is left.
    std::optional<BeforeLoss> beforeLoss = {};
    KeptModel defaultModel = KeptModel::mean;
    /// True if the run was stopped, and only the samples and workers of an evaluation during the run were scored.
    bool isBrief = false;

    /// Returns the final model that is saved and described in detail, or null if there is none.
    [[nodiscard]] const ScoredModel* exported() const;
};

/// Returns the scores of the exported model for each class, with the local models' mean recall beside them.
/// FinalModels::exported() must not be null.
std::vector<ClassScore> classScoresOf(const FinalModels& models, const std::vector<std::string>& classNames);

/// Returns the answers of the output model and then of each scored local model. The evaluations must include
/// probabilities and cover all samples (see FinalModels::isBrief); a missing sample would appear as class 0.
std::vector<ModelPredictions> predictionsOf(const FinalModels& models, const Dataset& data,
                                            std::optional<int> goodClass);

}  // namespace gossip
