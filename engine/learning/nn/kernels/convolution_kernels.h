// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>

/// SIMD micro-kernels for convolution. Strides and offsets are in floats. Outputs and weights are stored in blocks of
/// as many channels as a vector has lanes.
namespace gossip::nn {

/// The offsets of a source pixel and of the corresponding destination pixel.
struct PixelPair {
    std::uint32_t from;
    std::uint32_t to;
};

inline constexpr float kNoLowerBound = -std::numeric_limits<float>::infinity();

/// Arguments of ConvolutionKernels::sumPixels, which computes to = Σ from × weights for each pixel.
struct PixelSumArgs {
    std::span<const std::uint32_t> terms;  ///< Offsets of the summed inputs, relative to the source pixel.
    std::size_t toBlock = 0;               ///< Stride between output channel blocks.
    const float* bias = nullptr;  ///< Initial value of the sums. If null, the sums are added to the existing output.
    float lowerBound = kNoLowerBound;  ///< Results are clamped to this minimum; 0 gives ReLU.
};

struct SparseEntry {
    float value;
    std::uint32_t column;
};

/// A sparse matrix that stores the nonzero entries of each row.
struct SparseRows {
    std::size_t rows;
    std::size_t rowCapacity;  ///< Stride between rows, in entries.
    SparseEntry* entries;
    std::uint32_t* counts;

    [[nodiscard]] std::span<const SparseEntry> row(std::size_t i) const
    {
        return {entries + i * rowCapacity, counts[i]};
    }
};

/// A dense matrix whose rows consist of vectors that may be unaligned and may overlap.
struct DenseRows {
    std::size_t step;                        ///< Stride between rows.
    std::span<const std::uint32_t> vectors;  ///< Offset of each vector from the start of its row.
};

/// Arguments of ConvolutionKernels::sumWeights, which computes weights += Σ over output pixels of src × diff for every
/// kernel position.
struct WeightGradientArgs {
    std::size_t kernelRows, places;  ///< `places` is the number of contiguous values per kernel row: width × channels.
    std::size_t images, rows, columns;       ///< The extent of the output.
    std::size_t srcImage, srcRow, srcPixel;  ///< Input strides between the windows of consecutive outputs.
    std::size_t srcKernelRow;                ///< Input stride between the rows of one window.
    std::size_t diffImage, diffRow, diffPixel, diffBlock;  ///< Strides of the output gradient.
    std::size_t weightsBlock;  ///< Stride between the weights of consecutive blocks of filters.
};

/// A table of convolution micro-kernels compiled for one vector width.
struct ConvolutionKernels {
    std::size_t lanes;
    /// Maximum number of channel blocks that are computed at once.
    static constexpr int kBlocks = 3;

    /// Computes the output pixels described by PixelSumArgs.
    /// \param weights  `blocks` vectors for each term
    void (*sumPixels)(const PixelSumArgs& sums, std::span<const PixelPair> pixels, int blocks, const float* from,
                      const float* weights, float* to);
    /// Accumulates the weight gradient described by WeightGradientArgs.
    /// \param weights  one vector for each kernel position and input channel, row by row
    void (*sumWeights)(const WeightGradientArgs& sums, int blocks, const float* src, const float* diff, float* weights);
    /// to += sparse × from
    void (*addProduct)(const SparseRows& sparse, const DenseRows& fromRows, const float* from, const DenseRows& toRows,
                       float* to);
    /// Adds `count` vectors, spaced `step` floats apart, to `sum`.
    void (*sumVectors)(std::size_t count, std::size_t step, const float* from, float* sum);
    /// Backward pass of ReLU: zeroes the gradient wherever the output was not positive.
    void (*backwardRelu)(std::size_t floats, const float* dst, float* diff);
};

inline constexpr std::size_t kMaxLanes = 16;

/// Returns the kernels for the widest enabled vectors that \p floats contiguous values fill more than half, using at
/// least AVX2. Returns null if the processor's vectors are too narrow to outperform oneDNN.
const ConvolutionKernels* convolutionKernels(int floats);

/// Returns the size of the next chunk of \p left remaining items, at most \p maxChunk. The last chunks are balanced,
/// because a small chunk has too few independent sums to hide the instruction latency.
constexpr int nextChunkSize(int left, int maxChunk)
{
    if (left >= 2 * maxChunk) {
        return maxChunk;
    }
    if (left > maxChunk) {
        return (left + 1) / 2;
    }
    return left;
}

}  // namespace gossip::nn
