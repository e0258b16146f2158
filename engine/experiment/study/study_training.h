// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/folds.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/run/scenario/effective_settings.h"

#include <functional>

namespace gossip {

/// Returns \p scenario as a study trains it: on the simulated clock, with one worker per site, without validation, and
/// to the end of its budget.
Scenario studyScenario(Scenario scenario);

/// Like unusedSettings(), with the values that a study ignores because it arranges its trainings itself.
/// \param isOnSeveralPcs  True if the sites are real PCs.
std::vector<UnusedSetting> unusedInStudy(Scenario scenario, bool isOnSeveralPcs);

namespace study {

/// Returns the trainings of a study. For each fold, gossip comes first.
std::vector<Training> trainingsOf(const Study& study);
/// Returns the traffic of the training of \p arm whose model is exported.
double bytesSentBy(const Study& study, StudyArm arm);

/// Returns the scenario for a training of \p arm. In every arm, each site supplies equally many batches, in which it
/// balances its classes. Centralized training is all-reduce, which computes the same as one PC with all those batches.
/// \param scenario  The study's scenario.
Scenario armScenario(Scenario scenario, StudyArm arm, bool hasSites = true);

struct TrainedArm {
    io::TrainedModel model;
    double bytesSent = 0.0;  ///< Including the final averaging.
};

/// Blocks. Fails if the training diverges or \p shouldContinue returns false.
Result<TrainedArm> train(const Scenario& scenario, const DatasetPtr& data, int threads,
                         const std::function<bool()>& shouldContinue);

Error divergedError();
Error stoppedError();

}  // namespace study

}  // namespace gossip
