// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <span>

/// Inspects the structure of an image file without decoding it.
namespace gossip::datasets {

enum class ImageFileFormat { unknown, jpeg, png, bmp, netpbm, tiff, webp, gzip };

/// Detects the format from the first bytes, regardless of the file name.
ImageFileFormat detectImageFormat(std::span<const std::uint8_t> file);

/// Properties of a JPEG file, read from its marker segments.
struct JpegLayout {
    bool hasEndMarker = false;
    /// True if progressive or non-interleaved, so that the decoder must buffer the whole image.
    bool isMultiScan = false;
    int channels = 0;
};
JpegLayout jpegLayout(std::span<const std::uint8_t> file);

/// Returns true if the file's structure shows that it is truncated. Decoders report truncation inconsistently, so it is
/// checked here. Always false for JPEG, whose truncation is detected while decoding.
bool isTruncated(ImageFileFormat kind, std::span<const std::uint8_t> file);

}  // namespace gossip::datasets
