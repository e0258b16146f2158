// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_kernels.h"

#include "engine/learning/nn/kernels/simd.h"

#include <algorithm>
#include <array>
#include <utility>

namespace gossip::nn {
namespace {

constexpr int kBlocks = ConvolutionKernels::kBlocks;
constexpr int kPixels = 8;   // The most output pixels that one micro-kernel computes.
constexpr int kPlaces = 16;  // The most values of a kernel row whose gradient one micro-kernel sums.

/// Number of accumulators that fit in registers next to the weights and one input value. AVX2 has 16 registers and
/// AVX-512 has 32.
template <std::size_t N>
constexpr int kSums = N == 16 ? 24 : 12;

template <std::size_t N>
constexpr int maxPixels(int blocks)
{
    return std::min(kPixels, kSums<N> / blocks);
}

template <std::size_t N>
constexpr int maxPlaces(int blocks)
{
    return std::min(kPlaces, kSums<N> / blocks);
}

template <std::size_t N>
GOSSIP_KERNEL auto& vectorAt(float* floats)
{
    return *reinterpret_cast<typename Lanes<N>::Floats*>(floats);
}

template <std::size_t N>
GOSSIP_KERNEL const auto& vectorAt(const float* floats)
{
    return *reinterpret_cast<const typename Lanes<N>::Floats*>(floats);
}

/// Adds the input at offset \p place of each pixel, times its weights, to the sums. Here and below, subtracting a zero
/// vector from a scalar broadcasts it to all lanes.
template <std::size_t N, int Pixels, int Blocks>
GOSSIP_KERNEL void addTerm(const float* const (&read)[Pixels], std::size_t place, const float* weights,
                           typename Lanes<N>::Floats (&sums)[Pixels][Blocks])
{
    typename Lanes<N>::Floats w[Blocks];
    GOSSIP_UNROLL
    for (std::size_t b = 0; b < Blocks; ++b) {
        w[b] = vectorAt<N>(weights + b * N);
    }
    GOSSIP_UNROLL
    for (std::size_t p = 0; p < Pixels; ++p) {
        const auto value = read[p][place] - typename Lanes<N>::Floats{};
        GOSSIP_UNROLL
        for (std::size_t b = 0; b < Blocks; ++b) {
            sums[p][b] += value * w[b];
        }
    }
}

/// Computes a tile of Pixels × Blocks output vectors, whose sums stay in registers.
template <std::size_t N, int Pixels, int Blocks>
GOSSIP_KERNEL void sumSomePixels(const PixelSumArgs& s, const PixelPair* pixels, const float* from,
                                 const float* weights, float* to)
{
    using Floats = typename Lanes<N>::Floats;
    const float* read[Pixels];
    Floats sums[Pixels][Blocks];
    GOSSIP_UNROLL
    for (std::size_t p = 0; p < Pixels; ++p) {
        read[p] = from + pixels[p].from;
        GOSSIP_UNROLL
        for (std::size_t b = 0; b < Blocks; ++b) {
            sums[p][b] = vectorAt<N>(s.bias ? s.bias + b * N : to + pixels[p].to + b * s.toBlock);
        }
    }
    // With few accumulators the additions would wait for each other, so alternate between two sets.
    constexpr std::size_t kTurns = Pixels * Blocks * 2 <= kSums<N> ? 2 : 1;
    Floats others[Pixels][Blocks]{};
    const std::uint32_t* term = s.terms.data();
    const std::uint32_t* const end = term + s.terms.size();
    for (; term + kTurns <= end; term += kTurns, weights += kTurns * Blocks * N) {
        addTerm<N, Pixels, Blocks>(read, *term, weights, sums);
        if constexpr (kTurns == 2) {
            addTerm<N, Pixels, Blocks>(read, term[1], weights + Blocks * N, others);
        }
    }
    if (term < end) {
        addTerm<N, Pixels, Blocks>(read, *term, weights, sums);
    }
    GOSSIP_UNROLL
    for (std::size_t p = 0; p < Pixels; ++p) {
        GOSSIP_UNROLL
        for (std::size_t b = 0; b < Blocks; ++b) {
            sums[p][b] += others[p][b];
        }
    }
    const Floats lowerBound = s.lowerBound - Floats{};
    GOSSIP_UNROLL
    for (std::size_t p = 0; p < Pixels; ++p) {
        GOSSIP_UNROLL
        for (std::size_t b = 0; b < Blocks; ++b) {
            // The comparison preserves NaN, so that divergence is detected.
            Floats sum = sums[p][b];
            copyWhereGreater(lowerBound, sum, lowerBound, sum);
            vectorAt<N>(to + pixels[p].to + b * s.toBlock) = sum;
        }
    }
}

/// Accumulates a tile of TapRows × Places × Blocks vectors of the weight gradient over all output pixels.
template <std::size_t N, int TapRows, int Places, int Blocks>
// NOLINTNEXTLINE(readability-function-cognitive-complexity): one unrolled loop nest keeps the sums in registers.
GOSSIP_KERNEL void sumSomeWeights(const WeightGradientArgs& s, const float* src, const float* diff, float* weights)
{
    using Floats = typename Lanes<N>::Floats;
    Floats sums[TapRows][Places][Blocks];
    GOSSIP_UNROLL
    for (std::size_t r = 0; r < TapRows; ++r) {
        GOSSIP_UNROLL
        for (std::size_t i = 0; i < Places; ++i) {
            GOSSIP_UNROLL
            for (std::size_t b = 0; b < Blocks; ++b) {
                sums[r][i][b] = vectorAt<N>(weights + (r * s.places + i) * N + b * s.weightsBlock);
            }
        }
    }
    for (std::size_t image = 0; image < s.images; ++image) {
        for (std::size_t y = 0; y < s.rows; ++y) {
            const float* pixel = src + image * s.srcImage + y * s.srcRow;
            const float* gradient = diff + image * s.diffImage + y * s.diffRow;
            for (std::size_t x = 0; x < s.columns; ++x, pixel += s.srcPixel, gradient += s.diffPixel) {
                Floats d[Blocks];
                GOSSIP_UNROLL
                for (std::size_t b = 0; b < Blocks; ++b) {
                    d[b] = vectorAt<N>(gradient + b * s.diffBlock);
                }
                GOSSIP_UNROLL
                for (std::size_t r = 0; r < TapRows; ++r) {
                    GOSSIP_UNROLL
                    for (std::size_t i = 0; i < Places; ++i) {
                        const Floats value = pixel[r * s.srcKernelRow + i] - Floats{};
                        GOSSIP_UNROLL
                        for (std::size_t b = 0; b < Blocks; ++b) {
                            sums[r][i][b] += value * d[b];
                        }
                    }
                }
            }
        }
    }
    GOSSIP_UNROLL
    for (std::size_t r = 0; r < TapRows; ++r) {
        GOSSIP_UNROLL
        for (std::size_t i = 0; i < Places; ++i) {
            GOSSIP_UNROLL
            for (std::size_t b = 0; b < Blocks; ++b) {
                vectorAt<N>(weights + (r * s.places + i) * N + b * s.weightsBlock) = sums[r][i][b];
            }
        }
    }
}

/// Builds the dispatch table of sumSomePixels(), indexed by (pixels − 1) × kBlocks + blocks − 1. Here and in
/// placeTable(), entries whose sums would not fit into the registers are never called. std::min() fills them with an
/// existing kernel, so that no code is generated for them.
template <std::size_t N, std::size_t... Index>
constexpr auto pixelTable(std::index_sequence<Index...>)
{
    return std::array{
        compiledFor<N, &sumSomePixels<N, std::min(int(Index) / kBlocks + 1, maxPixels<N>(int(Index) % kBlocks + 1)),
                                      int(Index) % kBlocks + 1>>()...};
}

/// Builds the dispatch table of sumSomeWeights(), indexed by (places − 1) × kBlocks + blocks − 1.
template <std::size_t N, std::size_t... Index>
constexpr auto placeTable(std::index_sequence<Index...>)
{
    return std::array{
        compiledFor<N, &sumSomeWeights<N, 1, std::min(int(Index) / kBlocks + 1, maxPlaces<N>(int(Index) % kBlocks + 1)),
                                       int(Index) % kBlocks + 1>>()...};
}

/// Builds the dispatch table for one block and several short kernel rows, indexed by places − 1.
template <std::size_t N, int TapRows, std::size_t... Index>
constexpr auto rowsTable(std::index_sequence<Index...>)
{
    return std::array{compiledFor<N, &sumSomeWeights<N, TapRows, int(Index) + 1, 1>>()...};
}

template <std::size_t N>
void sumPixels(const PixelSumArgs& sums, std::span<const PixelPair> pixels, int blocks, const float* from,
               const float* weights, float* to)
{
    static constexpr auto kTable = pixelTable<N>(std::make_index_sequence<std::size_t(kPixels * kBlocks)>());
    while (!pixels.empty()) {
        const int count = nextChunkSize(int(pixels.size()), maxPixels<N>(blocks));
        kTable[std::size_t((count - 1) * kBlocks + blocks - 1)](sums, pixels.data(), from, weights, to);
        pixels = pixels.subspan(std::size_t(count));
    }
}

template <std::size_t N>
void sumWeights(const WeightGradientArgs& s, int blocks, const float* src, const float* diff, float* weights)
{
    static constexpr auto kTable = placeTable<N>(std::make_index_sequence<std::size_t(kPlaces * kBlocks)>());
    static constexpr auto kTwoRows = rowsTable<N, 2>(std::make_index_sequence<std::size_t(kSums<N> / 3)>());
    static constexpr auto kThreeRows = rowsTable<N, 3>(std::make_index_sequence<std::size_t(kSums<N> / 4)>());
    // One short kernel row has too few sums to fill the registers, so two or three rows are computed together.
    const bool combinesRows = blocks <= 1 && s.places <= kTwoRows.size();
    const int maxRows = s.places > kThreeRows.size() ? 2 : 3;
    const auto microKernelFor = [blocks](int rowCount, int placeCount) {
        if (rowCount == 3) {
            return kThreeRows[std::size_t(placeCount - 1)];
        }
        if (rowCount == 2) {
            return kTwoRows[std::size_t(placeCount - 1)];
        }
        return kTable[std::size_t((placeCount - 1) * kBlocks + blocks - 1)];
    };
    for (int row = 0, rows = 0; row < int(s.kernelRows); row += rows) {
        rows = combinesRows ? nextChunkSize(int(s.kernelRows) - row, maxRows) : 1;
        for (int place = 0, places = 0; place < int(s.places); place += places) {
            places = rows > 1 ? int(s.places) : nextChunkSize(int(s.places) - place, maxPlaces<N>(blocks));
            const auto sum = microKernelFor(rows, places);
            sum(s, src + std::size_t(row) * s.srcKernelRow + place, diff,
                weights + (std::size_t(row) * s.places + std::size_t(place)) * N);
        }
    }
}

/// Computes to += sparse × from for the first Count vectors of each dense row.
template <std::size_t N, int Count>
GOSSIP_KERNEL void addSomeOfProduct(const SparseRows& sparse, const DenseRows& fromRows, const float* from,
                                    const DenseRows& toRows, float* to)
{
    using Floats = typename Lanes<N>::Floats;
    using Anywhere [[gnu::aligned(alignof(float))]] = Floats;
    const float* read[Count];
    GOSSIP_UNROLL
    for (std::size_t v = 0; v < Count; ++v) {
        read[v] = from + fromRows.vectors[v];
    }
    for (std::size_t row = 0; row < sparse.rows; ++row) {
        if (sparse.counts[row] == 0) {
            continue;
        }
        Floats sums[Count]{};
        for (const SparseEntry& entry : sparse.row(row)) {
            const Floats value = entry.value - Floats{};
            const std::size_t begin = entry.column * fromRows.step;
            GOSSIP_UNROLL
            for (std::size_t v = 0; v < Count; ++v) {
                sums[v] += value * *reinterpret_cast<const Anywhere*>(read[v] + begin);
            }
        }
        float* const written = to + row * toRows.step;
        GOSSIP_UNROLL
        for (std::size_t v = 0; v < Count; ++v) {
            *reinterpret_cast<Anywhere*>(written + toRows.vectors[v]) += sums[v];
        }
    }
}

/// Builds the dispatch table of addSomeOfProduct(), indexed by the number of vectors − 1.
template <std::size_t N, std::size_t... Index>
constexpr auto productTable(std::index_sequence<Index...>)
{
    return std::array{compiledFor<N, &addSomeOfProduct<N, int(Index) + 1>>()...};
}

template <std::size_t N>
void addProduct(const SparseRows& sparse, const DenseRows& fromRows, const float* from, const DenseRows& toRows,
                float* to)
{
    // The count is limited because the address of each vector also takes a register.
    static constexpr auto kTable = productTable<N>(std::make_index_sequence<10>());
    for (std::size_t first = 0, count = 0; first < fromRows.vectors.size(); first += count) {
        count = std::size_t(nextChunkSize(int(fromRows.vectors.size() - first), int(kTable.size())));
        kTable[count - 1](sparse, {fromRows.step, fromRows.vectors.subspan(first)}, from,
                          {toRows.step, toRows.vectors.subspan(first)}, to);
    }
}

template <std::size_t N>
GOSSIP_KERNEL void sumVectors(std::size_t count, std::size_t step, const float* from, float* sum)
{
    auto total = vectorAt<N>(sum);
    for (std::size_t i = 0; i < count; ++i, from += step) {
        total += vectorAt<N>(from);
    }
    vectorAt<N>(sum) = total;
}

template <std::size_t N>
GOSSIP_KERNEL void backwardRelu(std::size_t floats, const float* dst, float* diff)
{
    using Floats = typename Lanes<N>::Floats;
    for (std::size_t i = 0; i < floats; i += N) {
        const Floats output = vectorAt<N>(dst + i);
        const Floats gradient = vectorAt<N>(diff + i);
        Floats passed{};
        copyWhereGreater(output, Floats{}, gradient, passed);
        vectorAt<N>(diff + i) = passed;
    }
}

template <std::size_t N>
constexpr ConvolutionKernels kKernels{N,
                                      sumPixels<N>,
                                      sumWeights<N>,
                                      addProduct<N>,
                                      compiledFor<N, &sumVectors<N>>(),
                                      compiledFor<N, &backwardRelu<N>>()};

}  // namespace

const ConvolutionKernels* convolutionKernels(int floats)
{
    switch (activeSimdLevel()) {
    case SimdLevel::avx512:
        return floats > 8 ? &kKernels<16> : &kKernels<8>;
    case SimdLevel::avx2:
        return &kKernels<8>;
    case SimdLevel::baseline:
        break;
    }
    return nullptr;
}

}  // namespace gossip::nn
