// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layers/fused_convolution.h"

#include "engine/learning/nn/kernels/convolution_backward.h"
#include "engine/learning/nn/kernels/convolution_forward.h"
#include "engine/learning/nn/kernels/interleaving.h"

#include <algorithm>

namespace gossip::nn {
namespace {

std::optional<MemoryLocation> locationIfAny(const Tensor& tensor)
{
    return tensor.isEmpty() ? std::nullopt : std::optional(tensor.location);
}

/// Copies the plain weights into the blocks of filters that the kernels read, or their gradient back out of such
/// blocks.
class WeightBlocking final : public Kernel {
public:
    WeightBlocking(const ConvolutionSizes& sizes, const MemoryLocation& plain, const MemoryLocation& blocked)
        : m_interleaving{sizes.convOut.kernels.lanes, {}},
          m_filters(std::size_t(sizes.convOut.channels)),
          m_plain(plain),
          m_blocked(blocked)
    {
        const auto channels = std::size_t(sizes.in.channels);
        for (std::size_t channel = 0; channel < channels; ++channel) {
            for (std::size_t tap = 0; tap < sizes.taps(); ++tap) {
                m_interleaving.places.push_back(std::uint32_t((tap * channels + channel) * m_interleaving.lanes));
            }
        }
    }

    void run(Frame& frame) const override
    {
        for (std::size_t filter = 0; filter < m_filters; filter += m_interleaving.lanes) {
            const std::size_t offset = filter * m_interleaving.places.size();
            if (m_plain.region == MemoryRegion::gradient) {
                m_interleaving.toRows(frame.at(m_blocked) + offset, frame.at(m_plain) + offset, m_filters - filter);
            } else {
                m_interleaving.toVectors(frame.at(m_plain) + offset, m_filters - filter, frame.at(m_blocked) + offset);
            }
        }
    }

private:
    Interleaving m_interleaving;
    std::size_t m_filters;
    MemoryLocation m_plain;
    MemoryLocation m_blocked;
};

struct ForwardLocations {
    MemoryLocation src, weights;
    std::optional<MemoryLocation> bias;
    MemoryLocation dst, argmax;
    MemoryLocation padded, sums, paddedBias, convOut;  ///< Scratch buffers.
};

/// Runs the convolution, the ReLU and the pooling on one group of images after the other.
class FusedConvolutionForward final : public Kernel {
public:
    FusedConvolutionForward(const ConvolutionSizes& sizes, std::unique_ptr<ForwardAlgorithm> forwardAlgorithm,
                            const ForwardLocations& locations, bool isTraining)
        : m_sizes(sizes),
          m_algorithm(std::move(forwardAlgorithm)),
          m_locations(locations)
    {
        if (sizes.pooling) {
            m_pooling.emplace(*sizes.pooling, isTraining);
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        m_algorithm->prepare(frame.at(m_locations.weights), frame.at(m_locations.sums));
        float* bias = frame.at(m_locations.paddedBias);
        std::fill_n(bias, std::size_t(s.convOut.blocks()) * s.convOut.kernels.lanes, 0.0F);
        if (m_locations.bias) {
            std::copy_n(frame.at(*m_locations.bias), s.convOut.channels, bias);
        }
        float* scratch = frame.at(m_locations.padded);
        std::fill_n(scratch, s.paddedScratchFloats(), 0.0F);
        s.forEachGroup([&](std::size_t first, int count) {
            const float* from = s.padded(frame.at(m_locations.src), first, count, scratch);
            float* dst = frame.at(m_locations.dst) + first * s.out.imageFloats();
            float* to = m_pooling ? frame.at(m_locations.convOut) : dst;
            m_algorithm->compute(bias, from, count, frame.at(m_locations.sums), to);
            if (m_pooling) {
                auto* argmax =
                    frame.at<MaxPoolingPasses::ArgmaxIndex>(m_locations.argmax) + first * s.out.imageFloats();
                m_pooling->forward(std::size_t(count) * s.convOut.planes, to, dst, argmax);
            }
        });
    }

private:
    ConvolutionSizes m_sizes;
    std::unique_ptr<ForwardAlgorithm> m_algorithm;
    ForwardLocations m_locations;
    std::optional<MaxPoolingPasses> m_pooling;
};

/// The first step of the backward pass: applies the backward ReLU, computes the bias gradient and zeroes the weight
/// gradient. It works on the pooled tensor, because a maximum is positive exactly when the value it came from is, and
/// that value receives its whole gradient.
class BackwardPrologue final : public Kernel {
public:
    BackwardPrologue(const ConvolutionSizes& sizes, const BackwardLocations& locations, const MemoryLocation& dst,
                     const MemoryLocation& biasSums, const std::optional<MemoryLocation>& diffBias)
        : m_sizes(sizes),
          m_locations(locations),
          m_dst(dst),
          m_biasSums(biasSums),
          m_diffBias(diffBias)
    {}

