// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/folds.h"
#include "engine/study/predicted_samples.h"

#include <functional>
#include <optional>
#include <span>

/// One fold of a study as an ordinary run, which the Lab shows and a comparison varies. It has the study's test
/// samples, model and measure, so that all three tell the same story about the same data.
namespace gossip {

/// Returns the training of the shared model in the first fold of a study of \p scenario. Without sites, it is that of
/// the one model. Run as it is, it gives the scores and the traffic of that fold.
/// \param falseAlarmRate  That of the study, or nullopt if the data have no good class.
Scenario firstFoldScenario(const Scenario& scenario, std::optional<double> falseAlarmRate);

/// Returns the same for a study that has run, on StudyNetwork if it has one. Returns nullopt for a study on several
/// PCs, whose data are not here, and for one without defects, in which nothing is trained or counted.
std::optional<Scenario> firstFoldScenario(const Study& study);

/// Returns the seconds on the run's clock that the workers of a \p fold need for `stop.steps`, if none waits.
double secondsOfSteps(const Scenario& fold);

namespace study {

/// Returns the data of the fold `dataset.split.fold`. The sites are `workers.groups`, however the run then divides the
/// samples. Blocks for some milliseconds per image, and fails as soon as \p shouldContinue returns false.
/// \param data  All samples, with their features.
Result<DatasetPtr> foldDataset(const Scenario& scenario, const DatasetPtr& data,
                               const std::function<bool()>& shouldContinue);

/// Returns the folds in which an \p earlier study has tested those of its samples that \p data may have too.
Folds::KeptFolds keptFolds(std::span<const PredictedSample> earlier, const Dataset& data);

}  // namespace study

}  // namespace gossip
