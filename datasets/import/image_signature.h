// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_scaler.h"
#include "engine/learning/data/dataset.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

/// Small descriptions of images by which near duplicates are recognized. They are band-pass filtered, which removes
/// lighting, and clipped at a low quantile, so that a few strong edges count no more than the texture between them.
/// They hold integers, so comparisons give the same result on every processor.
namespace gossip::datasets {

inline constexpr int kSymmetries = 8;  ///< The flips and quarter turns of a square; 0 is the identity.
inline constexpr int kDetailSide = 32;
inline constexpr int kSketchSide = 8;
inline constexpr int kSketchNorm = 4096;

/// A coarse map of Euclidean length kSketchNorm, or all zeros. It tolerates shifts and serves to find candidates.
using ImageSketch = std::array<std::int16_t, std::size_t{kSketchSide} * kSketchSide>;
/// A finer map, which serves to verify candidates.
using ImageDetail = std::array<std::int8_t, std::size_t{kDetailSide} * kDetailSide>;
/// An ImageDetail whose margin, which a shift may move out of the image, is zero.
using DetailWindow = std::array<std::int16_t, std::size_t{kDetailSide} * kDetailSide>;

/// Both maps cover the whole image, row by row. Each of their values is called a cell.
struct ImageSignature {
    ImageSketch sketch{};
    ImageDetail detail{};
};

/// Describes the part \p rows × \p columns of a sample (C × H × W, planar), stretched to a square.
ImageSignature signatureOf(std::span<const std::uint8_t> sample, const ImageShape& shape, PixelRange rows,
                           PixelRange columns);

/// Returns \p sketch flipped and turned by one of the kSymmetries.
ImageSketch transformed(const ImageSketch& sketch, int symmetry);

/// Returns \p detail with its margin set to zero.
DetailWindow windowOf(const ImageDetail& detail);

/// Returns the cosine similarity, from -1 to 1.
double correlationOf(const DetailWindow& a, const DetailWindow& b);

/// Returns \p detail flipped and turned by \p symmetry, and then rotated by up to 16° and shifted by up to a sixteenth
/// of its side to fit \p target best.
DetailWindow alignedWindow(const ImageDetail& detail, int symmetry, const DetailWindow& target);

template <std::size_t N>
std::int32_t dotProduct(const std::array<std::int16_t, N>& a, const std::array<std::int16_t, N>& b)
{
    const std::int16_t* x = a.data();
    const std::int16_t* y = b.data();
    std::int32_t sum = 0;
    for (std::size_t i = 0; i < N; ++i) {
        sum += x[i] * y[i];
    }
    return sum;
}

}  // namespace gossip::datasets
