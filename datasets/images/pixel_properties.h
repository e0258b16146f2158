// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/enum_names.h"

#include <array>
#include <cstddef>

namespace gossip::datasets {

/// The number type of the pixels in a file. Each also stands for the narrower numbers of its kind, so packed
/// 12-bit values are `uint16`. All but `uint8` need PixelLevels to become a sample.
enum class PixelType { uint8, uint16, uint32, int16, int32, floatingPoint };

/// Larger magnitudes are not measurements; programs write them for pixels without a value.
inline constexpr double kMaxPixelValue = 1e15;

/// The pixel type of an image file, and what is lost when the file becomes a sample.
struct PixelProperties {
    PixelType type = PixelType::uint8;
    bool hasUnusedContent = false;  ///< Further pages, frames or channels.
    bool hasMissingPixels = false;  ///< NaN or infinite values, which were replaced.
    bool isClipped = false;         ///< Known only after the import: the sample has values beyond the levels.
    bool isFlattened = false;       ///< Known only after the import: the levels leave the sample almost no contrast.
    bool isDominated = false;       ///< Known only after the import: a few extreme pixels take nearly all gray levels.
    bool operator==(const PixelProperties&) const = default;
};

}  // namespace gossip::datasets

namespace gossip {

/// The names are for messages and for model files.
template <>
struct EnumNames<datasets::PixelType> {
    using enum datasets::PixelType;
    static constexpr std::array<std::pair<datasets::PixelType, const char*>, 6> kAll{{{uint8, "uint8"},
                                                                                      {uint16, "uint16"},
                                                                                      {uint32, "uint32"},
                                                                                      {int16, "int16"},
                                                                                      {int32, "int32"},
                                                                                      {floatingPoint, "float"}}};
};

}  // namespace gossip
