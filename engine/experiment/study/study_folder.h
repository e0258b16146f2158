// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/experiment.h"
#include "engine/experiment/study/scorer.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_samples.h"

#include <optional>
#include <string>
#include <vector>

/// Reads the untrusted files of a study's folder. All functions block.
namespace gossip::study {

/// The JSON form of StudyData, which is the description of a study's plan.
std::string dataJson(StudyData data);
/// Returns nullopt if \p text is invalid or its lists do not fit together.
std::optional<StudyData> parseData(const std::string& text);

/// What all runs of a study have in common.
struct StudyFolder {
    std::string path;
    StudyData data;
    StudySamples samples;

    /// Fails unless \p folder holds the samples of a study with this plan or these data.
    static Result<StudyFolder> open(const std::string& folder, const ExperimentPlan& plan);
    static Result<StudyFolder> open(const std::string& folder, const StudyData& described);

    [[nodiscard]] std::string runFolder(const std::string& run) const;
    /// Returns the answers of the models in a run of \p arm, one per site or one for all.
    [[nodiscard]] Result<std::vector<ModelPredictions>> readModels(const std::string& run, StudyArm arm) const;
};

Error foreignRunError(const std::string& runFolder);

/// The learning rates of an experiment, by arm and then by model.
using TunedRates = std::vector<std::vector<double>>;

/// Returns the rate that each model does best with on its owner's validation samples. Until every rate has been tried,
/// all get the first. Prices have no influence, so that new ones need no training.
Result<TunedRates> tunedRates(const StudyFolder& folder, const ExperimentPlan& plan,
                              const std::vector<TrialResult>& rows);

/// Rewrites study.json in \p folder from the runs of \p outcome, at the prices that are stored there.
Result<void> writeStudyFile(const ExperimentOutcome& outcome, const std::string& folder);

}  // namespace gossip::study
