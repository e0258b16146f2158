// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/baseline_primitives.h"

#include "nn/layers/pooling.h"
#include "nn/layers/residual.h"
#include "nn/shapes.h"

namespace gossip::nn {
namespace {

/// Layouts for the three passes of a convolution or inner product that leave the choice to oneDNN.
struct UnconstrainedLayouts {
    explicit UnconstrainedLayouts(const ProductShape& s)
        : forward{anyLayout(s.src), anyLayout(s.weights), anyLayout(s.dst)},
          weights{anyLayout(s.src), anyLayout(s.weights), anyLayout(s.dst)},
          data{anyLayout(s.src), anyLayout(s.weights), anyLayout(s.dst)}
    {}
    Layouts forward, weights, data;
};

using PrimitiveArguments = std::vector<std::pair<int, Tensor>>;

/// Builds the baseline programs layer by layer, tracking the output layout of the most recent layer.
class BaselineBuilder {
public:
    BaselineBuilder(const CompiledNet& net, Pass pass)
        : m_net(net),
          m_pass(pass),
          m_specs(net.options.layers),
          m_shapes(*extractorShapes(m_specs, net.options.input)),
          m_batch(pass == Pass::training ? net.options.batch : net.options.inferenceBatch)
    {}

    std::vector<Program> make()
    {
        for (std::size_t i = 0; i < m_specs.size(); ++i) {
            ProgramBuilder builder(m_net.engine, m_pass, m_implementations);
            builder.setLayerPass({int(i), false});
            append(builder, i);
            m_programs.push_back(builder.finish({}));
            m_retained.clear();
        }
        return std::move(m_programs);
    }

private:
    [[nodiscard]] bool isTraining() const { return m_pass == Pass::training; }
    [[nodiscard]] BaselinePrimitive primitiveAt(std::size_t i) const
    {
        return i < m_specs.size() ? descriptorOf(m_specs[i].kind).baseline : BaselinePrimitive::none;
    }
    [[nodiscard]] bool isRelu(std::size_t i) const { return primitiveAt(i) == BaselinePrimitive::relu; }
    [[nodiscard]] bool isMaxPooling(std::size_t i) const { return primitiveAt(i) == BaselinePrimitive::maxPooling; }
    [[nodiscard]] bool isPooling(std::size_t i) const
    {
        return isMaxPooling(i) || primitiveAt(i) == BaselinePrimitive::averagePooling;
    }

    void append(ProgramBuilder& builder, std::size_t i)
    {
        switch (primitiveAt(i)) {
        case BaselinePrimitive::convolution:
            convolution(builder, i, m_specs[i], m_shapes[i], isRelu(i + 1));
            break;
        case BaselinePrimitive::residualBlock:
            residualBlock(builder, i);
            break;
        case BaselinePrimitive::innerProduct:
            product(builder, i);
            break;
        case BaselinePrimitive::relu:
            relu(builder, i);
            break;
        case BaselinePrimitive::maxPooling:
        case BaselinePrimitive::averagePooling:
            pooling(builder, i);
            break;
        case BaselinePrimitive::none:
            if (descriptorOf(m_specs[i].kind).input == LayerInput::image) {
                // Mean subtraction and global pooling write the plain layout.
                const ImageShape& out = m_shapes[i].out;
                m_layout = plainLayout({m_batch, out.channels, out.height, out.width});
            }
            break;
        }
    }

    /// Allocates a tensor that keeps its memory until the program is finished, so that no later step overwrites it.
    Tensor allocateRetained(ProgramBuilder& builder, const Layout& layout)
    {
        m_retained.push_back(builder.allocate(layout));
        return m_retained.back();
    }

    template <class Primitive>
    void run(ProgramBuilder& builder, const typename Primitive::primitive_desc& descriptor,
             const std::vector<std::pair<int, Layout>>& layouts)
    {
        PrimitiveArguments arguments;
        for (const auto& [role, layout] : layouts) {
            arguments.emplace_back(role, allocateRetained(builder, layout));
        }
        builder.addStep(Primitive(descriptor), descriptor.scratchpad_desc(), arguments);
    }

