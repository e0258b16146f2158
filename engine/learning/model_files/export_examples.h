// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/trained_model.h"

#include <string>
#include <vector>

namespace gossip {

/// The contents of the files that show how to run a model that takes an image of any size.
struct ExportExamples {
    std::string python;
    std::string cpp;
    std::string image;  ///< A synthetic image, as binary PPM. Both programs state what they print for it.
};

/// Runs \p model once, on the calling thread, for the expected answer. The examples hold none of the user's texts, so a
/// name can never become code.
/// \param model  takesAnySize() must be true for it.
Result<ExportExamples> exportExamples(const TrainedModel& model);

/// Synthetic rows of a table, and the answers that a runtime must give for them.
struct TableCheck {
    data::Standardization scaling;  ///< That of the site or product around whose nominal values the rows lie.
    std::vector<std::vector<float>> rows = {};
    std::vector<std::vector<float>> probabilities = {};  ///< For each row.
};

/// Returns one check for each product of the model's site, or a single one if there are no products. It is empty for a
/// model of images. Runs \p model on the calling thread.
Result<std::vector<TableCheck>> tableChecks(const TrainedModel& model);

}  // namespace gossip
