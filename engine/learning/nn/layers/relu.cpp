// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"

namespace gossip::nn {
namespace {

/// max(x, 0), with gradient 0 at 0. The backward pass needs the output only and works in place.
class Relu final : public Layer {
public:
    explicit Relu(const LayerArguments& arguments) : m_isFused(arguments.isReluFused) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    bool m_isFused;
    Tensor m_dst;
};

Tensor Relu::forward(ProgramBuilder& builder, const Tensor& src)
{
    Tensor dst = src;
    if (!m_isFused) {
        dst = builder.allocate(src.layout);
        const auto descriptor = reluForward(builder.engine(), builder.pass(), src.layout);
        builder.addStep(dnnl::eltwise_forward(descriptor), descriptor.scratchpad_desc(),
                        {{DNNL_ARG_SRC, src}, {DNNL_ARG_DST, dst}});
    }
    if (builder.isTraining()) {
        m_dst = dst;
    }
    return dst;
}

Tensor Relu::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    if (!wantsDiffSrc) {
        return {};
    }
    Tensor gradient = builder.reordered(diffDst, m_dst.layout);
    const auto descriptor = reluBackward(builder.engine(), m_dst.layout);
    builder.addStep(dnnl::eltwise_backward(descriptor), descriptor.scratchpad_desc(),
                    {{DNNL_ARG_DST, m_dst}, {DNNL_ARG_DIFF_DST, gradient}, {DNNL_ARG_DIFF_SRC, gradient}});
    m_dst = {};
    return gradient;
}

}  // namespace

LayerDescriptor reluDescriptor()
{
    return {.kind = LayerKind::relu, .name = "relu", .make = makeLayer<Relu>, .onnx = {{.type = "Relu"}}};
}

}  // namespace gossip::nn
