// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer_descriptor.h"

namespace gossip::nn {

/// Added to the variance of group normalization. It is the default of torch.nn.GroupNorm.
inline constexpr float kGroupNormEpsilon = 1e-5F;

/// Checks that the key `groups` divides \p channels.
Result<void> checkGroups(const LayerContext& context, int channels);

/// Returns the shapes of the group normalization \p name, which has a scale and a shift for each channel.
LayerShape groupNormShape(const std::string& name, const ImageShape& in);

}  // namespace gossip::nn
