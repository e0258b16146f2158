// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layers/residual.h"

#include "engine/learning/nn/kernels/convolution_kernels.h"
#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"
#include "engine/learning/nn/layers/normalization.h"

#include <algorithm>

namespace gossip::nn {
namespace {

/// The comparison preserves NaN, so that divergence is detected.
GOSSIP_KERNEL void addBranches(std::size_t floats, const float* a, const float* b, float lowerBound,
                               float* __restrict sum)
{
    for (std::size_t i = 0; i < floats; ++i) {
        const float value = a[i] + b[i];
        sum[i] = value < lowerBound ? lowerBound : value;
    }
}

GOSSIP_KERNEL void splitGradient(std::size_t floats, const float* dst, const float* diff, float* __restrict first,
                                 float* __restrict second)
{
    for (std::size_t i = 0; i < floats; ++i) {
        const float value = diff[i];
        first[i] = second[i] = dst[i] > 0.0F ? value : 0.0F;
    }
}

/// Computes sum = max(lowerBound, a + b) for tensors of the same layout.
struct BranchSum final : Kernel {
    std::size_t floats = 0;
    float lowerBound = 0.0F;
    MemoryLocation a, b, sum;

    void run(Frame& frame) const override
    {
        vectorized<addBranches>()(floats, frame.at(a), frame.at(b), lowerBound, frame.at(sum));
    }
};

/// The backward pass of the block's ReLU. Each branch gets its own copy, because a layer may overwrite its gradient.
struct BranchGradients final : Kernel {
    std::size_t floats = 0;
    MemoryLocation dst, diff, first, second;

    void run(Frame& frame) const override
    {
        vectorized<splitGradient>()(floats, frame.at(dst), frame.at(diff), frame.at(first), frame.at(second));
    }
};

class ResidualBlock final : public Layer {
public:
    using Branch = std::vector<std::unique_ptr<Layer>>;

    ResidualBlock(Branch main, Branch shortcut) : m_main(std::move(main)), m_shortcut(std::move(shortcut)) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override
    {
        const Tensor main = forwardBranch(builder, m_main, src);
        Tensor dst = appendSum(builder, main, forwardBranch(builder, m_shortcut, src), 0.0F);
        if (builder.isTraining()) {
            m_dst = dst;
        }
        return dst;
    }

    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override
    {
        const Tensor diff = builder.reordered(diffDst, m_dst.layout);
        Tensor main = builder.allocate(diff.layout);
        Tensor shortcut = builder.allocate(diff.layout);
        const auto kernel = std::make_shared<BranchGradients>();
        kernel->floats = diff.layout.get_size() / sizeof(float);
        kernel->dst = m_dst.location;
        kernel->diff = diff.location;
        kernel->first = main.location;
        kernel->second = shortcut.location;
        builder.addStep(kernel);
        m_dst = {};
        main = backwardBranch(builder, m_main, std::move(main), wantsDiffSrc);
        shortcut = backwardBranch(builder, m_shortcut, std::move(shortcut), wantsDiffSrc);
        return wantsDiffSrc ? appendSum(builder, main, shortcut, kNoLowerBound) : Tensor();
    }

    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    static Tensor forwardBranch(ProgramBuilder& builder, const Branch& branch, Tensor tensor)
    {
        for (const std::unique_ptr<Layer>& layer : branch) {
            tensor = layer->forward(builder, tensor);
        }
        return tensor;
    }

    static Tensor backwardBranch(ProgramBuilder& builder, const Branch& branch, Tensor gradient, bool wantsDiffSrc)
    {
        for (std::size_t i = branch.size(); i-- > 0;) {
            gradient = branch[i]->backward(builder, gradient, wantsDiffSrc || i > 0);
        }
        return gradient;
    }

    static Tensor appendSum(ProgramBuilder& builder, const Tensor& main, const Tensor& shortcut, float lowerBound)
    {
        const Tensor other = builder.reordered(shortcut, main.layout);
        Tensor sum = builder.allocate(main.layout);
        const auto kernel = std::make_shared<BranchSum>();
        kernel->floats = sum.layout.get_size() / sizeof(float);
        kernel->lowerBound = lowerBound;
        kernel->a = main.location;
        kernel->b = other.location;
        kernel->sum = sum.location;
        builder.addStep(kernel);
        return sum;
    }

    Branch m_main;
    Branch m_shortcut;
    Tensor m_dst;  ///< Of the training pass.
};

Result<LayerShape> residualShape(const LayerContext& context)
{
    const LayerSpec& spec = context.spec;
    GOSSIP_TRY(context.checkRange("filters", spec.filters, 1, kMaxChannels));
    GOSSIP_TRY(context.checkRange("stride", spec.stride, 1, kMaxKernel));
    if (spec.groups != 0) {
        GOSSIP_TRY(checkGroups(context, spec.filters));
    }
    const ResidualBranches branches = residualBranches(spec, context.in, context.name());
    LayerShape shape{context.in, branches.main.shapes.back().out};
    for (const ResidualBranch* branch : {&branches.main, &branches.shortcut}) {
        for (const LayerShape& part : branch->shapes) {
            shape.parameters.insert(shape.parameters.end(), part.parameters.begin(), part.parameters.end());
            shape.innerActivations += part.out.size();
        }
    }
    return shape;
}

}  // namespace

ResidualBranches residualBranches(const LayerSpec& block, const ImageShape& in, const std::string& name)
{
    const ImageShape out{block.filters, (in.height - 1) / block.stride + 1, (in.width - 1) / block.stride + 1};
    const auto append = [&](ResidualBranch& branch, int kernel, const char* convolution, const char* normalization) {
        const bool isFirst = branch.layers.empty();
        const ImageShape& from = isFirst ? in : out;
        branch.layers.push_back({.kind = LayerKind::convolution,
                                 .filters = block.filters,
                                 .kernel = kernel,
                                 .stride = isFirst ? block.stride : 1,
                                 .padding = kernel / 2});
        branch.shapes.push_back(
            {from, out, weightAndBias(name + convolution, {block.filters, from.channels, kernel, kernel}, block.init)});
        if (block.groups > 0) {
            branch.shapes.back().parameters.pop_back();  // The normalization has the bias.
            branch.layers.push_back({.kind = LayerKind::groupNorm, .groups = block.groups});
            branch.shapes.push_back(groupNormShape(name + normalization, out));
        }
    };
    ResidualBranches branches;
    // The names are those of torchvision, so that its weights can be imported. Hence "bn" for a group normalization.
    append(branches.main, 3, ".conv1", ".bn1");
    branches.main.layers.push_back({.kind = LayerKind::relu});
    branches.main.shapes.push_back({out, out});
    append(branches.main, 3, ".conv2", ".bn2");
    if (block.stride != 1 || in.channels != block.filters) {
        append(branches.shortcut, 1, ".downsample.0", ".downsample.1");
    }
    return branches;
}

std::unique_ptr<Layer> makeResidualBlock(ResidualBlock::Branch main, ResidualBlock::Branch shortcut)
{
    return std::make_unique<ResidualBlock>(std::move(main), std::move(shortcut));
}

LayerDescriptor residualDescriptor()
{
    // Networks and ONNX graphs build the block from residualBranches().
    return {.kind = LayerKind::residual,
            .name = "residual",
            .fields = {{"filters", &LayerSpec::filters, 1, 4096},
                       {"stride", &LayerSpec::stride, 1, 64},
                       {"groups", &LayerSpec::groups, 0, 4096}},
            .hasParameters = true,
            .input = LayerInput::image,
            .shape = residualShape};
}

}  // namespace gossip::nn
