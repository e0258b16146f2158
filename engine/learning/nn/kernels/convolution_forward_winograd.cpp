// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_forward.h"
#include "engine/learning/nn/kernels/winograd.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace gossip::nn {
namespace {

/// The Winograd forward algorithm. Its scratch buffer holds the transformed filters, the transformed inputs of one
/// image group, and the products for a few blocks, each as kProducts matrices.
template <std::size_t FilterSide>
class WinogradForward final : public ForwardAlgorithm {
    using Tiling = winograd::Tiling<FilterSide>;

public:
    explicit WinogradForward(const ConvolutionSizes& sizes)
        : m_sizes(sizes),
          m_lanes(sizes.convOut.kernels.lanes),
          m_channels(std::size_t(sizes.in.channels)),
          m_terms(m_channels)
    {
        std::iota(m_terms.begin(), m_terms.end(), 0U);
        const FeatureMapLayout& convOut = sizes.convOut;
        const auto side = int(winograd::kOutputSide);
        for (int image = 0; image < sizes.groupSize; ++image) {
            for (int y = 0; y < convOut.height; y += side) {
                for (int x = 0; x < convOut.width; x += side) {
                    m_rows.push_back({std::uint32_t(m_tiles.size() * m_channels),
                                      std::uint32_t(m_tiles.size() * ConvolutionKernels::kBlocks * m_lanes)});
                    // The last tiles are aligned with the image edge and may overlap their neighbors.
                    m_tiles.push_back(sizes.windowAndOutput(image, std::min(y, convOut.height - side),
                                                            std::min(x, convOut.width - side)));
                }
            }
        }
        m_filterStep = winograd::paddedStride(std::size_t(convOut.blocks()) * m_channels * m_lanes);
        m_inputStep = winograd::paddedStride(m_tiles.size() * m_channels);
        m_productStep = winograd::paddedStride(m_tiles.size() * ConvolutionKernels::kBlocks * m_lanes);
    }

    [[nodiscard]] std::size_t scratchFloats() const override
    {
        return Tiling::kProducts * (m_filterStep + m_inputStep + m_productStep);
    }

    void prepare(const float* weights, float* scratch) const override
    {
        const std::size_t tap = m_channels * m_lanes;
        forEachBlockChunk(m_sizes.convOut, [&](int block, int blocks) {
            for (int b = 0; b < blocks; ++b) {
                winograd::transform<Tiling::kFilterTransform>(
                    m_lanes, m_channels, weights + std::size_t(block + b) * m_sizes.taps() * tap,
                    {m_lanes, FilterSide * tap, tap}, scratch + std::size_t(block) * tap + std::size_t(b) * m_lanes,
                    Tiling::scratchStrides(std::size_t(blocks) * m_lanes, m_filterStep));
            }
        });
    }

    void compute(const float* bias, const float* from, int count, float* scratch, float* to) const override
    {
        static constexpr std::array<float, ConvolutionKernels::kBlocks * kMaxLanes> kNoBias alignas(64){};
        const FeatureMapLayout& convOut = m_sizes.convOut;
        const std::size_t tiles = m_tiles.size() / std::size_t(m_sizes.groupSize) * std::size_t(count);
        float* const inputs = scratch + Tiling::kProducts * m_filterStep;
        float* const products = inputs + Tiling::kProducts * m_inputStep;
        for (std::size_t i = 0; i < tiles; ++i) {
            winograd::transform<Tiling::kInputTransform>(
                m_lanes, m_channels / m_lanes, from + m_tiles[i].from, {m_lanes, m_sizes.paddedRow(), m_channels},
                inputs + m_rows[i].from, Tiling::scratchStrides(m_lanes, m_inputStep));
        }
        forEachBlockChunk(convOut, [&](int block, int blocks) {
            const std::size_t filter = std::size_t(block) * m_lanes;
            for (std::size_t p = 0; p < Tiling::kProducts; ++p) {
                // The first interpolation point is 1, so its product enters every output unscaled and can carry the
                // bias.
                const PixelSumArgs sums{m_terms, m_lanes, p == 0 ? bias + filter : kNoBias.data()};
                convOut.kernels.sumPixels(sums, {m_rows.data(), tiles}, blocks, inputs + p * m_inputStep,
                                          scratch + p * m_filterStep + filter * m_channels,
                                          products + p * m_productStep);
            }
            for (std::size_t i = 0; i < tiles; ++i) {
                winograd::transform<Tiling::kOutputTransform>(
                    m_lanes, std::size_t(blocks), products + m_rows[i].to,
                    Tiling::scratchStrides(m_lanes, m_productStep),
                    to + m_tiles[i].to + std::size_t(block) * convOut.block,
                    {convOut.block, std::size_t(convOut.width) * convOut.lanes, convOut.lanes}, m_sizes.lowerBound());
            }
        });
    }

private:
    ConvolutionSizes m_sizes;
    std::size_t m_lanes;
    std::size_t m_channels;
    std::vector<std::uint32_t> m_terms;
    std::vector<PixelPair> m_tiles;  ///< Input and output offsets of each tile of a full image group.
    /// Offsets of the same tiles in a transformed input matrix and in a product matrix.
    std::vector<PixelPair> m_rows;
    std::size_t m_filterStep = 0, m_inputStep = 0, m_productStep = 0;  ///< Strides between consecutive matrices.
};

}  // namespace

bool isWinogradFaster(const ConvolutionSizes& s)
{
    // Limit, in floats, on the transformed filters plus one transformed image. With 256 × 256 channels, loading them
    // took longer than the algorithm saved.
    constexpr std::size_t kMaxScratchFloats = std::size_t(2) << 20U;
    const auto channels = std::size_t(s.in.channels);
    const auto filters = std::size_t(s.convOut.channels);
    const std::size_t tiles = std::size_t(s.convOut.pixels()) / (winograd::kOutputSide * winograd::kOutputSide);
    const std::size_t inputSide = winograd::kOutputSide + std::size_t(s.kernel) - 1;
    const bool hasTransform = (s.kernel == 5 || s.kernel == 3) && s.stride == 1;
    const bool fillsVectors = channels % s.convOut.kernels.lanes == 0;
    const bool fillsTile = std::min(s.convOut.height, s.convOut.width) >= int(winograd::kOutputSide);
    const std::size_t scratchFloats = inputSide * inputSide * (channels * filters + tiles * (channels + filters));
    return hasTransform && fillsVectors && fillsTile && scratchFloats <= kMaxScratchFloats;
}

std::unique_ptr<ForwardAlgorithm> makeWinogradForward(const ConvolutionSizes& sizes)
{
    if (sizes.kernel == 3) {
        return std::make_unique<WinogradForward<3>>(sizes);
    }
    return std::make_unique<WinogradForward<5>>(sizes);
}

}  // namespace gossip::nn
