// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/spec/training_spec.h>

#include <cstddef>
#include <vector>

namespace gossip::nn {

/// The input and output shapes of one layer for one sample. A flat vector of n values has the shape n × 1 × 1.
struct LayerShape {
    ImageShape in;
    ImageShape out;
    bool isFlat = false;      ///< the output is a vector: no convolution or pooling may follow
    std::size_t weights = 0;  ///< learnable values without the bias
    std::size_t biases = 0;
    int fanIn = 1;  ///< inputs of one output value
};

/// Returns the stride of a pooling layer. A stride of 0 means unspecified and defaults to the kernel size.
int poolingStride(const LayerSpec& layer);

/// Computes the shapes of all layers. A linear layer also accepts spatial input, which it treats as flattened.
///
/// Fails with a message that names the layer if a kernel is larger than its padded input, a value is out of range, a
/// convolution or pooling follows a flat layer, the last layer is not linear, or the network is too large (more than
/// kMaxParameters parameters or kMaxActivations activations per sample).
Result<std::vector<LayerShape>> layerShapes(const std::vector<LayerSpec>& layers, const ImageShape& input);

inline constexpr std::size_t kMaxLayers = 100;
inline constexpr std::size_t kMaxParameters = 100'000'000;
inline constexpr std::size_t kMaxActivations = 16'000'000;

}  // namespace gossip::nn
