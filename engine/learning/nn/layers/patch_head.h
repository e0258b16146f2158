// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer.h"

namespace gossip::nn {

/// Builds a pass of the head that scores every patch of an image. It is one matrix with a row per class. The row of the
/// good class gives each patch the log-odds of a defect, which are added to PatchFeatures::heat. That is the heat map,
/// and the odds of the image are the mean odds of its patches. The other rows predict the defect type from the
/// features of the patches, weighted by their odds. Without a good class, all patches count equally.
///
/// The output is a batch of logits, followed by the heat map of the last image. The loss is the sum of two
/// cross-entropies: of "good or not", and of the defect type. The second does not train the heat map.
Program patchHeadProgram(ProgramBuilder builder, const NetOptions& options, const Tensor& weights,
                         const Tensor& biases);

}  // namespace gossip::nn
