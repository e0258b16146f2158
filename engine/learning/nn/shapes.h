// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/nn/layer_descriptor.h"

#include <cstddef>
#include <vector>

namespace gossip::nn {

/// Computes the shapes of all layers. A linear layer also accepts spatial input, which it treats as flattened.
///
/// Fails with a message that names the layer if a kernel is larger than its padded input, a value is out of range, a
/// convolution or pooling follows a flat layer, the last layer is not linear, or the network is too large (more than
/// kMaxParameters parameters or kMaxActivations activations per sample). A patch head takes the place of
/// the linear layer, and must be the only layer.
Result<std::vector<LayerShape>> layerShapes(const std::vector<LayerSpec>& layers, const ImageShape& input);

/// Returns the parameter tensors of all layers, in the order in which networks and model files store them.
std::vector<ParameterShape> parameterShapes(const std::vector<LayerShape>& shapes);
/// Returns the number of learnable values in \p parameters.
std::size_t totalCount(const std::vector<ParameterShape>& parameters);

inline constexpr std::size_t kMaxLayers = 100;
inline constexpr std::size_t kMaxParameters = 100'000'000;
inline constexpr std::size_t kMaxActivations = 16'000'000;

}  // namespace gossip::nn
