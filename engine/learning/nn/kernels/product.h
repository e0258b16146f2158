// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer.h"

/// Code shared by convolutions and inner products, which both have weights, a bias and three passes with the same
/// arguments.
namespace gossip::nn {

/// The parameter tensors of a convolution or inner product.
struct ProductParameters {
    Tensor weights;
    Tensor bias;
};

/// Appends the forward step and returns its output. \p src must have the layout that \p descriptor expects.
template <class Primitive>
Tensor appendProductForward(ProgramBuilder& builder, const typename Primitive::primitive_desc& descriptor,
                            const Tensor& src, const ProductParameters& parameters)
{
    const Tensor weights = builder.reordered(parameters.weights, descriptor.weights_desc());
    Tensor dst = builder.allocate(descriptor.dst_desc());
    builder.addStep(
        Primitive(descriptor), descriptor.scratchpad_desc(),
        {{DNNL_ARG_SRC, src}, {DNNL_ARG_WEIGHTS, weights}, {DNNL_ARG_BIAS, parameters.bias}, {DNNL_ARG_DST, dst}});
    return dst;
}

/// Appends the step that writes the weight and bias gradients into the flat gradient array.
template <class Primitive>
void appendProductBackwardWeights(ProgramBuilder& builder, const typename Primitive::primitive_desc& descriptor,
                                  const Tensor& src, const Tensor& diffDst, const ProductParameters& parameters)
{
    const Tensor wantedSrc = builder.reordered(src, descriptor.src_desc());
    const Tensor wantedDiffDst = builder.reordered(diffDst, descriptor.diff_dst_desc());
    const Tensor gradient = gradientOf(parameters.weights);
    const bool isDirect = descriptor.diff_weights_desc() == gradient.layout;
    const Tensor written = isDirect ? gradient : builder.allocate(descriptor.diff_weights_desc());
    builder.addStep(Primitive(descriptor), descriptor.scratchpad_desc(),
                    {{DNNL_ARG_SRC, wantedSrc},
                     {DNNL_ARG_DIFF_DST, wantedDiffDst},
                     {DNNL_ARG_DIFF_WEIGHTS, written},
                     {DNNL_ARG_DIFF_BIAS, gradientOf(parameters.bias)}});
    if (!isDirect) {
        builder.reorderInto(written, gradient);
    }
}

/// Appends the step that computes the gradient of the input, and returns that gradient.
template <class Primitive>
Tensor appendProductBackwardData(ProgramBuilder& builder, const typename Primitive::primitive_desc& descriptor,
                                 const Tensor& diffDst, const ProductParameters& parameters)
{
    const Tensor weights = builder.reordered(parameters.weights, descriptor.weights_desc());
    const Tensor wantedDiffDst = builder.reordered(diffDst, descriptor.diff_dst_desc());
    Tensor diffSrc = builder.allocate(descriptor.diff_src_desc());
    builder.addStep(Primitive(descriptor), descriptor.scratchpad_desc(),
                    {{DNNL_ARG_DIFF_DST, wantedDiffDst}, {DNNL_ARG_WEIGHTS, weights}, {DNNL_ARG_DIFF_SRC, diffSrc}});
    return diffSrc;
}

}  // namespace gossip::nn
