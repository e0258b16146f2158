// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/product.h"
#include "engine/learning/nn/layer_table.h"

namespace gossip::nn {
namespace {

/// Two-dimensional convolution (strictly, cross-correlation) with optional bias and fused ReLU, computed by oneDNN.
class Convolution final : public Layer {
public:
    explicit Convolution(const LayerArguments& arguments)
        : m_name(arguments.name),
          m_spec(arguments.spec),
          m_shape(arguments.shape),
          m_relu(arguments.isReluFused),
          m_table(arguments.table)
    {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;
    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    [[nodiscard]] ProductShape sizes(const Tensor& src) const;
    Tensor forwardTraining(ProgramBuilder& builder, const Tensor& src);
    void backwardWeights(ProgramBuilder& builder, const Tensor& diffDst);

    std::string m_name;
    LayerSpec m_spec;
    LayerShape m_shape;
    bool m_relu;
    ParameterTable& m_table;
    ProductParameters m_parameters;
    dnnl::convolution_forward::primitive_desc m_forward;  ///< Descriptor of the training pass.
    ProductShape m_sizes;                                 ///< Sizes of the training pass.
    Layout m_srcLayout;                                   ///< Layout of the previous layer's output.
    Tensor m_src;                                         ///< The input in the layout that the forward pass used.
};

ProductShape Convolution::sizes(const Tensor& src) const
{
    const Dims batch = dimsOf(src.layout);
    return {batch,
            {m_spec.filters, m_shape.in.channels, m_spec.kernel, m_spec.kernel},
            m_shape.parameters.size() > 1 ? Dims{m_spec.filters} : Dims{},
            {batch[0], m_shape.out.channels, m_shape.out.height, m_shape.out.width},
            {m_spec.stride, m_spec.stride},
            {m_spec.padding, m_spec.padding}};
}

Tensor Convolution::forward(ProgramBuilder& builder, const Tensor& src)
{
    if (builder.isTraining()) {
        return forwardTraining(builder, src);
    }
    const ProductShape shape = sizes(src);
    const auto descriptor =
        convolutionForward(builder.engine(), shape, Pass::inference, m_relu,
                           {{anyLayout(shape.src), anyLayout(shape.weights), anyLayout(shape.dst)}});
    builder.recordImplementation(m_name + " forward", descriptor.impl_info_str());
    return appendProductForward<dnnl::convolution_forward>(builder, descriptor,
                                                           builder.reordered(src, descriptor.src_desc()), m_parameters);
}

Tensor Convolution::forwardTraining(ProgramBuilder& builder, const Tensor& src)
{
    m_sizes = sizes(src);
    m_forward = convolutionForward(builder.engine(), m_sizes, Pass::training, m_relu,
                                   {{anyLayout(m_sizes.src), anyLayout(m_sizes.weights), anyLayout(m_sizes.dst)}});
    builder.recordImplementation(m_name + " forward", m_forward.impl_info_str());
    m_parameters.weights = m_table.add(m_shape.parameters[0]);
    if (!m_sizes.bias.empty()) {
        m_parameters.bias = m_table.add(m_shape.parameters[1]);
    }
    m_srcLayout = src.layout;
    m_src = builder.reordered(src, m_forward.src_desc());
    return appendProductForward<dnnl::convolution_forward>(builder, m_forward, m_src, m_parameters);
}

void Convolution::backwardWeights(ProgramBuilder& builder, const Tensor& diffDst)
{
    const std::string what = m_name + " backward weights";
    const Layout anyWeights = anyLayout(m_sizes.weights);
    const auto descriptor = convolutionBackwardWeights(
        builder.engine(), m_sizes, m_forward,
        {{m_src.layout, anyWeights, diffDst.layout}, {anyLayout(m_sizes.src), anyWeights, anyLayout(m_sizes.dst)}});
    builder.recordImplementation(what, descriptor.impl_info_str());
    appendProductBackwardWeights<dnnl::convolution_backward_weights>(builder, descriptor, m_src, diffDst, m_parameters);
}

Tensor Convolution::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    backwardWeights(builder, diffDst);
    m_src = {};
    if (!wantsDiffSrc) {
        return {};
    }
    const std::string what = m_name + " backward data";
    const Layout anyWeights = anyLayout(m_sizes.weights);
    const Layout anySrc = anyLayout(m_sizes.src);
    const auto dataPass = convolutionBackwardData(builder.engine(), m_sizes, m_forward,
                                                  {{m_srcLayout, anyWeights, diffDst.layout},
                                                   {anySrc, anyWeights, diffDst.layout},
                                                   {anySrc, anyWeights, anyLayout(m_sizes.dst)}});
    builder.recordImplementation(what, dataPass.impl_info_str());
    return appendProductBackwardData<dnnl::convolution_backward_data>(builder, dataPass, diffDst, m_parameters);
}

Result<LayerShape> convolutionShape(const LayerContext& context)
{
    const LayerSpec& spec = context.spec;
    GOSSIP_TRY(context.checkRange("filters", spec.filters, 1, kMaxChannels));
    GOSSIP_TRY_ASSIGN(const ImageShape out, context.slideWindow(spec.filters, spec.kernel - 1));
    return LayerShape{context.in, out,
                      weightAndBias(context.name(), {spec.filters, context.in.channels, spec.kernel, spec.kernel},
                                    context.spec.init)};
}

}  // namespace

LayerDescriptor convolutionDescriptor()
{
    return {.kind = LayerKind::convolution,
            .name = "convolution",
            .fields = {{"filters", &LayerSpec::filters, 1, 4096},
                       {"kernel", &LayerSpec::kernel, 1, 64},
                       {"stride", &LayerSpec::stride, 1, 64},
                       {"padding", &LayerSpec::padding, 0, 64}},
            .hasParameters = true,
            .input = LayerInput::image,
            .shape = convolutionShape,
            .make = makeLayer<Convolution>,  // Where it is supported, the network uses FusedConvolution instead.
            .canFuseRelu = true,
            .onnx = {onnxWindowOperator("Conv")}};
}

}  // namespace gossip::nn
