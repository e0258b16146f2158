// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/kernels/convolution_forward.h"

#include "nn/kernels/simd.h"

#include <algorithm>
#include <array>
#include <numeric>

// An output tile is Aᵀ [Σ over channels of (G filter Gᵀ) ⊙ (Bᵀ input B)] A. The three matrices evaluate and interpolate
// polynomials at the points in kPoints and, last, at infinity.
namespace gossip::nn {
namespace {

constexpr std::size_t kFilterSide = 5;
constexpr std::size_t kOutputSide = 4;
constexpr std::size_t kInputSide = kOutputSide + kFilterSide - 1;
constexpr std::size_t kProducts = kInputSide * kInputSide;
constexpr std::array<double, kInputSide - 1> kPoints{1.0, 0.0, -1.0, 2.0, -2.0, 0.5, -0.5};

template <std::size_t Rows, std::size_t Columns>
using Transform = std::array<std::array<double, Columns>, Rows>;

/// The filter transform G.
constexpr auto kFilterTransform = [] {
    Transform<kInputSide, kFilterSide> matrix{};
    for (std::size_t j = 0; j < kPoints.size(); ++j) {
        double entry = 1.0;
        for (const double other : kPoints) {
            entry /= other == kPoints[j] ? 1.0 : kPoints[j] - other;
        }
        for (std::size_t power = 0; power < kFilterSide; ++power, entry *= kPoints[j]) {
            matrix[j][power] = entry;
        }
    }
    matrix.back().back() = 1.0;
    return matrix;
}();

/// The input transform Bᵀ. Row j holds the coefficients of the product of (x − point) over all points except j.
constexpr auto kInputTransform = [] {
    Transform<kInputSide, kInputSide> matrix{};
    for (std::size_t j = 0; j < kInputSide; ++j) {
        matrix[j][0] = 1.0;
        for (std::size_t other = 0; other < kPoints.size(); ++other) {
            for (std::size_t power = kInputSide; other != j && power-- > 0;) {
                matrix[j][power] = (power > 0 ? matrix[j][power - 1] : 0.0) - kPoints[other] * matrix[j][power];
            }
        }
    }
    return matrix;
}();

/// The output transform Aᵀ.
constexpr auto kOutputTransform = [] {
    Transform<kOutputSide, kInputSide> matrix{};
    for (std::size_t j = 0; j < kPoints.size(); ++j) {
        double entry = 1.0;
        for (std::size_t power = 0; power < kOutputSide; ++power, entry *= kPoints[j]) {
            matrix[power][j] = entry;
        }
    }
    matrix.back().back() = 1.0;
    return matrix;
}();

/// Strides, in floats, of a sequence of square tiles of vectors.
struct TileStrides {
    std::size_t next, row, column;
};

/// Computes sum = Σ row[k] × values[k]. The compiler eliminates the terms with a zero coefficient.
template <class Floats, std::size_t Count>
GOSSIP_KERNEL void combine(const std::array<double, Count>& row, const Floats (&values)[Count], Floats& sum)
{
    sum = -Floats{};  // Unlike +0, −0 is an exact additive identity, so the compiler eliminates it too.
    GOSSIP_UNROLL
    for (std::size_t k = 0; k < Count; ++k) {
        if (row[k] != 0.0) {
            sum += float(row[k]) * values[k];
        }
    }
}

/// Computes to = max(lowerBound, Matrix × from × Matrixᵀ) for \p count tiles.
template <std::size_t N, const auto& Matrix>
GOSSIP_KERNEL void transformSquares(std::size_t count, const float* from, TileStrides read, float* to,
                                    TileStrides written, float lowerBound)
{
    using Floats = typename Lanes<N>::Floats;
    constexpr std::size_t kRead = Matrix[0].size();
    for (; count > 0; --count, from += read.next, to += written.next) {
        Floats half[Matrix.size()][kRead];
        for (std::size_t x = 0; x < kRead; ++x) {
            Floats column[kRead];
            GOSSIP_UNROLL
            for (std::size_t y = 0; y < kRead; ++y) {
                column[y] = *reinterpret_cast<const Floats*>(from + y * read.row + x * read.column);
            }
            GOSSIP_UNROLL
            for (std::size_t y = 0; y < Matrix.size(); ++y) {
                combine(Matrix[y], column, half[y][x]);
            }
        }
        for (std::size_t y = 0; y < Matrix.size(); ++y) {
            Floats row[kRead];
            GOSSIP_UNROLL
            for (std::size_t x = 0; x < kRead; ++x) {
                row[x] = half[y][x];
            }
            GOSSIP_UNROLL
            for (std::size_t x = 0; x < Matrix.size(); ++x) {
                Floats sum;
                combine(Matrix[x], row, sum);
                *reinterpret_cast<Floats*>(to + y * written.row + x * written.column) =
                    sum < lowerBound ? lowerBound - Floats{} : sum;
            }
        }
    }
}

/// The Winograd forward algorithm. Its scratch buffer holds the transformed filters, the transformed inputs of one
/// image group, and the products for a few blocks, each as kProducts matrices.
class WinogradForward final : public ForwardAlgorithm {
public:
    explicit WinogradForward(const ConvolutionSizes& sizes)
        : m_sizes(sizes),
          m_lanes(sizes.convOut.kernels.lanes),
          m_channels(std::size_t(sizes.in.channels)),
          m_terms(m_channels)
    {
        std::iota(m_terms.begin(), m_terms.end(), 0U);
        const FeatureMapLayout& middle = sizes.convOut;
        const auto side = int(kOutputSide);
        for (int image = 0; image < sizes.groupSize; ++image) {
            for (int y = 0; y < middle.height; y += side) {
                for (int x = 0; x < middle.width; x += side) {
                    m_rows.push_back({std::uint32_t(m_tiles.size() * m_channels),
                                      std::uint32_t(m_tiles.size() * ConvolutionKernels::kBlocks * m_lanes)});
                    // The last tiles are aligned with the image edge and may overlap their neighbors.
                    m_tiles.push_back(sizes.windowAndOutput(image, std::min(y, middle.height - side),
                                                            std::min(x, middle.width - side)));
                }
            }
        }
        m_filterStep = paddedStride(std::size_t(middle.blocks()) * m_channels * m_lanes);
        m_inputStep = paddedStride(m_tiles.size() * m_channels);
        m_productStep = paddedStride(m_tiles.size() * ConvolutionKernels::kBlocks * m_lanes);
    }

