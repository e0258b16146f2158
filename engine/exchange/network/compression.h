// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/network_spec.h"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

/// Lossy compression of arrays for transmission: quantization and top-k sparsification.
namespace gossip {

/// Replaces \p values with what a receiver would decode. Non-finite values never become finite.
/// bf16 rounds to 8 significant bits, so |error| ≤ 2⁻⁸ |x|.
/// int8 rounds each block of 256 values to the nearest of 255 evenly spaced levels between ±m, where m is the largest
/// magnitude in the block, so |error| ≤ m / 254.
void quantizeInPlace(std::span<float> values, Compression compression);
/// Returns the encoded size of an array: 4 bytes per value uncompressed, 2 for bf16, and 1 plus 4 per block for int8.
std::size_t wireBytes(std::size_t numbers, Compression compression);

/// Encodes \p values as wireBytes() little-endian bytes. Decoding gives the same values as quantizeInPlace(), except
/// that an int8 block with a non-finite value decodes to non-finite values throughout.
void pack(std::span<const float> values, Compression compression, std::string& bytes);
/// Decodes the output of pack().
/// \param bytes  Must have the size that wireBytes() returns for the number of \p values.
void unpack(std::string_view bytes, Compression compression, std::span<float> values);

/// Returns how many of \p values entries top-k sparsification keeps for \p fraction: rounded up, and at least one.
std::size_t topKCount(std::size_t values, double fraction);
/// Keeps the \p kept values of largest magnitude and sets the rest to zero. Ties go to the lower index.
/// \param kept  Must be between 1 and the number of values.
void keepTopK(std::span<float> values, std::size_t kept);

}  // namespace gossip
