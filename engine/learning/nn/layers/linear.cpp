// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/linear_forward.h"
#include "engine/learning/nn/layer_table.h"

#include <functional>
#include <numeric>

namespace gossip::nn {
namespace {

/// Returns a tensor of plain layout under other dimensions.
Tensor reshaped(const Tensor& plain, const Dims& dims)
{
    return {plainLayout(dims), plain.location, plain.allocation};
}

/// Fully connected layer with bias and optional fused ReLU. All its tensors are plain matrices, because reordering the
/// weights for a blocked kernel would cost more than that kernel saves.
class Linear final : public Layer {
public:
    explicit Linear(const LayerArguments& arguments)
        : m_name(arguments.name),
          m_shape(arguments.shape),
          m_relu(arguments.isReluFused),
          m_table(arguments.table)
    {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;
    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    [[nodiscard]] ProductShape sizes(Dims::value_type batch) const;

    std::string m_name;
    LayerShape m_shape;
    bool m_relu;
    ParameterTable& m_table;
    ProductParameters m_parameters;
    dnnl::inner_product_forward::primitive_desc m_forward;  ///< Descriptor of the training pass.
    Dims m_srcDims;                                         ///< Those of the previous layer's output.
    Tensor m_src;                                           ///< The input as a matrix.
};

std::vector<Layouts> plainLayouts(const ProductShape& shape)
{
    return {{plainLayout(shape.src), plainLayout(shape.weights), plainLayout(shape.dst)}};
}

ProductShape Linear::sizes(Dims::value_type batch) const
{
    const auto inputs = Dims::value_type(m_shape.in.size());
    const int units = m_shape.out.channels;
    return {{batch, inputs}, {units, inputs}, {units}, {batch, units}, {}, {}};
}

Tensor Linear::forward(ProgramBuilder& builder, const Tensor& given)
{
    const Dims dims = dimsOf(given.layout);
    const ProductShape shape = sizes(dims[0]);
    const Tensor src = reshaped(builder.reordered(given, plainLayout(dims)), shape.src);
    const auto descriptor = productForward(builder.engine(), shape, builder.pass(), m_relu, plainLayouts(shape));
    if (builder.isTraining()) {
        m_parameters.weights = m_table.add(m_shape.parameters[0]);
        m_parameters.bias = m_table.add(m_shape.parameters[1]);
        m_forward = descriptor;
        m_srcDims = dims;
        m_src = src;
    }
    if (isOwnLinearFaster(int(dims[0]))) {
        builder.recordImplementation(m_name + " forward", "own");
        return appendLinearForward(builder, src, m_parameters, m_relu);
    }
    builder.recordImplementation(m_name + " forward", descriptor.impl_info_str());
    return appendProductForward<dnnl::inner_product_forward>(builder, descriptor, src, m_parameters);
}

Tensor Linear::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    const ProductShape shape = sizes(m_srcDims[0]);
    const auto weightsPass = productBackwardWeights(builder.engine(), shape, m_forward, plainLayouts(shape));
    builder.recordImplementation(m_name + " backward weights", weightsPass.impl_info_str());
    appendProductBackwardWeights<dnnl::inner_product_backward_weights>(builder, weightsPass, m_src, diffDst,
                                                                       m_parameters);
    // Dropping the tensor lets later steps reuse its memory in the arena.
    m_src = {};
    if (!wantsDiffSrc) {
        return {};
    }
    const auto dataPass = productBackwardData(builder.engine(), m_forward, plainLayouts(shape));
    builder.recordImplementation(m_name + " backward data", dataPass.impl_info_str());
    return reshaped(
        appendProductBackwardData<dnnl::inner_product_backward_data>(builder, dataPass, diffDst, m_parameters),
        m_srcDims);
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
