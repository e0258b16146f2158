// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/interleaving.h"

#include "engine/learning/nn/kernels/simd.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace gossip::nn {
namespace {

/// Transposes N vectors of N lanes. Each stage swaps one bit of the row's number with that bit of the lane's.
template <std::size_t N, std::size_t Bit, std::size_t... Lane>
GOSSIP_KERNEL void transposeTile(typename Lanes<N>::Floats (&tile)[N], std::index_sequence<Lane...> lanes)
{
    GOSSIP_UNROLL
    for (std::size_t row = 0; row < N; ++row) {
        if ((row & Bit) == 0) {
            const auto a = tile[row];
            const auto b = tile[row + Bit];
            tile[row] = __builtin_shufflevector(a, b, ((Lane & Bit) != 0 ? N + Lane - Bit : Lane)...);
            tile[row + Bit] = __builtin_shufflevector(a, b, ((Lane & Bit) != 0 ? N + Lane : Lane + Bit)...);
        }
    }
    if constexpr (Bit > 1) {
        transposeTile<N, Bit / 2>(tile, lanes);
    }
}

template <std::size_t N>
GOSSIP_KERNEL void interleaveRows(const float* matrix, std::size_t rows, std::span<const std::uint32_t> places,
                                  float* vectors)
{
    const std::size_t columns = places.size();
    if (columns < N) {
        for (std::size_t column = 0; column < columns; ++column) {
            for (std::size_t row = 0; row < N; ++row) {
                vectors[places[column] + row] = row < rows ? matrix[row * columns + column] : 0.0F;
            }
        }
        return;
    }
    for (std::size_t next = 0; next < columns; next += N) {
        const std::size_t first = std::min(next, columns - N);  // The last tile may overlap the one before it.
        typename Lanes<N>::Floats tile[N];
        GOSSIP_UNROLL
        for (std::size_t row = 0; row < N; ++row) {
            typename Lanes<N>::Floats values{};
            if (row < rows) {
                std::memcpy(&values, matrix + row * columns + first, sizeof values);
            }
            tile[row] = values;
        }
        transposeTile<N, N / 2>(tile, std::make_index_sequence<N>());
        GOSSIP_UNROLL
        for (std::size_t i = 0; i < N; ++i) {
            *reinterpret_cast<typename Lanes<N>::Floats*>(vectors + places[first + i]) = tile[i];
        }
    }
}

template <std::size_t N>
GOSSIP_KERNEL void deinterleaveRows(const float* vectors, std::span<const std::uint32_t> places, float* matrix,
                                    std::size_t rows)
{
    const std::size_t columns = places.size();
    if (columns < N) {
        for (std::size_t row = 0; row < std::min(rows, N); ++row) {
            for (std::size_t column = 0; column < columns; ++column) {
                matrix[row * columns + column] = vectors[places[column] + row];
            }
        }
        return;
    }
    for (std::size_t next = 0; next < columns; next += N) {
        const std::size_t first = std::min(next, columns - N);
        typename Lanes<N>::Floats tile[N];
        GOSSIP_UNROLL
        for (std::size_t i = 0; i < N; ++i) {
            tile[i] = *reinterpret_cast<const typename Lanes<N>::Floats*>(vectors + places[first + i]);
        }
        transposeTile<N, N / 2>(tile, std::make_index_sequence<N>());
        GOSSIP_UNROLL
        for (std::size_t row = 0; row < N; ++row) {
            if (const auto values = tile[row]; row < rows) {
                std::memcpy(matrix + row * columns + first, &values, sizeof values);
            }
        }
    }
}

}  // namespace

void Interleaving::toVectors(const float* matrix, std::size_t rows, float* vectors) const
{
    const auto kernel = lanes == 16 ? compiledFor<16, &interleaveRows<16>>() : compiledFor<8, &interleaveRows<8>>();
    kernel(matrix, rows, places, vectors);
}

void Interleaving::toRows(const float* vectors, float* matrix, std::size_t rows) const
{
    const auto kernel = lanes == 16 ? compiledFor<16, &deinterleaveRows<16>>() : compiledFor<8, &deinterleaveRows<8>>();
    kernel(vectors, places, matrix, rows);
}

}  // namespace gossip::nn
