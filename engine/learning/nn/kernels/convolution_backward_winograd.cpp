// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_backward.h"
#include "engine/learning/nn/kernels/convolution_forward.h"
#include "engine/learning/nn/kernels/winograd.h"

#include <algorithm>

// isWinogradBackwardFaster() guarantees that the channels of both the input and the output fill whole vectors of the
// same width, so all tensors here are NHWC.
namespace gossip::nn {
namespace {

using Tiling3x3 = winograd::Tiling<3>;

template <std::size_t Rows, std::size_t Columns>
constexpr auto transposedMatrix(const winograd::Transform<Rows, Columns>& matrix)
{
    winograd::Transform<Columns, Rows> result{};
    for (std::size_t i = 0; i < Rows * Columns; ++i) {
        result[i % Columns][i / Columns] = matrix[i / Columns][i % Columns];
    }
    return result;
}

constexpr auto kDiffOutputTransform = transposedMatrix(Tiling3x3::kOutputTransform);  // A
constexpr auto kDiffFilterTransform = transposedMatrix(Tiling3x3::kFilterTransform);  // Gᵀ

/// Computes the gradient of each filter as Gᵀ [Σ over tiles of (A diff Aᵀ) ⊙ (Bᵀ input B)] G, which is the derivative
/// of the forward formula.
class WinogradWeightGradient final : public Kernel {
public:
    /// Takes its scratch memory from \p builder, so it must be the next step.
    WinogradWeightGradient(ProgramBuilder& builder, const ConvolutionSizes& sizes, const BackwardLocations& locations)
        : m_sizes(sizes),
          m_locations(locations),
          m_lanes(sizes.convOut.kernels.lanes),
          m_channels(std::size_t(sizes.in.channels)),
          m_filters(std::size_t(sizes.convOut.channels))
    {
        const auto side = int(winograd::kOutputSide);
        for (int image = 0; image < sizes.groupSize; ++image) {
            for (int y = 0; y < sizes.convOut.height; y += side) {
                for (int x = 0; x < sizes.convOut.width; x += side) {
                    const int top = std::min(y, sizes.convOut.height - side);
                    const int left = std::min(x, sizes.convOut.width - side);
                    m_tiles.push_back(
                        {sizes.windowAndOutput(image, top, left), std::size_t(y - top), std::size_t(x - left)});
                }
            }
        }
        m_inputStep = winograd::paddedStride(m_tiles.size() * m_channels);
        m_diffStep = winograd::paddedStride(m_tiles.size() * m_filters);
        m_sumStep = winograd::paddedStride(m_channels * m_filters);
        const Tensor padded = allocateScratch(builder, sizes.paddedScratchFloats());
        const Tensor inputs = allocateScratch(builder, Tiling3x3::kProducts * m_inputStep);
        const Tensor diffs = allocateScratch(builder, Tiling3x3::kProducts * m_diffStep);
        const Tensor sums = allocateScratch(builder, Tiling3x3::kProducts * m_sumStep);
        const Tensor edge = allocateScratch(builder, winograd::kOutputSide * winograd::kOutputSide * m_filters);
        m_scratch = {padded.location, inputs.location, diffs.location, sums.location, edge.location};
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        std::fill_n(frame.at(m_scratch.padded), s.paddedScratchFloats(), 0.0F);
        std::fill_n(frame.at(m_scratch.sums), Tiling3x3::kProducts * m_sumStep, 0.0F);
        s.forEachGroup([&](std::size_t first, int count) {
            const float* src = s.padded(frame.at(m_locations.src), first, count, frame.at(m_scratch.padded));
            const float* diff = frame.at(m_locations.diffDst) + first * s.convOut.imageFloats();
            const std::size_t tiles = m_tiles.size() / std::size_t(s.groupSize) * std::size_t(count);
            for (std::size_t i = 0; i < tiles; ++i) {
                transformTile(frame, i, src, diff);
            }
            addProducts(frame, tiles);
        });
        const std::size_t tap = m_channels * m_lanes;
        for (std::size_t block = 0; block < m_filters / m_lanes; ++block) {
            winograd::transform<kDiffFilterTransform>(m_lanes, m_channels, frame.at(m_scratch.sums) + block * tap,
                                                      Tiling3x3::scratchStrides(m_lanes, m_sumStep),
                                                      frame.at(m_locations.diffWeights) + block * s.taps() * tap,
                                                      {m_lanes, std::size_t(s.kernel) * tap, tap});
        }
    }

private:
    /// The last tiles are aligned with the image edge, so their first rows and columns may belong to a neighbor.
    struct Tile {
        PixelPair offsets;
        std::size_t foreignRows, foreignColumns;
    };

