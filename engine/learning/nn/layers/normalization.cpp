// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layers/normalization.h"

#include "engine/learning/nn/kernels/convolution_sizes.h"
#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"

#include <algorithm>
#include <cmath>

// Group normalization (Wu and He, arXiv 1803.08494) computes γ · (x − μ) / σ + β, with γ and β for each channel, and μ
// and σ for each group of channels of each sample.
namespace gossip::nn {
namespace {

constexpr std::size_t kNormLanes = 8;
using NormVector = Lanes<kNormLanes>::Floats;

/// The numbers that the kernels below read and write for one vector of channels of one image.
struct ChannelTerms {
    NormVector mean, sum, product, scale, shift, diffScale;
};

/// The values of one vector of channels of one image: `pixels` vectors that lie `step` floats apart.
struct ChannelColumn {
    std::size_t pixels, step;
};

/// Computes sum = Σ a and product = Σ a · (x − mean), where a is \p diff if HasDiff, and x − mean otherwise.
template <bool HasDiff>
GOSSIP_KERNEL void sumColumn(ChannelColumn column, const float* x, const float* diff, ChannelTerms* terms)
{
    const NormVector mean = terms->mean;
    NormVector sum{};
    NormVector product{};
    for (std::size_t i = 0; i < column.pixels * column.step; i += column.step) {
        const NormVector centered = *reinterpret_cast<const NormVector*>(x + i) - mean;
        const NormVector a = HasDiff ? *reinterpret_cast<const NormVector*>(diff + i) : centered;
        sum += a;
        product += a * centered;
    }
    terms->sum = sum;
    terms->product = product;
}

/// Computes to = scale · (x − mean) + shift. If HasDiff, it adds diffScale · diff; otherwise it applies \p lowerBound.
template <bool HasDiff>
GOSSIP_KERNEL void scaleColumn(ChannelColumn column, const float* x, const float* diff, const ChannelTerms* terms,
                               float lowerBound, float* to)
{
    const ChannelTerms t = *terms;
    for (std::size_t i = 0; i < column.pixels * column.step; i += column.step) {
        const NormVector value = t.scale * (*reinterpret_cast<const NormVector*>(x + i) - t.mean) + t.shift;
        if constexpr (HasDiff) {
            *reinterpret_cast<NormVector*>(to + i) =
                value + t.diffScale * *reinterpret_cast<const NormVector*>(diff + i);
        } else {
            // The comparison preserves NaN, so that divergence is detected. Subtracting a zero vector broadcasts the
            // scalar to all lanes.
            *reinterpret_cast<NormVector*>(to + i) = value < lowerBound ? lowerBound - NormVector{} : value;
        }
    }
}

struct GroupStatistics {
    float mean, inverseDeviation;
};

/// One pass of a group normalization. It finishes one image after the other, while that is in the cache.
class GroupNormKernel final : public Kernel {
public:
    struct Tensors {
        Tensor src, weight, bias;
        Tensor statistics;  ///< One GroupStatistics for each group of each image, which the forward pass writes.
        Tensor diffDst;     ///< Empty in the forward pass.
        Tensor result;      ///< The output, or the gradient of the input.
    };

    /// Takes its scratch memory from \p builder, so it must be the next step.
    GroupNormKernel(ProgramBuilder& builder, const Tensors& tensors, int groups, bool relu)
        : m_isBackward(!tensors.diffDst.isEmpty()),
          m_lowerBound(relu ? 0.0F : kNoLowerBound),
          m_images(std::size_t(dimsOf(tensors.src.layout)[0])),
          m_channels(std::size_t(dimsOf(tensors.src.layout)[1])),
          m_groupChannels(m_channels / std::size_t(groups)),
          m_column{std::size_t(dimsOf(tensors.src.layout)[2] * dimsOf(tensors.src.layout)[3]),
                   pixelOrder(tensors.src.layout).lanes},
          m_paddedChannels((m_channels + m_column.step - 1) / m_column.step * m_column.step),
          m_src(tensors.src.location),
          m_weight(tensors.weight.location),
          m_bias(tensors.bias.location),
          m_diffWeight(gradientOf(tensors.weight).location),
          m_diffBias(gradientOf(tensors.bias).location),
          m_statistics(tensors.statistics.location),
          m_diffDst(tensors.diffDst.location),
          m_result(tensors.result.location),
          m_terms(allocateScratch<ChannelTerms>(builder, m_paddedChannels / kNormLanes).location)
    {}

