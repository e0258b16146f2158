// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <span>
#include <vector>

namespace gossip::nn {

/// Converts between a few rows of a plain matrix and SIMD vectors, each of which holds one column with a row per lane.
struct Interleaving {
    std::size_t lanes;                  ///< 8 or 16, as the processor allows.
    std::vector<std::uint32_t> places;  ///< For each column, the offset of its vector in floats.

    /// Reads the first \p rows rows of \p matrix, or as many as there are lanes. Any further lanes become zero.
    void toVectors(const float* matrix, std::size_t rows, float* vectors) const;
    /// Writes those same rows.
    void toRows(const float* vectors, float* matrix, std::size_t rows) const;
};

}  // namespace gossip::nn