    struct Scratch {
        MemoryLocation padded, inputs, diffs, sums, edge;
    };

    void transformTile(const Frame& frame, std::size_t index, const float* src, const float* diff) const
    {
        const Tile& tile = m_tiles[index];
        winograd::transform<Tiling3x3::kInputTransform>(
            m_lanes, m_channels / m_lanes, src + tile.offsets.from, {m_lanes, m_sizes.paddedRow(), m_channels},
            frame.at(m_scratch.inputs) + index * m_channels, Tiling3x3::scratchStrides(m_lanes, m_inputStep));
        diff += tile.offsets.to;
        std::size_t row = std::size_t(m_sizes.convOut.width) * m_filters;
        if (tile.foreignRows + tile.foreignColumns > 0) {
            // Each output must count once, so the neighbor's part is replaced by zeros.
            float* own = frame.at(m_scratch.edge);
            const std::size_t ownRow = winograd::kOutputSide * m_filters;
            const std::size_t skipped = tile.foreignColumns * m_filters;
            std::fill_n(own, winograd::kOutputSide * ownRow, 0.0F);
            for (std::size_t y = tile.foreignRows; y < winograd::kOutputSide; ++y) {
                std::copy_n(diff + y * row + skipped, ownRow - skipped, own + y * ownRow + skipped);
            }
            diff = own;
            row = ownRow;
        }
        winograd::transform<kDiffOutputTransform>(m_lanes, m_filters / m_lanes, diff, {m_lanes, row, m_filters},
                                                  frame.at(m_scratch.diffs) + index * m_filters,
                                                  Tiling3x3::scratchStrides(m_lanes, m_diffStep));
    }

    /// Each product is the weight gradient of a 1 × 1 convolution over one row of tiles.
    void addProducts(const Frame& frame, std::size_t tiles) const
    {
        WeightGradientArgs sums{};
        sums.kernelRows = sums.images = sums.rows = 1;
        sums.columns = tiles;
        sums.places = sums.srcPixel = m_channels;
        sums.diffPixel = m_filters;
        sums.diffBlock = m_lanes;
        sums.weightsBlock = m_channels * m_lanes;
        for (std::size_t p = 0; p < Tiling3x3::kProducts; ++p) {
            forEachBlockChunk(m_sizes.convOut, [&](int block, int blocks) {
                m_sizes.convOut.kernels.sumWeights(
                    sums, blocks, frame.at(m_scratch.inputs) + p * m_inputStep,
                    frame.at(m_scratch.diffs) + p * m_diffStep + std::size_t(block) * m_lanes,
                    frame.at(m_scratch.sums) + p * m_sumStep + std::size_t(block) * sums.weightsBlock);
            });
        }
    }

