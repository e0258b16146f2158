// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/convolution_forward.h"
#include "nn/vectors.h"

#include <algorithm>
#include <array>
#include <numeric>

// A tile of outputs is Aᵀ [Σ over channels of (G filter Gᵀ) ⊙ (Bᵀ input B)] A. The three matrices evaluate and
// interpolate polynomials at the points below and at infinity, which comes last.
namespace gossip::nn {
namespace {

constexpr std::size_t kFilterSide = 5;
constexpr std::size_t kOutputSide = 4;
constexpr std::size_t kInputSide = kOutputSide + kFilterSide - 1;
constexpr std::size_t kProducts = kInputSide * kInputSide;
constexpr std::array<double, kInputSide - 1> kPoints{1.0, 0.0, -1.0, 2.0, -2.0, 0.5, -0.5};

template <std::size_t Rows, std::size_t Columns>
using Transform = std::array<std::array<double, Columns>, Rows>;

/// G
constexpr auto kOfFilter = [] {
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

/// Bᵀ: row j has the coefficients of the product of (x − point) over all points but j.
constexpr auto kOfInput = [] {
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

/// Aᵀ
constexpr auto kOfProducts = [] {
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

/// Squares of vectors in memory; steps in floats.
struct Squares {
    std::size_t next, row, column;
};

/// sum = Σ row[k] × values[k]; the compiler leaves out the zeros
template <class Floats, std::size_t Count>
GOSSIP_KERNEL void combine(const std::array<double, Count>& row, const Floats (&values)[Count], Floats& sum)
{
    sum = -Floats{};  // which, unlike +0, changes no sum, and is left out too
    GOSSIP_UNROLL
    for (std::size_t k = 0; k < Count; ++k) {
        if (row[k] != 0.0) {
            sum += float(row[k]) * values[k];
        }
    }
}

/// to = max(least, Matrix × from × Matrixᵀ) for \p count squares.
template <std::size_t N, const auto& Matrix>
GOSSIP_KERNEL void transformSquares(std::size_t count, const float* from, Squares read, float* to, Squares written,
                                    float least)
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
                    sum < least ? least - Floats{} : sum;
            }
        }
    }
}

/// The room holds the transformed filters, the transformed inputs of a group and the products of some blocks, each as
/// kProducts matrices.
class WinogradSums final : public ForwardSums {
public:
    explicit WinogradSums(const ConvolutionSizes& sizes)
        : m_sizes(sizes),
          m_lanes(sizes.middle.kernels.lanes),
          m_channels(std::size_t(sizes.in.channels)),
          m_terms(m_channels)
    {
        std::iota(m_terms.begin(), m_terms.end(), 0U);
        const Grid& middle = sizes.middle;
        const auto side = int(kOutputSide);
        for (int picture = 0; picture < sizes.together; ++picture) {
            for (int y = 0; y < middle.height; y += side) {
                for (int x = 0; x < middle.width; x += side) {
                    m_rows.push_back({std::uint32_t(m_tiles.size() * m_channels),
                                      std::uint32_t(m_tiles.size() * ConvolutionKernels::kBlocks * m_lanes)});
                    // The last tiles end at the edge, and overlap their neighbours.
                    m_tiles.push_back(sizes.windowAndOutput(picture, std::min(y, middle.height - side),
                                                            std::min(x, middle.width - side)));
                }
            }
        }
        m_filterStep = apart(std::size_t(middle.blocks()) * m_channels * m_lanes);
        m_inputStep = apart(m_tiles.size() * m_channels);
        m_productStep = apart(m_tiles.size() * ConvolutionKernels::kBlocks * m_lanes);
    }

    [[nodiscard]] std::size_t roomFloats() const override
    {
        return kProducts * (m_filterStep + m_inputStep + m_productStep);
    }

    void prepare(const float* weights, float* room) const override
    {
        const std::size_t tap = m_channels * m_lanes;
        overBlocks(m_sizes.middle, [&](int block, int blocks) {
            for (int b = 0; b < blocks; ++b) {
                transform<kOfFilter>(m_channels, weights + std::size_t(block + b) * m_sizes.taps() * tap,
                                     {m_lanes, kFilterSide * tap, tap},
                                     room + std::size_t(block) * tap + std::size_t(b) * m_lanes,
                                     inRoom(std::size_t(blocks) * m_lanes, m_filterStep));
            }
        });
    }

