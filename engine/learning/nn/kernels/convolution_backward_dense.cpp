// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_backward.h"

#include <algorithm>
#include <numeric>

namespace gossip::nn {
namespace {

struct DenseScratch {
    MemoryLocation padded;   ///< One group of padded input images.
    MemoryLocation convOut;  ///< The gradient of the convolution output, before pooling.
    MemoryLocation packed;   ///< The weights, transposed by pack().
    MemoryLocation flat;     ///< The output gradient in NHWC order.
    MemoryLocation sum;      ///< The gradient of the padded input.
};

class DenseBackward final : public Kernel {
public:
    DenseBackward(const ConvolutionSizes& sizes, const BackwardLocations& locations, const DenseScratch& scratch)
        : m_sizes(sizes),
          m_locations(locations),
          m_scratch(scratch),
          m_terms(std::size_t(sizes.convOut.channels))
    {
        std::iota(m_terms.begin(), m_terms.end(), 0U);
        if (sizes.pooling) {
            m_pooling.emplace(*sizes.pooling, true);
        }
        if (!locations.diffSrc) {
            return;  // Only the input gradient needs m_outputs.
        }
        const FeatureMapLayout& convOut = sizes.convOut;
        for (int i = 0; i < sizes.groupSize * convOut.pixels(); ++i) {
            const int row = i / convOut.width;
            const int y = row % convOut.height * sizes.stride;
            const int x = i % convOut.width * sizes.stride;
            m_outputs.push_back({std::uint32_t(i * convOut.channels),
                                 std::uint32_t(std::size_t(row / convOut.height) * sizes.paddedIn.imageFloats() +
                                               std::size_t(y * sizes.paddedIn.width + x) * sizes.paddedIn.lanes)});
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        if (m_locations.diffSrc) {
            pack(frame);
        }
        float* buffer = frame.at(m_scratch.padded);
        std::fill_n(buffer, s.paddedScratchFloats(), 0.0F);
        s.forEachGroup([&](std::size_t first, int count) {
            const float* diff = unpooled(frame, first, count);
            sumWeights(frame, s.padded(frame.at(m_locations.src), first, count, buffer), diff, count);
            if (m_locations.diffSrc) {
                computeInputGradient(frame, toChannelsLast(frame, diff, count), count,
                                     frame.at(*m_locations.diffSrc) + first * s.in.imageFloats());
            }
        });
    }

private:
    /// Returns the gradient of the convolution output, backpropagated through the pooling if there is one.
    [[nodiscard]] const float* unpooled(const Frame& frame, std::size_t first, int count) const
    {
        const ConvolutionSizes& s = m_sizes;
        const float* diff = frame.at(m_locations.diffDst) + first * s.out.imageFloats();
        if (!m_pooling) {
            return diff;
        }
        const auto* argmax = frame.at<MaxPoolingPasses::ArgmaxIndex>(m_locations.argmax) + first * s.out.imageFloats();
        m_pooling->backward(std::size_t(count) * s.convOut.planes, diff, argmax, frame.at(m_scratch.convOut));
        return frame.at(m_scratch.convOut);
    }

    void sumWeights(const Frame& frame, const float* src, const float* diff, int count) const
    {
        const ConvolutionSizes& s = m_sizes;
        const WeightGradientArgs sums{.kernelRows = std::size_t(s.kernel),
                                      .places = std::size_t(s.kernel * s.in.channels),
                                      .images = std::size_t(count),
                                      .rows = std::size_t(s.convOut.height),
                                      .columns = std::size_t(s.convOut.width),
                                      .srcImage = s.paddedFloats(),
                                      .srcRow = std::size_t(s.stride) * s.paddedRow(),
                                      .srcPixel = std::size_t(s.stride * s.in.channels),
                                      .srcKernelRow = s.paddedRow(),
                                      .diffImage = s.convOut.imageFloats(),
                                      .diffRow = std::size_t(s.convOut.width) * s.convOut.lanes,
                                      .diffPixel = s.convOut.lanes,
                                      .diffBlock = s.convOut.block,
                                      .weightsBlock = s.terms() * s.convOut.kernels.lanes};
        forEachBlockChunk(s.convOut, [&](int block, int blocks) {
            s.convOut.kernels.sumWeights(sums, blocks, src, diff + std::size_t(block) * s.convOut.block,
                                         frame.at(m_locations.diffWeights) + std::size_t(block) * sums.weightsBlock);
        });
    }

    /// Returns the gradient with all channels of a pixel contiguous (NHWC).
    [[nodiscard]] const float* toChannelsLast(const Frame& frame, const float* diff, int count) const
    {
        const FeatureMapLayout& grid = m_sizes.convOut;
        if (grid.lanes == std::size_t(grid.channels)) {
            return diff;
        }
        const auto pixels = std::size_t(grid.pixels());
        for (int image = 0; image < count; ++image) {
            float* to = frame.at(m_scratch.flat) + std::size_t(image) * pixels * std::size_t(grid.channels);
            for (int channel = 0; channel < grid.channels; channel += int(grid.lanes), diff += grid.plane) {
                copyPixels(diff, grid.lanes, to + channel, std::size_t(grid.channels), int(pixels),
                           std::min(int(grid.lanes), grid.channels - channel));
            }
        }
        return frame.at(m_scratch.flat);
    }

    /// For each output pixel and tap, adds Σ over filters of diff × weight to the input pixel under that tap. Windows
    /// reach into the padding, so with padding the sums are collected in a padded buffer first.
    void computeInputGradient(const Frame& frame, const float* diff, int count, float* diffSrc) const
    {
        const ConvolutionSizes& s = m_sizes;
        float* to = s.padding == 0 ? diffSrc : frame.at(m_scratch.sum);
        std::fill_n(to, std::size_t(count) * s.paddedIn.imageFloats(), 0.0F);
        const PixelSumArgs sums{.terms = m_terms, .toBlock = s.paddedIn.block};
        const std::span<const PixelPair> outputs(m_outputs.data(),
                                                 m_outputs.size() / std::size_t(s.groupSize) * std::size_t(count));
        forEachBlockChunk(s.in, [&](int block, int blocks) {
            const float* weights = packed(frame, block);
            for (int tap = 0; tap < int(s.taps()); ++tap) {
                // Offset of this tap within each window.
                const int tapOffset = tap / s.kernel * s.paddedIn.width + tap % s.kernel;
                s.in.kernels.sumPixels(sums, outputs, blocks, diff, weights,
                                       to + std::size_t(block) * s.paddedIn.block +
                                           std::size_t(tapOffset) * s.paddedIn.lanes);
                weights += m_terms.size() * std::size_t(blocks) * s.in.kernels.lanes;
            }
        });
        if (s.padding > 0) {
            removePadding(to, count, diffSrc);
        }
    }

    /// Copies the interior of the padded images, dropping the padding.
    void removePadding(const float* from, int count, float* to) const
    {
        const ConvolutionSizes& s = m_sizes;
        const std::size_t row = std::size_t(s.in.width) * s.in.lanes;
        for (std::size_t plane = 0; plane < std::size_t(count) * s.in.planes; ++plane, from += s.paddedIn.plane) {
            for (int y = s.padding; y < s.padding + s.in.height; ++y, to += row) {
                std::copy_n(from + std::size_t(y * s.paddedIn.width + s.padding) * s.in.lanes, row, to);
            }
        }
    }

    [[nodiscard]] float* packed(const Frame& frame, int block) const
    {
        return frame.at(m_scratch.packed) +
               std::size_t(block) * m_sizes.taps() * m_terms.size() * m_sizes.in.kernels.lanes;
    }

    /// Transposes the weights so that the input channels are contiguous for each kernel tap and filter.
    void pack(const Frame& frame) const
    {
        const ConvolutionSizes& s = m_sizes;
        const std::size_t n = s.convOut.kernels.lanes;
        const auto channels = std::size_t(s.in.channels);
        const float* weights = frame.at(m_locations.weights);
        forEachBlockChunk(s.in, [&](int block, int blocks) {
            float* to = packed(frame, block);
            const std::size_t begin = std::size_t(block) * s.in.kernels.lanes;
            const std::size_t buffer = std::size_t(blocks) * s.in.kernels.lanes;
            const std::size_t count = std::min(buffer, channels - begin);
            for (std::size_t tap = 0; tap < s.taps(); ++tap) {
                for (std::size_t filter = 0; filter < std::size_t(s.convOut.channels); ++filter, to += buffer) {
                    const float* from = weights + ((filter / n * s.taps() + tap) * channels + begin) * n + filter % n;
                    for (std::size_t i = 0; i < count; ++i) {
                        to[i] = from[i * n];
                    }
                    std::fill(to + count, to + buffer, 0.0F);
                }
            }
        });
    }

    ConvolutionSizes m_sizes;
    BackwardLocations m_locations;
    DenseScratch m_scratch;
    std::optional<MaxPoolingPasses> m_pooling;
    std::vector<std::uint32_t> m_terms;  ///< Offsets of all filters within a pixel.
    /// For every output pixel of a full image group: its offset in the NHWC gradient, and that of its window in the
    /// gradient of the padded input.
    std::vector<PixelPair> m_outputs;
};

}  // namespace

void appendDenseBackward(ProgramBuilder& builder, const ConvolutionSizes& s, const BackwardLocations& locations)
{
    const auto groupSize = std::size_t(s.groupSize);
    const Tensor padded = allocateScratch(builder, s.paddedScratchFloats());
    const Tensor convOut = allocateScratch(builder, s.pooling ? groupSize * s.convOut.imageFloats() : 0);
    Tensor packed, flat, sum;
    if (locations.diffSrc) {
        const auto filters = std::size_t(s.convOut.channels);
        packed = allocateScratch(builder, filters * std::size_t(s.in.blocks()) * s.in.kernels.lanes * s.taps());
        flat = allocateScratch(builder, groupSize * std::size_t(s.convOut.pixels()) * filters);
        sum = allocateScratch(builder, groupSize * s.paddedIn.imageFloats());
    }
    builder.addStep(std::make_shared<DenseBackward>(
        s, locations, DenseScratch{padded.location, convOut.location, packed.location, flat.location, sum.location}));
}

}  // namespace gossip::nn
