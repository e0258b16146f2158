// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/trained_model.h"

#include <string>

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

}  // namespace gossip
