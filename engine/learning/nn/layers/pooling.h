// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer_descriptor.h"

#include <cstddef>
#include <cstdint>
#include <vector>

/// Max and average pooling over square windows. Both preserve the layout of their input.
namespace gossip::nn {

/// Returns the stride of a pooling layer. A stride of 0 means unspecified and defaults to the kernel size.
int poolingStride(const LayerSpec& layer);
/// The LayerDescriptor::fields and LayerDescriptor::shape of both kinds of pooling.
std::vector<LayerField> poolingFields();
Result<LayerShape> poolingShape(const LayerContext& context);

/// Sizes and memory order of a max pooling. The data consists of planes of pixels with `lanes` contiguous channels
/// each.
struct MaxPoolingShape {
    std::size_t planes = 0;  ///< Images × channel blocks.
    std::size_t lanes = 0;   ///< Number of contiguous channels.
    int inHeight = 0;
    int inWidth = 0;
    int outHeight = 0;
    int outWidth = 0;
    int kernel = 0;
    int stride = 0;
    int padding = 0;
};

/// SIMD forward and backward passes of max pooling over a range of planes.
class MaxPoolingPasses {
public:
    using ArgmaxIndex = std::uint16_t;  ///< Position of the maximum within its window. Kernels are at most 255 × 255.

    /// \param isTraining  if true, forward() also records the position of each maximum
    MaxPoolingPasses(const MaxPoolingShape& sizes, bool isTraining);

    void forward(std::size_t planes, const float* src, float* dst, ArgmaxIndex* argmax) const;
    void backward(std::size_t planes, const float* diffDst, const ArgmaxIndex* argmax, float* diffSrc) const;

private:
    MaxPoolingShape m_sizes;
    bool m_isTiling;  ///< True if every pixel lies in exactly one window.
    void (*m_forward)(const MaxPoolingShape&, std::size_t planes, const float* src, float* dst, ArgmaxIndex* argmax);
    void (*m_backward)(const MaxPoolingShape&, std::size_t planes, const float* diffDst, const ArgmaxIndex* argmax,
                       float* diffSrc);
};

}  // namespace gossip::nn
