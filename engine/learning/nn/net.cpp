// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/net.h"

#include "engine/core/philox.h"
#include "engine/learning/nn/layers/cross_entropy.h"
#include "engine/learning/nn/layers/fused_convolution.h"
#include "engine/learning/nn/layers/patch_head.h"
#include "engine/learning/nn/layers/residual.h"
#include "engine/learning/nn/net_impl.h"
#include "engine/learning/nn/shapes.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>

// Provided by libgomp, which oneDNN uses. omp.h is avoided because with clang it belongs to another runtime and may not
// be installed.
extern "C" void omp_set_num_threads(int);

namespace gossip::nn {
namespace {

constexpr std::size_t kMaxBatchActivations = 500'000'000;  // Floats per pass (2 GB).

using Layers = std::vector<std::unique_ptr<Layer>>;

/// What all layers of a network share.
struct SharedLayerState {
    bool usesFusedConvolutions;
    ParameterTable& table;
    std::shared_ptr<DropoutCounter> dropoutCounter = std::make_shared<DropoutCounter>();
};

/// Creates the Layer objects of a network, or of one branch of a residual block. A ReLU is fused into the layer before
/// it if that can fuse it. If max pooling follows, the backward ReLU moves after the pooling, where the tensors are
/// smaller. This is valid because a maximum is positive exactly when the value it came from is.
class LayerFactory {
public:
    /// \param branch  names the branch; empty for a whole network
    LayerFactory(const std::vector<LayerSpec>& specs, const std::vector<LayerShape>& shapes,
                 const SharedLayerState& shared, std::string branch = {})
        : m_specs(specs),
          m_shapes(shapes),
          m_shared(shared),
          m_branch(std::move(branch))
    {}

    Layers make()
    {
        for (std::size_t i = 0; i < m_specs.size(); ++i) {
            append(i);
        }
        return std::move(m_layers);
    }

private:
    [[nodiscard]] std::string nameAt(std::size_t i) const
    {
        return (m_branch.empty() ? "layer" : m_branch) + std::to_string(i);
    }

    /// If the next layer is of this kind, advances \p i to it and returns true.
    bool takeNext(std::size_t& i, LayerKind kind) const
    {
        const bool isNext = i + 1 < m_specs.size() && m_specs[i + 1].kind == kind;
        if (isNext) {
            ++i;
        }
        return isNext;
    }

    void add(std::size_t i, bool isReluFused)
    {
        if (const auto create = descriptorOf(m_specs[i].kind).make) {
            m_layers.push_back(create({.name = nameAt(i),
                                       .spec = m_specs[i],
                                       .shape = m_shapes[i],
                                       .isReluFused = isReluFused,
                                       .table = m_shared.table,
                                       .dropoutCounter = m_shared.dropoutCounter}));
        }
    }

    /// Adds layer \p i and the layers that are fused with it, and advances \p i to the last of them.
    void append(std::size_t& i)
    {
        const std::size_t first = i;
        const LayerKind kind = m_specs[first].kind;
        takeNext(i, LayerKind::frozenBatchNorm);  // It is already part of the convolution's parameters.
        if (kind == LayerKind::residual) {
            appendResidualBlock(first);
        } else if (kind == LayerKind::convolution && m_shared.usesFusedConvolutions) {
            appendFusedConvolution(first, i);
        } else if (descriptorOf(kind).canFuseRelu && takeNext(i, LayerKind::relu)) {
            const std::size_t relu = i;
            add(first, true);
            if (takeNext(i, LayerKind::maxPool)) {
                add(i, false);
            }
            add(relu, true);
        } else {
            add(first, false);
        }
    }

    void appendFusedConvolution(std::size_t first, std::size_t& i)
    {
        FusedConvolution::FusedLayers parts;
        parts.convolution = m_specs[first];
        parts.shape = m_shapes[first];
        parts.isFirst = m_branch.empty() &&
                        std::ranges::none_of(m_layers, [](const auto& layer) { return layer->hasParameters(); });
        parts.relu = takeNext(i, LayerKind::relu);
        if (takeNext(i, LayerKind::maxPool)) {
            parts.pooling = m_specs[i];
        }
        parts.out = m_shapes[i].out;
        m_layers.push_back(std::make_unique<FusedConvolution>(nameAt(first), parts, m_shared.table));
    }

    void appendResidualBlock(std::size_t i)
    {
        const auto layersOf = [&](const ResidualBranch& branch, const char* name) {
            return LayerFactory(branch.layers, branch.shapes, m_shared, nameAt(i) + name).make();
        };
        const ResidualBranches branches = residualBranches(m_specs[i], m_shapes[i].in, nameAt(i));
        m_layers.push_back(
            makeResidualBlock(layersOf(branches.main, ".main"), layersOf(branches.shortcut, ".shortcut")));
    }

