// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/product.h"
#include "engine/learning/nn/layer_table.h"

#include <functional>
#include <numeric>

namespace gossip::nn {
namespace {

/// Reinterprets the network input as flat vectors if oneDNN prefers that. The input has a plain layout, so no copy is
/// needed.
Tensor flattened(const Tensor& src)
{
    if (!kPrefersVectors || src.location.region != MemoryRegion::input) {
        return src;
    }
    const Dims dims = dimsOf(src.layout);
    const auto values = std::accumulate(dims.begin() + 1, dims.end(), Dims::value_type{1}, std::multiplies<>());
    return {plainLayout({dims[0], values}), src.location, src.allocation};
}

/// Fully connected layer with bias and optional fused ReLU. Image inputs are read in place in their current layout,
/// with weights shaped [out][C][H][W], so flattening costs nothing.
class Linear final : public Layer {
public:
    explicit Linear(const LayerArguments& arguments)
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

    std::string m_name;
    LayerSpec m_spec;
    LayerShape m_shape;
    bool m_relu;
    ParameterTable& m_table;
    ProductParameters m_parameters;
    dnnl::inner_product_forward::primitive_desc m_forward;  ///< Descriptor of the training pass.
    ProductShape m_sizes;                                   ///< Sizes of the training pass.
    Layout m_srcLayout;                                     ///< Layout of the previous layer's output.
    Tensor m_src;                                           ///< The input in the layout that the forward pass used.
};

ProductShape Linear::sizes(const Tensor& src) const
{
    const Dims dims = dimsOf(src.layout);
    Dims weights = dims;
    weights[0] = m_spec.units;
    return {dims, weights, {m_spec.units}, {dims[0], m_spec.units}, {}, {}};
}

Tensor Linear::forward(ProgramBuilder& builder, const Tensor& given)
{
    const Tensor src = flattened(given);
    if (builder.isTraining()) {
        return forwardTraining(builder, src);
    }
    const ProductShape shape = sizes(src);
    const Layout& weights = m_parameters.weights.layout;
    const Layout anyWeights = anyLayout(shape.weights);
    const Layout anySrc = anyLayout(shape.src);
    const Layout dst = anyLayout(shape.dst);
    // Keep the weight layout of the training pass unless it has no optimized implementation.
    const auto descriptor = productForward(
        builder.engine(), shape, Pass::inference, m_relu,
        {{src.layout, weights, dst}, {anySrc, weights, dst}, {src.layout, anyWeights, dst}, {anySrc, anyWeights, dst}});
    builder.recordImplementation(m_name + " forward", descriptor.impl_info_str());
    return appendProductForward<dnnl::inner_product_forward>(
        builder, descriptor, builder.reordered(src, descriptor.src_desc()), m_parameters);
}

Tensor Linear::forwardTraining(ProgramBuilder& builder, const Tensor& src)
{
    m_sizes = sizes(src);
    const Layout anyWeights = anyLayout(m_sizes.weights);
    const Layout anyDst = anyLayout(m_sizes.dst);
    // Here and in backward(), each triple is a candidate for the layouts of the input, the weights and the output.
    // Those that keep the present layouts come first, because they need no reorder step.
    m_forward = productForward(builder.engine(), m_sizes, Pass::training, m_relu,
                               {{src.layout, anyWeights, anyDst}, {anyLayout(m_sizes.src), anyWeights, anyDst}});
    builder.recordImplementation(m_name + " forward", m_forward.impl_info_str());
    m_parameters.weights = m_table.add(m_shape.parameters[0], m_forward.weights_desc());
    m_parameters.bias = m_table.add(m_shape.parameters[1], plainLayout(m_sizes.bias));
    m_srcLayout = src.layout;
    m_src = builder.reordered(src, m_forward.src_desc());
    return appendProductForward<dnnl::inner_product_forward>(builder, m_forward, m_src, m_parameters);
}

Tensor Linear::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    const Layout& weights = m_parameters.weights.layout;
    const Layout anyDst = anyLayout(m_sizes.dst);
    const Layout anyWeights = anyLayout(m_sizes.weights);
    const auto weightsPass = productBackwardWeights(builder.engine(), m_sizes, m_forward,
                                                    {{m_src.layout, weights, diffDst.layout},
                                                     {m_src.layout, anyWeights, diffDst.layout},
                                                     {anyLayout(m_sizes.src), anyWeights, anyDst}});
    builder.recordImplementation(m_name + " backward weights", weightsPass.impl_info_str());
    appendProductBackwardWeights<dnnl::inner_product_backward_weights>(builder, weightsPass, m_src, diffDst,
                                                                       m_parameters);
    // Dropping the tensor lets later steps reuse its memory in the arena.
    m_src = {};
    if (!wantsDiffSrc) {
        return {};
    }
    const auto dataPass = productBackwardData(builder.engine(), m_forward,
                                              {{m_srcLayout, weights, diffDst.layout},
                                               {m_srcLayout, anyWeights, diffDst.layout},
                                               {anyLayout(m_sizes.src), anyWeights, anyDst}});
    builder.recordImplementation(m_name + " backward data", dataPass.impl_info_str());
    return appendProductBackwardData<dnnl::inner_product_backward_data>(builder, dataPass, diffDst, m_parameters);
}

Result<LayerShape> linearShape(const LayerContext& context)
{
    const int units = context.spec.units;
    GOSSIP_TRY(context.checkRange("units", units, 1, kMaxChannels));
    return LayerShape{
        context.in, {units, 1, 1}, weightAndBias(context.name(), {units, int(context.in.size())}, context.spec.init)};
}

}  // namespace

LayerDescriptor linearDescriptor()
{
    return {.kind = LayerKind::linear,
            .name = "linear",
            .fields = {{"units", &LayerSpec::units, 1, kMaxChannels}},
            .hasParameters = true,
            .input = LayerInput::flat,
            .shape = linearShape,
            .make = makeLayer<Linear>,
            .canFuseRelu = true,
            .onnx = {{.type = "Gemm", .attributes = {{.name = "transB", .value = 1}}}}};
}

}  // namespace gossip::nn
