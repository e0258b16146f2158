// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/effective_settings.h"
#include "engine/study/folds.h"
#include "engine/study/study_folder.h"

#include <functional>

/// Derives the training runs of a study from the user's scenario, and runs one of them.
namespace gossip {

inline constexpr double kStudyStepMs = 10.0;  ///< The duration of a step, unless the scenario gives one.

/// Returns \p scenario as a study trains it: on the simulated clock, with one worker per site, without validation, and
/// to the end of its budget.
Scenario studyScenario(Scenario scenario);

/// Returns true if a study of \p scenario divides the data by their sites. Otherwise it trains a single model.
bool isDividedBySites(const Scenario& scenario);

/// Like unusedSettings(), with the values that a study ignores or replaces because it arranges its trainings itself.
/// Those are listed even at their defaults, some as whole sections, and a key may be listed for several reasons.
std::vector<UnusedSetting> unusedInStudy(Scenario scenario);

namespace study {

/// Returns the trainings of a study. For each fold, gossip comes first.
std::vector<Training> trainingsOf(const Study& study);
/// Returns the traffic of the gossip training whose model is exported.
double bytesOfOneTraining(const Study& study);
/// Returns the traffic of the whole study. On one PC, that is the simulated traffic of all its gossip trainings.
double bytesOfWholeStudy(const Study& study);

/// Returns the scenario for a training of \p arm. In every arm, each site supplies equally many batches, in which it
/// balances its classes. Centralized training is all-reduce, which computes the same as one PC with all those batches.
/// \param scenario  The study's scenario.
Scenario armScenario(Scenario scenario, StudyArm arm, bool hasSites = true);

/// Returns false for a model with heat maps if no site of its training has a defect. The head that corrects its
/// Gaussian is then set to zero, which leaves a plain anomaly detector.
/// \param site  Matters only for StudyArm::local.
bool hasSomethingToLearn(const Study& study, StudyArm arm, std::size_t site);
/// Reads a model from the study's \p folder, without its backbone.
Result<TrainedModel> readFoldModel(const Study& study, const std::string& folder, Training training, std::size_t site);

struct TrainedArm {
    TrainedModel model;
    double bytesSent = 0.0;  ///< See Summary::totalBytes().
};

/// Runs \p scenario to its end, and blocks meanwhile. Fails if the training diverges or \p shouldContinue returns
/// false.
Result<TrainedArm> train(const Scenario& scenario, const DatasetPtr& data, int threads,
                         const std::function<bool()>& shouldContinue);

Error divergedError();
Error stoppedError();

}  // namespace study

}  // namespace gossip
