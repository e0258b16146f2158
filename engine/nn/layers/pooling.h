// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/layer.h"
#include "nn/shapes.h"

/// Max and average pooling over square windows. Both preserve the layout of their input.
namespace gossip::nn {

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

/// Max pooling layer. Padding never wins, and among equal values the first receives the gradient.
///
/// It uses a custom kernel because, without AVX-512, oneDNN writes its workspace byte by byte and took longer on
/// LeNet-5 than all convolutions together.
class MaxPooling final : public Layer {
public:
    MaxPooling(const LayerSpec& spec, const LayerShape& shape) : m_spec(spec), m_shape(shape) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    LayerSpec m_spec;
    LayerShape m_shape;
    MaxPoolingShape m_sizes;  ///< Sizes of the training pass.
    Layout m_srcLayout;
    Layout m_dstLayout;
    Tensor m_argmax;  ///< Position of each maximum within its window, 16 bits each.
};

/// Average pooling layer. Padding counts as zeros, as it does by default in PyTorch.
class AveragePooling final : public Layer {
public:
    AveragePooling(const LayerSpec& spec, const LayerShape& shape) : m_spec(spec), m_shape(shape) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    [[nodiscard]] PoolingShape sizes(const Tensor& src) const;

    LayerSpec m_spec;
    LayerShape m_shape;
    dnnl::pooling_forward::primitive_desc m_forward;  ///< Descriptor of the training pass.
    PoolingShape m_sizes;                             ///< Sizes of the training pass.
};

}  // namespace gossip::nn
