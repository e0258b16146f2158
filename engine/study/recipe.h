// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <cstddef>
#include <optional>

/// How a user's data are trained unless the user chooses otherwise.
namespace gossip {

/// Sets the model, the training, the protocol and the budget that are proposed for the workers of \p scenario.
/// \param shape  Matters only for images.
void applyRecipe(Scenario& scenario, bool isTable, const ImageShape& shape, std::size_t trainingSamples);
/// Changes a result of applyRecipe() for the pretrained backbone.
/// \param defects  The number of defective samples, or nullopt if there is no good class.
void applyBackboneRecipe(Scenario& scenario, std::optional<std::size_t> defects);

}  // namespace gossip
