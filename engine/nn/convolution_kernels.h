// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>

/// The sums that a convolution consists of, in vector code. Steps and offsets are in floats; what is written, and
/// weights, lies in blocks of as many channels as a vector has lanes.
namespace gossip::nn {

/// Where a pixel that is read and one that is written begin.
struct PixelPair {
    std::uint32_t from;
    std::uint32_t to;
};

inline constexpr float kNoLeast = -std::numeric_limits<float>::infinity();

/// to = Σ from × weights over some numbers of each pixel that is read.
struct PixelSums {
    std::span<const std::uint32_t> terms;  ///< how far each lies behind the pixel's beginning
    std::size_t toBlock = 0;
    const float* bias = nullptr;  ///< what the sums begin with; null: with what is there
    float least = kNoLeast;       ///< for a sum below it; 0 is ReLU
};

struct SparseEntry {
    float value;
    std::uint32_t column;
};

/// A matrix of which only what is not zero is kept, row by row.
struct SparseRows {
    std::size_t rows;
    std::size_t room;  ///< entries from a row to the next
    SparseEntry* entries;
    std::uint32_t* counts;

    [[nodiscard]] std::span<const SparseEntry> row(std::size_t i) const { return {entries + i * room, counts[i]}; }
};

/// A matrix whose rows consist of vectors that may lie at any float, and may overlap.
struct DenseRows {
    std::size_t step;                        ///< from a row to the next
    std::span<const std::uint32_t> vectors;  ///< how far each lies behind its row's beginning
};

/// weights += Σ over output pixels of src × diff, for every place of the kernel.
struct WeightSums {
    std::size_t kernelRows, places;  ///< places: those in a row of the kernel × channels, side by side
    std::size_t pictures, rows, columns;
    std::size_t srcPicture, srcRow, srcPixel;  ///< from one output's first place to the next one's
    std::size_t srcKernelRow;
    std::size_t diffPicture, diffRow, diffPixel, diffBlock;
    std::size_t weightsBlock;
};

struct ConvolutionKernels {
    std::size_t lanes;
    /// Blocks of channels that are written at a time.
    static constexpr int kBlocks = 3;

    /// \param weights  for each term `blocks` vectors
    void (*sumPixels)(const PixelSums& sums, std::span<const PixelPair> pixels, int blocks, const float* from,
                      const float* weights, float* to);
    /// \param weights  a vector for each place, row by row
    void (*sumWeights)(const WeightSums& sums, int blocks, const float* src, const float* diff, float* weights);
    /// to += sparse × from
    void (*addProduct)(const SparseRows& sparse, const DenseRows& fromRows, const float* from, const DenseRows& toRows,
                       float* to);
    /// sum += Σ of `count` vectors that lie `step` apart
    void (*sumVectors)(std::size_t count, std::size_t step, const float* from, float* sum);
    /// ReLU's backward pass: no gradient where the output was not positive
    void (*dropNegative)(std::size_t floats, const float* dst, float* diff);
};

inline constexpr std::size_t kMostLanes = 16;

/// For the widest vectors that are in use and that so many \p floats side by side fill more than half of; null where
/// the processor's are too narrow for us to be faster than oneDNN.
const ConvolutionKernels* convolutionKernels(int floats);

/// How many of \p left things to do next, at most \p most, so that the last turns are about equally large: few sums at
/// a time would wait for each other.
constexpr int evenShare(int left, int most)
{
    return left >= 2 * most ? most : left > most ? (left + 1) / 2 : left;
}

}  // namespace gossip::nn