    /// The limit of a block is the time of its convolutions.
    void residualBlock(ProgramBuilder& builder, std::size_t i)
    {
        const ResidualBranches branches = residualBranches(m_specs[i], m_shapes[i].in);
        for (const ResidualBranch* branch : {&branches.main, &branches.shortcut}) {
            for (std::size_t part = 0; part < branch->layers.size(); ++part) {
                if (branch->layers[part].kind == LayerKind::convolution) {
                    builder.setLayerPass({int(i), false});
                    convolution(builder, i, branch->layers[part], branch->shapes[part], false);
                }
            }
        }
    }

    void convolution(ProgramBuilder& builder, std::size_t i, const LayerSpec& spec, const LayerShape& shape, bool relu)
    {
        const ProductShape sizes{{m_batch, shape.in.channels, shape.in.height, shape.in.width},
                                 {spec.filters, shape.in.channels, spec.kernel, spec.kernel},
                                 {spec.filters},
                                 {m_batch, shape.out.channels, shape.out.height, shape.out.width},
                                 {spec.stride, spec.stride},
                                 {spec.padding, spec.padding}};
        const UnconstrainedLayouts free(sizes);
        const auto forward = convolutionForward(builder.engine(), sizes, m_pass, relu, {free.forward});
        forwardStep<dnnl::convolution_forward>(builder, forward, sizes);
        if (isTraining()) {
            builder.setLayerPass({int(i), true});
            weightsStep<dnnl::convolution_backward_weights>(
                builder, convolutionBackwardWeights(builder.engine(), sizes, forward, {free.weights}), sizes);
            if (std::exchange(m_hasParameters, true)) {
                dataStep<dnnl::convolution_backward_data>(
                    builder, convolutionBackwardData(builder.engine(), sizes, forward, {free.data}));
            }
        }
    }

    void product(ProgramBuilder& builder, std::size_t i)
    {
        const LayerShape& shape = m_shapes[i];
        const Dims::value_type inputs = Dims::value_type(shape.in.size());
        const ProductShape sizes{
            {m_batch, inputs}, {m_specs[i].units, inputs}, {m_specs[i].units}, {m_batch, m_specs[i].units}, {}, {}};
        const UnconstrainedLayouts free(sizes);
        const auto forward = productForward(builder.engine(), sizes, m_pass, isRelu(i + 1), {free.forward});
        forwardStep<dnnl::inner_product_forward>(builder, forward, sizes);
        if (isTraining()) {
            builder.setLayerPass({int(i), true});
            weightsStep<dnnl::inner_product_backward_weights>(
                builder, productBackwardWeights(builder.engine(), sizes, forward, {free.weights}), sizes);
            if (std::exchange(m_hasParameters, true)) {
                dataStep<dnnl::inner_product_backward_data>(
                    builder, productBackwardData(builder.engine(), forward, {free.data}));
            }
        }
    }

    template <class Primitive>
    void forwardStep(ProgramBuilder& builder, const typename Primitive::primitive_desc& forward,
                     const ProductShape& sizes)
    {
        run<Primitive>(builder, forward,
                       {{DNNL_ARG_SRC, forward.src_desc()},
                        {DNNL_ARG_WEIGHTS, forward.weights_desc()},
                        {DNNL_ARG_BIAS, plainLayout(sizes.bias)},
                        {DNNL_ARG_DST, forward.dst_desc()}});
        m_layout = forward.dst_desc();
    }

    template <class Primitive>
    void weightsStep(ProgramBuilder& builder, const typename Primitive::primitive_desc& weights,
                     const ProductShape& sizes)
    {
        run<Primitive>(builder, weights,
                       {{DNNL_ARG_SRC, weights.src_desc()},
                        {DNNL_ARG_DIFF_DST, weights.diff_dst_desc()},
                        {DNNL_ARG_DIFF_WEIGHTS, weights.diff_weights_desc()},
                        {DNNL_ARG_DIFF_BIAS, plainLayout(sizes.bias)}});
    }

    template <class Primitive>
    void dataStep(ProgramBuilder& builder, const typename Primitive::primitive_desc& data)
    {
        run<Primitive>(builder, data,
                       {{DNNL_ARG_DIFF_DST, data.diff_dst_desc()},
                        {DNNL_ARG_WEIGHTS, data.weights_desc()},
                        {DNNL_ARG_DIFF_SRC, data.diff_src_desc()}});
    }

