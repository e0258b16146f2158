// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/experiment/study/study.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/scores/inspection.h"

#include <optional>
#include <string>
#include <vector>

/// The models of a study's first seed, for the trial on new samples and for the export. All functions read the study's
/// folder, need no data, and block, so do not call them on the GUI thread.
namespace gossip {

/// The errors of a model on its test samples at one threshold: on its site's own for a lone model, or else on all.
struct OperatingPoint {
    double threshold = 0.5;
    Proportion missed;
    Proportion falseAlarms;
    std::optional<double> yearlyCost;  ///< Set if the prices suffice.
};

struct StudyModel {
    StudyArm arm = StudyArm::gossip;
    std::optional<std::size_t> site;  ///< Set for StudyArm::local.
    std::string path;                 ///< The file of its parameters.
    /// The thresholds that the user can choose from, in increasing order. Empty without a good class.
    std::vector<OperatingPoint> curve;
    std::size_t chosenIndex = 0;  ///< Index in `curve` of the threshold that the study has chosen and reports.
    Proportion errors;            ///< Without a good class: the misclassified test samples.
};

/// Returns the models of \p arm: one per site for StudyArm::local, and otherwise one.
Result<std::vector<StudyModel>> readStudyModels(const Study& study, const std::string& folder, StudyArm arm);

/// Loads \p model with its decision rule, exactly as exportStudyModel() writes it.
/// \param thresholdByHand  If set, it replaces the study's threshold, and the model's metadata says so.
Result<ModelFilePtr> loadStudyModel(const Study& study, const StudyModel& model,
                                    std::optional<double> thresholdByHand = {});

/// Writes \p model as ONNX, with its script and description, or as safetensors, depending on the extension of \p file.
/// The name of a lone model's site is added to the file name. Returns the path of the model.
Result<std::string> exportStudyModel(const Study& study, const StudyModel& model, const std::string& file,
                                     std::optional<double> thresholdByHand = {});

}  // namespace gossip