    void run(Frame& frame) const override
    {
        if (m_isBackward) {
            std::fill_n(frame.at(m_diffWeight), m_channels, 0.0F);
            std::fill_n(frame.at(m_diffBias), m_channels, 0.0F);
        }
        for (std::size_t image = 0; image < m_images; ++image) {
            // The terms of padding channels stay zero, and so does the padding of the result.
            std::fill_n(frame.at<ChannelTerms>(m_terms), m_paddedChannels / kNormLanes, ChannelTerms{});
            auto* statistics = frame.at<GroupStatistics>(m_statistics) + image * (m_channels / m_groupChannels);
            if (m_isBackward) {
                backward(frame, image, statistics);
            } else {
                forward(frame, image, statistics);
            }
        }
    }

private:
    /// Calls visit(offset of the column in a tensor, its terms) for each vector of channels.
    template <class Visit>
    void forEachColumn(const Frame& frame, std::size_t image, Visit visit) const
    {
        for (std::size_t c = 0; c < m_paddedChannels; c += kNormLanes) {
            // A tensor is stored as [image][block of `step` channels][pixel][channel within the block], and c − lane is
            // the first channel of the block.
            const std::size_t lane = c % m_column.step;
            visit((image * m_paddedChannels + c - lane) * m_column.pixels + lane,
                  frame.at<ChannelTerms>(m_terms) + c / kNormLanes);
        }
    }

    /// Calls visit(channel, its terms, its lane in them) for each channel of \p group.
    template <class Visit>
    void forEachChannel(const Frame& frame, std::size_t group, Visit visit) const
    {
        for (std::size_t c = group * m_groupChannels; c < (group + 1) * m_groupChannels; ++c) {
            visit(c, frame.at<ChannelTerms>(m_terms)[c / kNormLanes], c % kNormLanes);
        }
    }

    void forward(const Frame& frame, std::size_t image, GroupStatistics* statistics) const
    {
        const float* src = frame.at(m_src);
        const auto count = double(m_groupChannels * m_column.pixels);
        // The second round sums the deviations from the first round's mean. One round would lose the variance to
        // rounding where it is small beside the mean.
        for (int round = 0; round < 2; ++round) {
            forEachColumn(frame, image, [&](std::size_t at, ChannelTerms* terms) {
                vectorized<sumColumn<false>>()(m_column, src + at, nullptr, terms);
            });
            for (std::size_t group = 0; group < m_channels / m_groupChannels; ++group) {
                double offset = 0.0;
                double square = 0.0;
                forEachChannel(frame, group, [&](std::size_t, const ChannelTerms& t, std::size_t lane) {
                    offset += double(t.sum[lane]);
                    square += double(t.product[lane]);
                });
                offset /= count;
                const double variance = std::max(square / count - offset * offset, 0.0);
                const auto inverseDeviation = float(1.0 / std::sqrt(variance + double(kGroupNormEpsilon)));
                forEachChannel(frame, group, [&](std::size_t c, ChannelTerms& t, std::size_t lane) {
                    t.mean[lane] += float(offset);
                    t.scale[lane] = frame.at(m_weight)[c] * inverseDeviation;
                    t.shift[lane] = frame.at(m_bias)[c];
                    statistics[group] = {t.mean[lane], inverseDeviation};
                });
            }
        }
        forEachColumn(frame, image, [&](std::size_t at, const ChannelTerms* terms) {
            vectorized<scaleColumn<false>>()(m_column, src + at, nullptr, terms, m_lowerBound, frame.at(m_result) + at);
        });
    }

    /// With x̂ = (x − μ) / σ, the gradient of x is (γ · diff − mean(γ · diff) − x̂ · mean(γ · diff · x̂)) / σ, where the
    /// means are taken over the group.
    void backward(const Frame& frame, std::size_t image, const GroupStatistics* statistics) const
    {
        const float* src = frame.at(m_src);
        const float* diff = frame.at(m_diffDst);
        const float* weight = frame.at(m_weight);
        const auto count = double(m_groupChannels * m_column.pixels);
        for (std::size_t group = 0; group < m_channels / m_groupChannels; ++group) {
            forEachChannel(frame, group, [&](std::size_t, ChannelTerms& t, std::size_t lane) {
                t.mean[lane] = statistics[group].mean;
            });
        }
        forEachColumn(frame, image, [&](std::size_t at, ChannelTerms* terms) {
            vectorized<sumColumn<true>>()(m_column, src + at, diff + at, terms);
        });
        for (std::size_t group = 0; group < m_channels / m_groupChannels; ++group) {
            const float inverse = statistics[group].inverseDeviation;
            double sum = 0.0;
            double product = 0.0;
            forEachChannel(frame, group, [&](std::size_t c, const ChannelTerms& t, std::size_t lane) {
                frame.at(m_diffBias)[c] += t.sum[lane];
                frame.at(m_diffWeight)[c] += t.product[lane] * inverse;
                sum += double(weight[c] * t.sum[lane]);
                product += double(weight[c] * t.product[lane] * inverse);
            });
            const float shift = -float(sum / count) * inverse;
            const float scale = -float(product / count) * inverse * inverse;
            forEachChannel(frame, group, [&](std::size_t c, ChannelTerms& t, std::size_t lane) {
                t.diffScale[lane] = weight[c] * inverse;
                t.shift[lane] = shift;
                t.scale[lane] = scale;
            });
        }
        forEachColumn(frame, image, [&](std::size_t at, const ChannelTerms* terms) {
            vectorized<scaleColumn<true>>()(m_column, src + at, diff + at, terms, kNoLowerBound,
                                            frame.at(m_result) + at);
        });
    }