    void run(Frame& frame) const override
    {
        const FeatureMapLayout& out = m_sizes.out;
        const std::size_t n = out.kernels.lanes;
        const auto blocks = std::size_t(out.blocks());
        std::fill_n(frame.at(m_locations.diffWeights), blocks * m_sizes.terms() * n, 0.0F);
        // Whole vectors may reach past the last bias, so they are summed outside the gradient array.
        float* const sums = frame.at(m_biasSums);
        std::fill_n(sums, blocks * n, 0.0F);
        for (std::size_t image = 0; image < std::size_t(m_sizes.images); ++image) {
            float* diff = frame.at(m_locations.diffDst) + image * out.imageFloats();
            if (m_sizes.relu) {
                out.kernels.backwardRelu(out.imageFloats(), frame.at(m_dst) + image * out.imageFloats(), diff);
            }
            if (!m_diffBias) {
                continue;
            }
            for (std::size_t b = 0; b < blocks; ++b) {
                out.kernels.sumVectors(std::size_t(out.pixels()), out.lanes, diff + b * out.block, sums + b * n);
            }
        }
        if (m_diffBias) {
            std::copy_n(sums, out.channels, frame.at(*m_diffBias));
        }
    }

private:
    ConvolutionSizes m_sizes;
    BackwardLocations m_locations;
    MemoryLocation m_dst;
    MemoryLocation m_biasSums;
    std::optional<MemoryLocation> m_diffBias;
};

/// \return the name of the implementation
const char* appendFastestBackward(ProgramBuilder& builder, const ConvolutionSizes& sizes,
                                  const BackwardLocations& locations)
{
    if (isSparseFaster(sizes)) {
        appendSparseBackward(builder, sizes, locations);
        return "own, sparse";
    }
    if (isWinogradBackwardFaster(sizes)) {
        appendWinogradBackward(builder, sizes, locations);
        return "own, Winograd";
    }
    appendDenseBackward(builder, sizes, locations);
    return "own";
}

}  // namespace

FusedConvolution::FusedConvolution(std::string name, const FusedLayers& parts, ParameterTable& table)
    : m_name(std::move(name)),
      m_fused(parts),
      m_table(table)
{}

bool FusedConvolution::readsPlain(const Tensor& src) const
{
    return m_fused.isFirst && src.layout == plainLayout(dimsOf(src.layout));
}

Tensor FusedConvolution::forward(ProgramBuilder& builder, const Tensor& given)
{
    const auto images = int(dimsOf(given.layout)[0]);
    const bool isPlain = readsPlain(given);
    const ConvolutionSizes s(m_fused, images, isPlain);
    const Tensor src = isPlain ? given : builder.reordered(given, s.in.layout(images));
    if (builder.isTraining()) {
        m_weights = m_table.add(m_fused.shape.parameters[0]);
        if (m_fused.shape.parameters.size() > 1) {
            m_bias = m_table.add(m_fused.shape.parameters[1]);
        }
    }
    const Tensor blocked =
        allocateScratch(builder, std::size_t(s.convOut.blocks()) * s.convOut.kernels.lanes * s.terms());
    builder.addStep(std::make_shared<WeightBlocking>(s, m_weights.location, blocked.location));
    Tensor dst = builder.allocate(s.out.layout(images));
    const Tensor padded = allocateScratch(builder, s.paddedScratchFloats());
    const bool isWinograd = isWinogradFaster(s);
    std::unique_ptr<ForwardAlgorithm> forwardAlgorithm = isWinograd ? makeWinogradForward(s) : makeDirectForward(s);
    const Tensor scratch = allocateScratch(builder, forwardAlgorithm->scratchFloats());
    const Tensor bias = allocateScratch(builder, std::size_t(s.convOut.blocks()) * s.convOut.kernels.lanes);
    const Tensor convOut = allocateScratch(builder, s.pooling ? std::size_t(s.groupSize) * s.convOut.imageFloats() : 0);
    Tensor argmax;
    if (s.pooling && builder.isTraining()) {
        argmax = allocateScratch<MaxPoolingPasses::ArgmaxIndex>(builder, std::size_t(images) * s.out.imageFloats());
    }
    builder.addStep(std::make_shared<FusedConvolutionForward>(s, std::move(forwardAlgorithm),
                                                              ForwardLocations{.src = src.location,
                                                                               .weights = blocked.location,
                                                                               .bias = locationIfAny(m_bias),
                                                                               .dst = dst.location,
                                                                               .argmax = argmax.location,
                                                                               .padded = padded.location,
                                                                               .sums = scratch.location,
                                                                               .paddedBias = bias.location,
                                                                               .convOut = convOut.location},
                                                              builder.isTraining()));
    builder.recordImplementation(m_name + " forward", isWinograd ? "own, Winograd" : "own");
    if (builder.isTraining()) {
        m_src = src;
        m_blocked = blocked;
        m_dst = s.relu ? dst : Tensor();
        m_argmax = argmax;
    }
    return dst;
}

Tensor FusedConvolution::backward(ProgramBuilder& builder, const Tensor& given, bool wantsDiffSrc)
{
    const auto images = int(dimsOf(given.layout)[0]);
    const ConvolutionSizes s(m_fused, images, readsPlain(m_src));
    const Tensor diffDst = builder.reordered(given, s.out.layout(images));
    Tensor diffSrc = wantsDiffSrc ? builder.allocate(s.in.layout(images)) : Tensor();
    const Tensor diffBlocked = builder.allocate(m_blocked.layout);
    const BackwardLocations locations{.src = m_src.location,
                                      .weights = m_blocked.location,
                                      .argmax = m_argmax.location,
                                      .diffDst = diffDst.location,
                                      .diffWeights = diffBlocked.location,
                                      .diffSrc = locationIfAny(diffSrc)};
    const Tensor biasSums = allocateScratch(builder, std::size_t(s.out.blocks()) * s.out.kernels.lanes);
    builder.addStep(std::make_shared<BackwardPrologue>(s, locations, m_dst.location, biasSums.location,
                                                       locationIfAny(gradientOf(m_bias))));
    const char* const implementation = appendFastestBackward(builder, s, locations);
    builder.addStep(std::make_shared<WeightBlocking>(s, gradientOf(m_weights).location, diffBlocked.location));
    builder.recordImplementation(m_name + " backward weights", implementation);
    if (wantsDiffSrc) {
        builder.recordImplementation(m_name + " backward data", implementation);
    }
    m_src = {};
    m_blocked = {};
    m_dst = {};
    m_argmax = {};
    return diffSrc;
}

}  // namespace gossip::nn