    ConvolutionSizes m_sizes;
    BackwardLocations m_locations;
    Scratch m_scratch;
    std::size_t m_lanes, m_channels, m_filters;
    std::vector<Tile> m_tiles;                                   ///< The tiles of a full image group.
    std::size_t m_inputStep = 0, m_diffStep = 0, m_sumStep = 0;  ///< Strides between consecutive matrices.
};

/// Returns the sizes of the convolution that turns the output gradient of \p s, which has stride 1, into its input
/// gradient.
ConvolutionSizes transposedSizes(const ConvolutionSizes& s)
{
    FusedConvolution::FusedLayers parts;
    // An input pixel affects outputs up to kernel − 1 away, and the forward padding already supplies a part of that
    // border.
    parts.convolution = {.kind = LayerKind::convolution, .kernel = s.kernel, .padding = s.kernel - 1 - s.padding};
    parts.shape.in = {s.convOut.channels, s.convOut.height, s.convOut.width};
    parts.shape.out = parts.out = {s.in.channels, s.in.height, s.in.width};
    return {parts, s.images, false};
}

/// Computes the input gradient as a forward convolution whose filters are rotated by 180°, with input and output
/// channels exchanged.
class WinogradInputGradient final : public Kernel {
public:
    /// Takes its scratch memory from \p builder, so it must be the next step.
    WinogradInputGradient(ProgramBuilder& builder, const ConvolutionSizes& sizes, const BackwardLocations& locations)
        : m_sizes(transposedSizes(sizes)),
          m_locations(locations),
          m_algorithm(makeWinogradForward(m_sizes))
    {
        const Tensor padded = allocateScratch(builder, m_sizes.paddedScratchFloats());
        const Tensor rotated = allocateScratch(builder, m_sizes.terms() * std::size_t(m_sizes.out.channels));
        const Tensor bias = allocateScratch(builder, std::size_t(m_sizes.out.channels));
        const Tensor sums = allocateScratch(builder, m_algorithm->scratchFloats());
        m_scratch = {padded.location, rotated.location, bias.location, sums.location};
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        rotate(frame.at(m_locations.weights), frame.at(m_scratch.rotated));
        m_algorithm->prepare(frame.at(m_scratch.rotated), frame.at(m_scratch.sums));
        std::fill_n(frame.at(m_scratch.bias), s.out.channels, 0.0F);
        std::fill_n(frame.at(m_scratch.padded), s.paddedScratchFloats(), 0.0F);
        s.forEachGroup([&](std::size_t first, int count) {
            const float* diff = s.padded(frame.at(m_locations.diffDst), first, count, frame.at(m_scratch.padded));
            m_algorithm->compute(frame.at(m_scratch.bias), diff, count, frame.at(m_scratch.sums),
                                 frame.at(*m_locations.diffSrc) + first * s.out.imageFloats());
        });
    }

private:
    struct Scratch {
        MemoryLocation padded, rotated, bias, sums;
    };

    /// Both arrays have the layout [block of outputs][tap][input][output within the block].
    void rotate(const float* weights, float* to) const
    {
        const std::size_t n = m_sizes.out.kernels.lanes;
        const std::size_t taps = m_sizes.taps();
        const auto channels = std::size_t(m_sizes.out.channels);
        for (std::size_t channel = 0; channel < channels; channel += n) {
            for (std::size_t tap = taps; tap-- > 0;) {
                for (std::size_t block = 0; block < std::size_t(m_sizes.in.blocks()); ++block, to += n * n) {
                    copyTransposed(weights + ((block * taps + tap) * channels + channel) * n, n, to, n, n, n);
                }
            }
        }
    }

    ConvolutionSizes m_sizes;  ///< Of the transposed convolution.
    BackwardLocations m_locations;
    std::unique_ptr<ForwardAlgorithm> m_algorithm;
    Scratch m_scratch;
};

}  // namespace

bool isWinogradBackwardFaster(const ConvolutionSizes& s)
{
    return s.kernel == 3 && !s.pooling && isWinogradFaster(s) && isWinogradFaster(transposedSizes(s));
}

void appendWinogradBackward(ProgramBuilder& builder, const ConvolutionSizes& sizes, const BackwardLocations& locations)
{
    builder.addStep(std::make_shared<WinogradWeightGradient>(builder, sizes, locations));
    if (locations.diffSrc) {
        builder.addStep(std::make_shared<WinogradInputGradient>(builder, sizes, locations));
    }
}

}  // namespace gossip::nn