    bool m_isBackward;
    float m_lowerBound;
    std::size_t m_images, m_channels, m_groupChannels;
    ChannelColumn m_column;
    std::size_t m_paddedChannels;
    MemoryLocation m_src, m_weight, m_bias, m_diffWeight, m_diffBias, m_statistics, m_diffDst, m_result, m_terms;
};

/// Keeps the layout of its input if the channels of a pixel fill whole vectors, as they do after a convolution.
class GroupNorm final : public Layer {
public:
    explicit GroupNorm(const LayerArguments& arguments)
        : m_groups(arguments.spec.groups),
          m_relu(arguments.isReluFused),
          m_shape(arguments.shape),
          m_table(arguments.table)
    {}

    Tensor forward(ProgramBuilder& builder, const Tensor& given) override
    {
        const Dims dims = dimsOf(given.layout);
        const bool fillsVectors = pixelOrder(given.layout).lanes % kNormLanes == 0;
        const Tensor src =
            fillsVectors ? given : builder.reordered(given, {dims, Type::f32, dnnl::memory::format_tag::nChw8c});
        const Tensor statistics = allocateScratch<GroupStatistics>(builder, std::size_t(dims[0] * m_groups));
        if (builder.isTraining()) {
            m_weight = m_table.add(m_shape.parameters[0]);
            m_bias = m_table.add(m_shape.parameters[1]);
            m_src = src;
            m_statistics = statistics;
        }
        return append(builder, src, statistics, {});
    }

    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override
    {
        const Tensor diffSrc = append(builder, m_src, m_statistics, builder.reordered(diffDst, m_src.layout));
        m_src = {};
        m_statistics = {};
        return wantsDiffSrc ? diffSrc : Tensor();
    }

    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    Tensor append(ProgramBuilder& builder, const Tensor& src, const Tensor& statistics, const Tensor& diffDst) const
    {
        Tensor result = builder.allocate(src.layout);
        builder.addStep(std::make_shared<GroupNormKernel>(
            builder, GroupNormKernel::Tensors{src, m_weight, m_bias, statistics, diffDst, result}, m_groups, m_relu));
        return result;
    }

    int m_groups;
    bool m_relu;
    LayerShape m_shape;
    ParameterTable& m_table;
    Tensor m_weight, m_bias;
    Tensor m_src, m_statistics;  ///< Of the training pass.
};

Result<LayerShape> checkedGroupNormShape(const LayerContext& context)
{
    GOSSIP_TRY(checkGroups(context, context.in.channels));
    return groupNormShape(context.name(), context.in);
}

}  // namespace

Result<void> checkGroups(const LayerContext& context, int channels)
{
    if (context.spec.groups < 1 || channels % context.spec.groups != 0) {
        return error(GOSSIP_TEXT("%1 is %2; it must be a divisor of the number of channels, which is %3."),
                     {context.path("groups"), std::to_string(context.spec.groups), std::to_string(channels)});
    }
    return {};
}

LayerShape groupNormShape(const std::string& name, const ImageShape& in)
{
    return {in,
            in,
            {{name + ".weight", {in.channels}, 1, Initialization::ones},
             {name + ".bias", {in.channels}, 1, Initialization::zeros}}};
}

LayerDescriptor groupNormDescriptor()
{
    return {.kind = LayerKind::groupNorm,
            .name = "group-norm",
            .fields = {{"groups", &LayerSpec::groups, 1, 4096}},
            .input = LayerInput::image,
            .shape = checkedGroupNormShape,
            .make = makeLayer<GroupNorm>,
            .canFuseRelu = true};
}

LayerDescriptor frozenBatchNormDescriptor()
{
    // The layer computes nothing, because importWeights() folds it into the convolution before it.
    return {.kind = LayerKind::frozenBatchNorm, .name = "frozen-batch-norm"};
}

}  // namespace gossip::nn
