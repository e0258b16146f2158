// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/kernels/convolution_kernels.h"
#include "engine/learning/nn/kernels/simd.h"

#include <array>
#include <cstddef>

/// The transforms of Winograd's minimal filtering algorithm (Lavin and Gray, Fast Algorithms for Convolutional Neural
/// Networks, 2016, equation 8). An output tile is Aᵀ [Σ over channels of (G filter Gᵀ) ⊙ (Bᵀ input B)] A.
///
/// The matrices come from Toom–Cook multiplication. The product of two polynomials g and h is B [(G g) ⊙ (A h)]: G and
/// A evaluate them at a few points, and B interpolates the products of the values with Lagrange's polynomials, whose
/// divisors are moved into G. Sliding the filter g over an input is the transpose of that linear map of h, so Bᵀ acts
/// on the input and Aᵀ gives the output.
///
/// The last point is "infinity", where the value of a polynomial means its highest coefficient. A single 1 in G and in
/// A picks that coefficient. Its polynomial in B is the product over all finite points, which is 0 at each of them.
namespace gossip::nn::winograd {

inline constexpr std::size_t kOutputSide = 4;

template <std::size_t Rows, std::size_t Columns>
using Transform = std::array<std::array<double, Columns>, Rows>;

/// Returns interpolation points with small rounding errors. The forward pass relies on the first being 1.
template <std::size_t FilterSide>
constexpr auto interpolationPoints()
{
    if constexpr (FilterSide == 3) {
        return std::array{1.0, 0.0, -1.0, 0.5, -2.0};
    } else {
        return std::array{1.0, 0.0, -1.0, 2.0, -2.0, 0.5, -0.5};
    }
}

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
                // Subtracting a zero vector broadcasts the scalar to all lanes. The comparison preserves NaN.
                const Floats least = lowerBound - Floats{};
                copyWhereGreater(least, sum, least, sum);
                *reinterpret_cast<Floats*>(to + y * written.row + x * written.column) = sum;
            }
        }
    }
}

/// Runs transformSquares() with vectors of \p lanes floats.
template <const auto& Matrix>
void transform(std::size_t lanes, std::size_t count, const float* from, TileStrides read, float* to,
               TileStrides written, float lowerBound = kNoLowerBound)
{
    if (lanes == 16) {
        compiledFor<16, &transformSquares<16, Matrix>>()(count, from, read, to, written, lowerBound);
    } else {
        compiledFor<8, &transformSquares<8, Matrix>>()(count, from, read, to, written, lowerBound);
    }
}

/// Rounds a matrix stride up to an odd number of cache lines. All matrices are traversed at once and must not map to
/// the same cache set.
constexpr std::size_t paddedStride(std::size_t floats)
{
    // kMaxLanes floats are one cache line of 64 bytes, and `| 1U` raises an even number of lines to the next odd one.
    return ((floats + kMaxLanes - 1) / kMaxLanes | 1U) * kMaxLanes;
}

/// The sizes and matrices for filters of 3 × 3 or 5 × 5.
template <std::size_t FilterSide>
struct Tiling {
    static constexpr std::size_t kInputSide = kOutputSide + FilterSide - 1;
    static constexpr std::size_t kProducts = kInputSide * kInputSide;
    static constexpr std::array<double, kInputSide - 1> kPoints = interpolationPoints<FilterSide>();

    /// The filter transform G. Row j holds the powers of point j, divided by the product of (point j − point) over all
    /// other points.
    static constexpr auto kFilterTransform = [] {
        Transform<kInputSide, FilterSide> matrix{};
        for (std::size_t j = 0; j < kPoints.size(); ++j) {
            double entry = 1.0;
            for (const double other : kPoints) {
                if (other != kPoints[j]) {
                    entry /= kPoints[j] - other;
                }
            }
            for (std::size_t power = 0; power < FilterSide; ++power, entry *= kPoints[j]) {
                matrix[j][power] = entry;
            }
        }
        matrix.back().back() = 1.0;
        return matrix;
    }();

    /// The input transform Bᵀ. Row j holds the coefficients of the product of (x − point) over all points except j.
    static constexpr auto kInputTransform = [] {
        Transform<kInputSide, kInputSide> matrix{};
        for (std::size_t j = 0; j < kInputSide; ++j) {
            matrix[j][0] = 1.0;
            for (std::size_t other = 0; other < kPoints.size(); ++other) {
                if (other == j) {
                    continue;
                }
                // This multiplies the polynomial by (x − point) in place, from its highest coefficient down.
                for (std::size_t power = kInputSide; power-- > 0;) {
                    matrix[j][power] = (power > 0 ? matrix[j][power - 1] : 0.0) - kPoints[other] * matrix[j][power];
                }
            }
        }
        return matrix;
    }();

    /// The output transform Aᵀ. Column j holds the powers of point j.
    static constexpr auto kOutputTransform = [] {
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

    /// Returns the strides of transformed tiles, which are spread over kProducts matrices that lie \p step apart.
    static constexpr TileStrides scratchStrides(std::size_t next, std::size_t step)
    {
        return {next, kInputSide * step, step};
    }
};

}  // namespace gossip::nn::winograd