    /// The forward ReLU is fused into a preceding convolution or linear layer. The backward ReLU runs where it is
    /// cheapest, which is after the pooling if one follows.
    void relu(ProgramBuilder& builder, std::size_t i)
    {
        if (i == 0 || !descriptorOf(m_specs[i - 1].kind).canFuseRelu) {
            const auto forward = reluForward(builder.engine(), m_pass, m_layout);
            run<dnnl::eltwise_forward>(builder, forward, {{DNNL_ARG_SRC, m_layout}, {DNNL_ARG_DST, m_layout}});
        }
        if (isTraining()) {
            const Layout layout = isPooling(i + 1) ? poolingOf(builder, i + 1).dst_desc() : m_layout;
            builder.setLayerPass({int(i), true});
            run<dnnl::eltwise_backward>(
                builder, reluBackward(builder.engine(), layout),
                {{DNNL_ARG_DST, layout}, {DNNL_ARG_DIFF_DST, layout}, {DNNL_ARG_DIFF_SRC, layout}});
        }
    }

    [[nodiscard]] PoolingShape poolingSizes(std::size_t i) const
    {
        const LayerSpec& spec = m_specs[i];
        const ImageShape& out = m_shapes[i].out;
        const int stride = poolingStride(spec);
        return {{m_batch, out.channels, out.height, out.width},
                {spec.kernel, spec.kernel},
                {stride, stride},
                {spec.padding, spec.padding}};
    }

    [[nodiscard]] dnnl::pooling_forward::primitive_desc poolingOf(ProgramBuilder& builder, std::size_t i) const
    {
        const auto describe = isMaxPooling(i) ? maxPoolingForward : averagePoolingForward;
        return describe(builder.engine(), poolingSizes(i), m_pass, m_layout);
    }

    void pooling(ProgramBuilder& builder, std::size_t i)
    {
        const bool isMax = isMaxPooling(i);
        const auto forward = poolingOf(builder, i);
        const bool hasOrigins = isMax && isTraining();
        PrimitiveArguments arguments;
        arguments.emplace_back(DNNL_ARG_SRC, allocateRetained(builder, m_layout));
        arguments.emplace_back(DNNL_ARG_DST, allocateRetained(builder, forward.dst_desc()));
        Tensor origins;
        if (hasOrigins) {
            origins = allocateRetained(builder, forward.workspace_desc());
            arguments.emplace_back(DNNL_ARG_WORKSPACE, origins);
        }
        builder.addStep(dnnl::pooling_forward(forward), forward.scratchpad_desc(), arguments);
        if (isTraining()) {
            builder.setLayerPass({int(i), true});
            const auto describe = isMax ? maxPoolingBackward : averagePoolingBackward;
            const auto backward = describe(builder.engine(), poolingSizes(i), forward);
            PrimitiveArguments back;
            back.emplace_back(DNNL_ARG_DIFF_DST, allocateRetained(builder, backward.diff_dst_desc()));
            back.emplace_back(DNNL_ARG_DIFF_SRC, allocateRetained(builder, backward.diff_src_desc()));
            if (hasOrigins) {
                back.emplace_back(DNNL_ARG_WORKSPACE, origins);
            }
            builder.addStep(dnnl::pooling_backward(backward), backward.scratchpad_desc(), back);
        }
        m_layout = forward.dst_desc();
    }

    const CompiledNet& m_net;
    Pass m_pass;
    const std::vector<LayerSpec>& m_specs;
    std::vector<LayerShape> m_shapes;
    Dims::value_type m_batch;
    std::vector<std::string> m_implementations;
    std::vector<Tensor> m_retained;  ///< Tensors of the program being built.
    std::vector<Program> m_programs;
    Layout m_layout;
    /// True if an earlier layer has parameters, so the next layer needs an input gradient.
    bool m_hasParameters = false;
};

}  // namespace

std::vector<Program> buildBaselinePrograms(const CompiledNet& net, Pass pass)
{
    return BaselineBuilder(net, pass).make();
}

}  // namespace gossip::nn
