// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"
#include "engine/learning/nn/layers/pooling.h"

namespace gossip::nn {
namespace {

/// Average pooling layer. Padding counts as zeros, as it does by default in PyTorch.
class AveragePooling final : public Layer {
public:
    explicit AveragePooling(const LayerArguments& arguments) : m_spec(arguments.spec), m_shape(arguments.shape) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    [[nodiscard]] PoolingShape sizes(const Tensor& src) const;

    LayerSpec m_spec;
    LayerShape m_shape;
    dnnl::pooling_forward::primitive_desc m_forward;  ///< Descriptor of the training pass.
    PoolingShape m_sizes;                             ///< Sizes of the training pass.
};

PoolingShape AveragePooling::sizes(const Tensor& src) const
{
    const int stride = poolingStride(m_spec);
    return {{dimsOf(src.layout)[0], m_shape.out.channels, m_shape.out.height, m_shape.out.width},
            {m_spec.kernel, m_spec.kernel},
            {stride, stride},
            {m_spec.padding, m_spec.padding}};
}

Tensor AveragePooling::forward(ProgramBuilder& builder, const Tensor& src)
{
    const PoolingShape shape = sizes(src);
    const auto descriptor = averagePoolingForward(builder.engine(), shape, builder.pass(), src.layout);
    if (builder.isTraining()) {
        m_forward = descriptor;
        m_sizes = shape;
    }
    Tensor dst = builder.allocate(descriptor.dst_desc());
    builder.addStep(dnnl::pooling_forward(descriptor), descriptor.scratchpad_desc(),
                    {{DNNL_ARG_SRC, src}, {DNNL_ARG_DST, dst}});
    return dst;
}

Tensor AveragePooling::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    if (!wantsDiffSrc) {
        return {};
    }
    const auto descriptor = averagePoolingBackward(builder.engine(), m_sizes, m_forward);
    const Tensor wanted = builder.reordered(diffDst, descriptor.diff_dst_desc());
    Tensor diffSrc = builder.allocate(descriptor.diff_src_desc());
    builder.addStep(dnnl::pooling_backward(descriptor), descriptor.scratchpad_desc(),
                    {{DNNL_ARG_DIFF_DST, wanted}, {DNNL_ARG_DIFF_SRC, diffSrc}});
    return diffSrc;
}

}  // namespace

LayerDescriptor averagePoolingDescriptor()
{
    return {.kind = LayerKind::averagePool,
            .name = "average-pool",
            .fields = poolingFields(),
            .input = LayerInput::image,
            .shape = poolingShape,
            .make = makeLayer<AveragePooling>,
            .onnx = {onnxWindowOperator("AveragePool", {{.name = "count_include_pad", .value = 1}})}};
}

}  // namespace gossip::nn
