// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <dnnl.hpp>

/// Compatibility layer for the differences between oneDNN 2.x and 3.x. All other code uses the 3.x conventions: a
/// primitive descriptor is created directly from sizes and layouts, an eltwise operation names both source and
/// destination, and pooling has a dilation. To drop support for 2.x, delete its branch.
namespace gossip::nn {

using Layout = dnnl::memory::desc;
using Dims = dnnl::memory::dims;
using Type = dnnl::memory::data_type;

#if DNNL_VERSION_MAJOR >= 3

inline Dims dimsOf(const Layout& layout)
{
    return layout.get_dims();
}

inline void appendActivation(dnnl::post_ops& operations, dnnl::algorithm algorithm)
{
    operations.append_eltwise(algorithm, 0.0F, 0.0F);
}

/// describe() and describeBackward() return an empty descriptor if oneDNN has no implementation.
template <class Primitive, class... Sizes>
typename Primitive::primitive_desc describe(const dnnl::engine& engine, const dnnl::primitive_attr& attributes,
                                            const Sizes&... sizes)
{
    return {engine, sizes..., attributes, true};
}

template <class Primitive, class Forward, class... Sizes>
typename Primitive::primitive_desc describeBackward(const dnnl::engine& engine, const dnnl::primitive_attr& attributes,
                                                    const Forward& forward, const Sizes&... sizes)
{
    return {engine, sizes..., forward, attributes, true};
}

#else

inline Dims dimsOf(const Layout& layout)
{
    return layout.dims();
}

inline void appendActivation(dnnl::post_ops& operations, dnnl::algorithm algorithm)
{
    operations.append_eltwise(1.0F, algorithm, 0.0F, 0.0F);
}

/// Builds the operation descriptor that oneDNN 2.x needs from 3.x-style arguments.
template <class Primitive>
struct Operation : Primitive::desc {
    using Primitive::desc::desc;
};

template <>
struct Operation<dnnl::pooling_forward> : dnnl::pooling_forward::desc {
    Operation(dnnl::prop_kind kind, dnnl::algorithm algorithm, const Layout& src, const Layout& dst,
              const Dims& strides, const Dims& kernel, const Dims& /*dilation*/, const Dims& before, const Dims& after)
        : desc(kind, algorithm, src, dst, strides, kernel, before, after)
    {}
};

template <>
struct Operation<dnnl::pooling_backward> : dnnl::pooling_backward::desc {
    Operation(dnnl::algorithm algorithm, const Layout& diffSrc, const Layout& diffDst, const Dims& strides,
              const Dims& kernel, const Dims& /*dilation*/, const Dims& before, const Dims& after)
        : desc(algorithm, diffSrc, diffDst, strides, kernel, before, after)
    {}
};

template <>
struct Operation<dnnl::eltwise_forward> : dnnl::eltwise_forward::desc {
    Operation(dnnl::prop_kind kind, dnnl::algorithm algorithm, const Layout& src, const Layout& /*dst*/)
        : desc(kind, algorithm, src)
    {}
};

template <>
struct Operation<dnnl::softmax_forward> : dnnl::softmax_forward::desc {
    Operation(dnnl::prop_kind kind, dnnl::algorithm, const Layout& src, const Layout& /*dst*/, int axis)
        : desc(kind, src, axis)
    {}
};

template <>
struct Operation<dnnl::layer_normalization_forward> : dnnl::layer_normalization_forward::desc {
    Operation(dnnl::prop_kind kind, const Layout& src, const Layout& /*dst*/, float epsilon,
              dnnl::normalization_flags flags)
        : desc(kind, src, epsilon, flags)
    {}
};

template <>
struct Operation<dnnl::eltwise_backward> : dnnl::eltwise_backward::desc {
    Operation(dnnl::algorithm algorithm, const Layout& diffSrc, const Layout& /*diffDst*/, const Layout& dst)
        : desc(algorithm, diffSrc, dst)
    {}
};

template <class Primitive, class... Sizes>
typename Primitive::primitive_desc describe(const dnnl::engine& engine, const dnnl::primitive_attr& attributes,
                                            const Sizes&... sizes)
{
    return {Operation<Primitive>(sizes...), attributes, engine, true};
}

template <class Primitive, class Forward, class... Sizes>
typename Primitive::primitive_desc describeBackward(const dnnl::engine& engine, const dnnl::primitive_attr& attributes,
                                                    const Forward& forward, const Sizes&... sizes)
{
    return {Operation<Primitive>(sizes...), attributes, engine, forward, true};
}

#endif

}  // namespace gossip::nn
