// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/descriptors.h"

#include "engine/core/result.h"

#include <utility>

namespace gossip::nn {
namespace {

using dnnl::algorithm;
using dnnl::prop_kind;

prop_kind forwardKind(Pass pass)
{
    return pass == Pass::training ? prop_kind::forward_training : prop_kind::forward_inference;
}

dnnl::primitive_attr attributes(bool relu = false)
{
    dnnl::primitive_attr attr;
    attr.set_scratchpad_mode(dnnl::scratchpad_mode::user);
    if (relu) {
        dnnl::post_ops post;
        appendActivation(post, dnnl::algorithm::eltwise_relu);
        attr.set_post_ops(post);
    }
    return attr;
}

Layout biasLayout(const ProductShape& shape)
{
    return shape.bias.empty() ? Layout() : plainLayout(shape.bias);
}

template <class Descriptor>
Descriptor requireImplementation(Descriptor descriptor)
{
    if (!descriptor) {
        throw dnnl::error(dnnl_unimplemented, "no implementation of a layer");
    }
    return descriptor;
}

/// Tries the candidates in turn; \p describeWith returns an empty descriptor where oneDNN has no implementation.
template <class Describe>
auto firstOptimized(const std::vector<Layouts>& candidates, Describe describeWith)
{
    decltype(describeWith(candidates.front())) fallback;
    for (const Layouts& layouts : candidates) {
        auto descriptor = describeWith(layouts);
        if (!descriptor) {
            continue;
        }
        if (!isReference(descriptor.impl_info_str())) {
            return descriptor;
        }
        if (!fallback) {
            fallback = descriptor;
        }
    }
    return requireImplementation(fallback);
}

}  // namespace

Layout anyLayout(const Dims& dims)
{
    return {dims, Type::f32, dnnl::memory::format_tag::any};
}

Layout plainLayout(const Dims& dims, Type type)
{
    Dims strides(dims.size(), 1);
    for (std::size_t i = dims.size() - 1; i > 0; --i) {
        strides[i - 1] = strides[i] * dims[i];
    }
    return {dims, type, strides};
}

PixelOrder pixelOrder(const Layout& layout)
{
    using Tag = dnnl::memory::format_tag;
    const Dims dims = dimsOf(layout);
    const auto images = std::size_t(dims[0]);
    const auto channels = std::size_t(dims[1]);
    for (const auto& [tag, lanes] :
         {std::pair{Tag::nChw16c, std::size_t{16}}, {Tag::nChw8c, 8}, {Tag::nChw4c, 4}, {Tag::nhwc, channels}}) {
        const PixelOrder order{tag, images * ((channels + lanes - 1) / lanes), lanes};
        if (order.layout(dims) == layout) {
            return order;
        }
    }
    return {Tag::nchw, images * channels, 1};
}

bool isReference(std::string_view implementation)
{
    return implementation.find("ref") != std::string_view::npos;
}

dnnl::convolution_forward::primitive_desc convolutionForward(const dnnl::engine& engine, const ProductShape& shape,
                                                             Pass pass, bool relu,
                                                             const std::vector<Layouts>& candidates)
{
    return firstOptimized(candidates, [&](const Layouts& l) {
        return describe<dnnl::convolution_forward>(engine, attributes(relu), forwardKind(pass),
                                                   algorithm::convolution_direct, l.src, l.weights, biasLayout(shape),
                                                   l.dst, shape.strides, shape.padding, shape.padding);
    });
}

dnnl::convolution_backward_data::primitive_desc
convolutionBackwardData(const dnnl::engine& engine, const ProductShape& shape,
                        const dnnl::convolution_forward::primitive_desc& forward,
                        const std::vector<Layouts>& candidates)
{
    return firstOptimized(candidates, [&](const Layouts& l) {
        return describeBackward<dnnl::convolution_backward_data>(engine, attributes(), forward,
                                                                 algorithm::convolution_direct, l.src, l.weights, l.dst,
                                                                 shape.strides, shape.padding, shape.padding);
    });
}

dnnl::convolution_backward_weights::primitive_desc
convolutionBackwardWeights(const dnnl::engine& engine, const ProductShape& shape,
                           const dnnl::convolution_forward::primitive_desc& forward,
                           const std::vector<Layouts>& candidates)
{
    return firstOptimized(candidates, [&](const Layouts& l) {
        return describeBackward<dnnl::convolution_backward_weights>(
            engine, attributes(), forward, algorithm::convolution_direct, l.src, l.weights, biasLayout(shape), l.dst,
            shape.strides, shape.padding, shape.padding);
    });
}

dnnl::inner_product_forward::primitive_desc productForward(const dnnl::engine& engine, const ProductShape& shape,
                                                           Pass pass, bool relu, const std::vector<Layouts>& candidates)
{
    return firstOptimized(candidates, [&](const Layouts& l) {
        return describe<dnnl::inner_product_forward>(engine, attributes(relu), forwardKind(pass), l.src, l.weights,
                                                     plainLayout(shape.bias), l.dst);
    });
}

dnnl::inner_product_backward_data::primitive_desc
productBackwardData(const dnnl::engine& engine, const dnnl::inner_product_forward::primitive_desc& forward,
                    const std::vector<Layouts>& candidates)
{
    return firstOptimized(candidates, [&](const Layouts& l) {
        return describeBackward<dnnl::inner_product_backward_data>(engine, attributes(), forward, l.src, l.weights,
                                                                   l.dst);
    });
}

dnnl::inner_product_backward_weights::primitive_desc
productBackwardWeights(const dnnl::engine& engine, const ProductShape& shape,
                       const dnnl::inner_product_forward::primitive_desc& forward,
                       const std::vector<Layouts>& candidates)
{
    return firstOptimized(candidates, [&](const Layouts& l) {
        return describeBackward<dnnl::inner_product_backward_weights>(engine, attributes(), forward, l.src, l.weights,
                                                                      plainLayout(shape.bias), l.dst);
    });
}

dnnl::pooling_forward::primitive_desc averagePoolingForward(const dnnl::engine& engine, const PoolingShape& shape,
                                                            Pass pass, const Layout& src)
{
    // Here and in the backward pass, Dims{0, 0} is the dilation, which oneDNN counts from 0.
    return requireImplementation(describe<dnnl::pooling_forward>(
        engine, attributes(), forwardKind(pass), algorithm::pooling_avg_include_padding, src, anyLayout(shape.dst),
        shape.strides, shape.kernel, Dims{0, 0}, shape.padding, shape.padding));
}

dnnl::pooling_backward::primitive_desc averagePoolingBackward(const dnnl::engine& engine, const PoolingShape& shape,
                                                              const dnnl::pooling_forward::primitive_desc& forward)
{
    return requireImplementation(describeBackward<dnnl::pooling_backward>(
        engine, attributes(), forward, algorithm::pooling_avg_include_padding, forward.src_desc(), forward.dst_desc(),
        shape.strides, shape.kernel, Dims{0, 0}, shape.padding, shape.padding));
}

dnnl::eltwise_forward::primitive_desc reluForward(const dnnl::engine& engine, Pass pass, const Layout& layout)
{
    return requireImplementation(describe<dnnl::eltwise_forward>(
        engine, attributes(), forwardKind(pass), algorithm::eltwise_relu_use_dst_for_bwd, layout, layout));
}

dnnl::eltwise_backward::primitive_desc reluBackward(const dnnl::engine& engine, const Layout& layout)
{
    return requireImplementation(
        describeBackward<dnnl::eltwise_backward>(engine, attributes(), reluForward(engine, Pass::training, layout),
                                                 algorithm::eltwise_relu_use_dst_for_bwd, layout, layout, layout));
}

dnnl::reorder::primitive_desc reorder(const dnnl::engine& engine, const Layout& from, const Layout& to)
{
    return {engine, from, engine, to, attributes()};
}

}  // namespace gossip::nn
