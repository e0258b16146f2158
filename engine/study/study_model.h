// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/onnx_writer.h"
#include "engine/study/study.h"

namespace gossip {

/// Which of a study's models is tried or exported, and how it is set. That never changes the study's result.
struct StudyModel {
    StudyArm arm = StudyArm::gossip;
    std::size_t site = 0;
    std::size_t point = 0;  ///< An index into Study::falseAlarmRates().
};

/// Returns the models that a study's folder has, for every site with a threshold, at the study's rate. Those of
/// Study::mainArm() come first. An unfinished study has none, unless it has Study::ownCurves.
std::vector<StudyModel> studyModels(const Study& study, const std::string& folder);

// The rest take one of studyModels(), at any operating point.

/// Returns the defectScore() from which the model rejects.
double thresholdOf(const Study& study, const StudyModel& model);
/// Returns the false-alarm rate to which the model is set. It is above that of its point if too few good samples have
/// set the threshold.
double falseAlarmRateOf(const Study& study, const StudyModel& model);
/// Returns the false-alarm rate that the site must expect on new parts, given how few have set the threshold.
ConfidenceInterval expectedFalseAlarms(const Study& study, const StudyModel& model);

/// Returns the range of the miss rate at the model's site, which must have tested defects.
ConfidenceInterval expectedMisses(const Study& study, const StudyModel& model);

/// Reads the model with its backbone. A shared model without a Gaussian also carries the settings of the other
/// sites. Blocks.
Result<TrainedModel> loadStudyModel(const Study& study, const std::string& folder, const StudyModel& model);

}  // namespace gossip