    void sum(const float* bias, const float* from, int count, float* room, float* to) const override
    {
        static constexpr std::array<float, ConvolutionKernels::kBlocks * kMostLanes> kNoBias alignas(64){};
        const Grid& middle = m_sizes.middle;
        const std::size_t tiles = m_tiles.size() / std::size_t(m_sizes.together) * std::size_t(count);
        float* const inputs = room + kProducts * m_filterStep;
        float* const products = inputs + kProducts * m_inputStep;
        for (std::size_t i = 0; i < tiles; ++i) {
            transform<kOfInput>(m_channels / m_lanes, from + m_tiles[i].from,
                                {m_lanes, m_sizes.paddedRow(), m_channels}, inputs + m_rows[i].from,
                                inRoom(m_lanes, m_inputStep));
        }
        overBlocks(middle, [&](int block, int blocks) {
            const std::size_t filter = std::size_t(block) * m_lanes;
            for (std::size_t p = 0; p < kProducts; ++p) {
                // The first point is 1, whose product goes into every output as it is.
                const PixelSums sums{m_terms, m_lanes, p == 0 ? bias + filter : kNoBias.data()};
                middle.kernels.sumPixels(sums, {m_rows.data(), tiles}, blocks, inputs + p * m_inputStep,
                                         room + p * m_filterStep + filter * m_channels, products + p * m_productStep);
            }
            for (std::size_t i = 0; i < tiles; ++i) {
                transform<kOfProducts>(std::size_t(blocks), products + m_rows[i].to, inRoom(m_lanes, m_productStep),
                                       to + m_tiles[i].to + std::size_t(block) * middle.block,
                                       {middle.block, std::size_t(middle.width) * middle.lanes, middle.lanes},
                                       m_sizes.least());
            }
        });
    }

private:
    /// An odd number of cache lines: all matrices are gone through at once, and must not meet in one set of the cache.
    static std::size_t apart(std::size_t floats) { return ((floats + kMostLanes - 1) / kMostLanes | 1U) * kMostLanes; }
    static Squares inRoom(std::size_t next, std::size_t step) { return {next, kInputSide * step, step}; }

    template <const auto& Matrix>
    void transform(std::size_t count, const float* from, Squares read, float* to, Squares written,
                   float least = kNoLeast) const
    {
        (m_lanes == 16 ? compiledFor<16, &transformSquares<16, Matrix>>()
                       : compiledFor<8, &transformSquares<8, Matrix>>())(count, from, read, to, written, least);
    }

    ConvolutionSizes m_sizes;
    std::size_t m_lanes;
    std::size_t m_channels;
    std::vector<std::uint32_t> m_terms;
    std::vector<PixelPair> m_tiles;  ///< of a whole group: in the input and in the output
    std::vector<PixelPair> m_rows;   ///< the same in a matrix of transformed inputs and in one of products
    std::size_t m_filterStep = 0, m_inputStep = 0, m_productStep = 0;  ///< from a matrix to the next
};

}  // namespace

bool isWinogradSooner(const ConvolutionSizes& s)
{
    // [floats] Filters and one picture, transformed. Of 256 × 256 channels, fetching them took longer than was saved.
    constexpr std::size_t kMostRoom = std::size_t(2) << 20U;
    const auto channels = std::size_t(s.in.channels);
    const auto filters = std::size_t(s.middle.channels);
    const std::size_t tiles = std::size_t(s.middle.pixels()) / (kOutputSide * kOutputSide);
    return s.kernel == int(kFilterSide) && s.stride == 1 && channels % s.middle.kernels.lanes == 0 &&
           std::min(s.middle.height, s.middle.width) >= int(kOutputSide) &&
           kProducts * (channels * filters + tiles * (channels + filters)) <= kMostRoom;
}

std::unique_ptr<ForwardSums> winogradSums(const ConvolutionSizes& sizes)
{
    return std::make_unique<WinogradSums>(sizes);
}

}  // namespace gossip::nn