    [[nodiscard]] std::size_t scratchFloats() const override
    {
        return kProducts * (m_filterStep + m_inputStep + m_productStep);
    }

    void prepare(const float* weights, float* scratch) const override
    {
        const std::size_t tap = m_channels * m_lanes;
        forEachBlockChunk(m_sizes.convOut, [&](int block, int blocks) {
            for (int b = 0; b < blocks; ++b) {
                transform<kFilterTransform>(m_channels, weights + std::size_t(block + b) * m_sizes.taps() * tap,
                                            {m_lanes, kFilterSide * tap, tap},
                                            scratch + std::size_t(block) * tap + std::size_t(b) * m_lanes,
                                            scratchStrides(std::size_t(blocks) * m_lanes, m_filterStep));
            }
        });
    }

    void compute(const float* bias, const float* from, int count, float* scratch, float* to) const override
    {
        static constexpr std::array<float, ConvolutionKernels::kBlocks * kMaxLanes> kNoBias alignas(64){};
        const FeatureMapLayout& middle = m_sizes.convOut;
        const std::size_t tiles = m_tiles.size() / std::size_t(m_sizes.groupSize) * std::size_t(count);
        float* const inputs = scratch + kProducts * m_filterStep;
        float* const products = inputs + kProducts * m_inputStep;
        for (std::size_t i = 0; i < tiles; ++i) {
            transform<kInputTransform>(m_channels / m_lanes, from + m_tiles[i].from,
                                       {m_lanes, m_sizes.paddedRow(), m_channels}, inputs + m_rows[i].from,
                                       scratchStrides(m_lanes, m_inputStep));
        }
        forEachBlockChunk(middle, [&](int block, int blocks) {
            const std::size_t filter = std::size_t(block) * m_lanes;
            for (std::size_t p = 0; p < kProducts; ++p) {
                // The first interpolation point is 1, so its product enters every output unscaled and can carry the
                // bias.
                const PixelSumArgs sums{m_terms, m_lanes, p == 0 ? bias + filter : kNoBias.data()};
                middle.kernels.sumPixels(sums, {m_rows.data(), tiles}, blocks, inputs + p * m_inputStep,
                                         scratch + p * m_filterStep + filter * m_channels,
                                         products + p * m_productStep);
            }
            for (std::size_t i = 0; i < tiles; ++i) {
                transform<kOutputTransform>(
                    std::size_t(blocks), products + m_rows[i].to, scratchStrides(m_lanes, m_productStep),
                    to + m_tiles[i].to + std::size_t(block) * middle.block,
                    {middle.block, std::size_t(middle.width) * middle.lanes, middle.lanes}, m_sizes.lowerBound());
            }
        });
    }

private:
    /// Rounds a matrix stride up to an odd number of cache lines. All matrices are traversed at once and must not map
    /// to the same cache set.
    static std::size_t paddedStride(std::size_t floats)
    {
        return ((floats + kMaxLanes - 1) / kMaxLanes | 1U) * kMaxLanes;
    }
    static TileStrides scratchStrides(std::size_t next, std::size_t step) { return {next, kInputSide * step, step}; }

    template <const auto& Matrix>
    void transform(std::size_t count, const float* from, TileStrides read, float* to, TileStrides written,
                   float lowerBound = kNoLowerBound) const
    {
        (m_lanes == 16 ? compiledFor<16, &transformSquares<16, Matrix>>()
                       : compiledFor<8, &transformSquares<8, Matrix>>())(count, from, read, to, written, lowerBound);
    }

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
    const std::size_t tiles = std::size_t(s.convOut.pixels()) / (kOutputSide * kOutputSide);
    return s.kernel == int(kFilterSide) && s.stride == 1 && channels % s.convOut.kernels.lanes == 0 &&
           std::min(s.convOut.height, s.convOut.width) >= int(kOutputSide) &&
           kProducts * (channels * filters + tiles * (channels + filters)) <= kMaxScratchFloats;
}

std::unique_ptr<ForwardAlgorithm> makeWinogradForward(const ConvolutionSizes& sizes)
{
    return std::make_unique<WinogradForward>(sizes);
}

}  // namespace gossip::nn
