// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/onednn.h"

#include <string_view>
#include <vector>

/// Factories for oneDNN primitive descriptors. Every descriptor requests a user-provided scratchpad, so that a
/// primitive can run on a different thread than the one that created it.
namespace gossip::nn {

/// The tensor layouts of one pass; `any` lets oneDNN choose. In a backward pass, a member describes the gradient
/// (diff_src, diff_weights, diff_dst) if the pass reads or writes it, and the forward tensor otherwise.
struct Layouts {
    Layout src;
    Layout weights;
    Layout dst;
};

/// Sizes of a convolution or an inner product; strides and padding are empty for the latter.
struct ProductShape {
    Dims src;
    Dims weights;
    Dims bias;  ///< Empty for a convolution without bias.
    Dims dst;
    Dims strides;
    Dims padding;
};

/// Sizes of a oneDNN pooling primitive.
struct PoolingShape {
    Dims dst;
    Dims kernel;
    Dims strides;
    Dims padding;
};

enum class Pass { training, inference };

/// Returns a layout that lets oneDNN choose the memory format.
Layout anyLayout(const Dims& dims);
/// Returns the row-major layout.
Layout plainLayout(const Dims& dims, Type type = Type::f32);

/// The memory order of a 4-D tensor: row-major planes of pixels, each with `lanes` contiguous channels (including
/// padding).
struct PixelOrder {
    dnnl::memory::format_tag tag;
    std::size_t planes = 0;
    std::size_t lanes = 0;

    [[nodiscard]] Layout layout(const Dims& dims) const { return {dims, dnnl::memory::data_type::f32, tag}; }
};

/// Returns the order of an N × C × H × W layout, or the plain order if the layout is not a known one.
PixelOrder pixelOrder(const Layout& layout);

/// Returns true if \p implementation names one of oneDNN's slow reference implementations.
bool isReference(std::string_view implementation);

// Each of the following functions picks the first candidate layouts that have an optimized implementation, or else the
// first that have any implementation, and throws dnnl::error if there is none. Forcing a layout can select a reference
// implementation that is a thousand times slower.

dnnl::convolution_forward::primitive_desc convolutionForward(const dnnl::engine& engine, const ProductShape& shape,
                                                             Pass pass, bool relu,
                                                             const std::vector<Layouts>& candidates);
dnnl::convolution_backward_data::primitive_desc
convolutionBackwardData(const dnnl::engine& engine, const ProductShape& shape,
                        const dnnl::convolution_forward::primitive_desc& forward,
                        const std::vector<Layouts>& candidates);
dnnl::convolution_backward_weights::primitive_desc
convolutionBackwardWeights(const dnnl::engine& engine, const ProductShape& shape,
                           const dnnl::convolution_forward::primitive_desc& forward,
                           const std::vector<Layouts>& candidates);

dnnl::inner_product_forward::primitive_desc productForward(const dnnl::engine& engine, const ProductShape& shape,
                                                           Pass pass, bool relu,
                                                           const std::vector<Layouts>& candidates);
dnnl::inner_product_backward_data::primitive_desc
productBackwardData(const dnnl::engine& engine, const dnnl::inner_product_forward::primitive_desc& forward,
                    const std::vector<Layouts>& candidates);
dnnl::inner_product_backward_weights::primitive_desc
productBackwardWeights(const dnnl::engine& engine, const ProductShape& shape,
                       const dnnl::inner_product_forward::primitive_desc& forward,
                       const std::vector<Layouts>& candidates);

dnnl::pooling_forward::primitive_desc averagePoolingForward(const dnnl::engine& engine, const PoolingShape& shape,
                                                            Pass pass, const Layout& src);
dnnl::pooling_backward::primitive_desc averagePoolingBackward(const dnnl::engine& engine, const PoolingShape& shape,
                                                              const dnnl::pooling_forward::primitive_desc& forward);

dnnl::eltwise_forward::primitive_desc reluForward(const dnnl::engine& engine, Pass pass, const Layout& layout);
/// Computes the gradient from the output of the forward pass, so that the input need not be kept.
dnnl::eltwise_backward::primitive_desc reluBackward(const dnnl::engine& engine, const Layout& layout);

dnnl::reorder::primitive_desc reorder(const dnnl::engine& engine, const Layout& from, const Layout& to);

}  // namespace gossip::nn