    const std::vector<LayerSpec>& m_specs;
    const std::vector<LayerShape>& m_shapes;
    const SharedLayerState& m_shared;
    std::string m_branch;
    Layers m_layers;
};

Tensor inputTensor(int batch, const ImageShape& shape)
{
    return {plainLayout({batch, shape.channels, shape.height, shape.width}), {MemoryRegion::input, 0}, nullptr};
}

Tensor forwardThrough(ProgramBuilder& builder, const Layers& layers, Tensor tensor)
{
    for (const auto& layer : layers) {
        tensor = layer->forward(builder, tensor);
    }
    return builder.reordered(tensor, plainLayout(dimsOf(tensor.layout)));
}

Program trainingProgram(CompiledNet& impl, const Layers& layers)
{
    ProgramBuilder builder(impl.engine, Pass::training, impl.implementations);
    const Tensor logits = forwardThrough(builder, layers, inputTensor(impl.options.batch, impl.options.input));
    Tensor gradient = appendCrossEntropy(builder, logits, impl.options.classWeights, impl.options.labelSmoothing);
    // The backward pass ends at the first layer with parameters, because nothing before it learns.
    const auto first =
        std::find_if(layers.begin(), layers.end(), [](const auto& layer) { return layer->hasParameters(); });
    for (auto it = layers.end(); it != first;) {
        --it;
        gradient = (*it)->backward(builder, gradient, it != first);
    }
    return builder.finish(logits.location);
}

Program inferenceProgram(CompiledNet& impl, const Layers& layers)
{
    ProgramBuilder builder(impl.engine, Pass::inference, impl.implementations);
    const Tensor logits = forwardThrough(builder, layers, inputTensor(impl.options.inferenceBatch, impl.options.input));
    return builder.finish(logits.location);
}

Result<void> checkBatches(const NetOptions& options, const std::vector<LayerShape>& shapes)
{
    std::size_t activations = options.inputFloats();
    for (const LayerShape& shape : shapes) {
        activations += shape.activations();
    }
    const int largest = std::max(options.batch, options.inferenceBatch);
    if (options.batch < 1 || options.inferenceBatch < 1 || activations > kMaxBatchActivations / std::size_t(largest)) {
        return error(GOSSIP_TEXT("A batch size of %1 is not possible with this model; it must be between 1 and %2 to "
                                 "fit in memory. Choose a smaller batch size or a smaller model."),
                     {std::to_string(largest), std::to_string(kMaxBatchActivations / activations)});
    }
    return {};
}

double drawInitialValue(const ParameterView& view, RandomStream& random)
{
    switch (view.init) {
    case Initialization::uniform:
        return 1.0 / std::sqrt(double(view.fanIn)) * (2.0 * random.uniform() - 1.0);
    case Initialization::he:
        return std::sqrt(2.0 / double(view.fanIn)) * random.normal();
    case Initialization::ones:
        return 1.0;
    case Initialization::zeros:
        break;
    }
    return 0.0;
}

}  // namespace

std::size_t ParameterView::count() const
{
    return std::accumulate(dims.begin(), dims.end(), std::size_t{1},
                           [](std::size_t product, int dim) { return product * std::size_t(dim); });
}

Net::Net(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Net::~Net() = default;

Result<std::shared_ptr<const Net>> Net::compile(const NetOptions& options)
{
    GOSSIP_TRY_ASSIGN(const std::vector<LayerShape> shapes, layerShapes(options.layers, options.input));
    GOSSIP_TRY(checkBatches(options, shapes));
    try {
        auto impl = std::make_unique<Impl>();
        impl->options = options;
        impl->classes = int(shapes.back().out.size());
        ParameterTable table;
        if (options.isPatchHead()) {
            const std::vector<ParameterShape>& tensors = shapes.front().parameters;
            const Tensor weights = table.add(tensors[0]);
            const Tensor biases = table.add(tensors[1]);
            impl->training =
                patchHeadProgram({impl->engine, Pass::training, impl->implementations}, options, weights, biases);
            impl->inference =
                patchHeadProgram({impl->engine, Pass::inference, impl->implementations}, options, weights, biases);
        } else {
            const SharedLayerState shared{FusedConvolution::isSupported(), table};
            const Layers layers = LayerFactory(options.layers, shapes, shared).make();
            impl->training = trainingProgram(*impl, layers);
            impl->inference = inferenceProgram(*impl, layers);
        }
        impl->views = table.all();
        impl->parameterCount = table.floats();
        return std::shared_ptr<const Net>(new Net(std::move(impl)));
    } catch (const std::exception& exception) {
        return error(GOSSIP_TEXT("The model could not be initialized on this PC. oneDNN reported \"%1\"."),
                     {exception.what()});
    }
}

const NetOptions& Net::options() const
{
    return m_impl->options;
}
int Net::classes() const
{
    return m_impl->classes;
}
const std::vector<ParameterView>& Net::parameters() const
{
    return m_impl->views;
}
std::size_t Net::parameterCount() const
{
    return m_impl->parameterCount;
}
std::size_t Net::slotBytes() const
{
    const CompiledNet& data = *m_impl;
    const std::size_t inputs =
        data.options.inputFloats() * std::size_t(data.options.batch + data.options.inferenceBatch) * sizeof(float);
    return inputs + std::max(data.training.arenaBytes, data.inference.arenaBytes) +
           std::max(data.training.scratchpadBytes, data.inference.scratchpadBytes);
}
std::vector<std::string> Net::implementations() const
{
    return m_impl->implementations;
}

void Net::initialize(std::uint64_t seed, std::span<float> x) const
{
    RandomStream random(seed, RandomPurpose::init, 0);
    for (const ParameterView& view : parameters()) {
        std::ranges::generate(x.subspan(view.offset, view.count()),
                              [&] { return float(drawInitialValue(view, random)); });
    }
}

void useOneThread()
{
    omp_set_num_threads(1);
}

}  // namespace gossip::nn
