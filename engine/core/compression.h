// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/scenario.h>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

/// Lossy forms of arrays on the wire: the values are replaced by what the receiver unpacks.
namespace gossip {

/// bf16: to the nearest of 8 significant bits, |error| ≤ 2⁻⁸ |x|. int8: in blocks of 256 values to the nearest of 255
/// equal steps between ± the block's largest magnitude m, |error| ≤ m / 254. What is not finite does not become finite.
void roundAsSent(std::span<float> values, Compression compression);
/// Bytes of so many numbers: 4 each; bf16: 2; int8: 1 each and 4 a block.
std::size_t wireBytes(std::size_t numbers, Compression compression);

/// The bytes that travel, wireBytes() of them, little-endian; unpacked they are the values as roundAsSent() leaves
/// them, but that a block of int8 with a value that is not finite has no finite one.
void pack(std::span<const float> values, Compression compression, std::string& bytes);
/// \param bytes  wireBytes() of as many values
void unpack(std::string_view bytes, Compression compression, std::span<float> values);

/// How many a \p share of so many values is, at least one.
std::size_t countKept(std::size_t values, double share);
/// Keeps the \p kept values of largest magnitude (of equals the first), the rest becomes zero.
/// \param kept  1 to all
void keepLargest(std::span<float> values, std::size_t kept);

}  // namespace gossip
