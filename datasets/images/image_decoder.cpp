// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_decoder.h"

#include "datasets/images/image_decoder_backends.h"

#include <gossip/core/inflate.h>

#include <optional>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

Error unknownImageFormatError()
{
    return error(GOSSIP_TEXT("It is no JPEG, PNG, BMP, PGM, PPM, TIFF or WebP picture, whatever its name says"));
}

}  // namespace

Error truncatedImageError()
{
    return error(GOSSIP_TEXT("The file ends in the middle of the picture; copy it again"));
}

Error damagedImageError()
{
    return error(GOSSIP_TEXT("The picture is damaged; save or copy it again"));
}

Result<void> checkDecodeMemory(ImageSize size, std::uint64_t memory)
{
    if (memory <= ImageDecoder::kMaxMemory) {
        return {};
    }
    const auto megabytes = [](std::uint64_t bytes) { return std::to_string(bytes >> 20U); };
    return error(GOSSIP_TEXT("Its %1 × %2 pixels would take %3 MB of memory, and %4 MB are allowed; make it smaller or "
                             "cut it into pieces"),
                 {std::to_string(size.width), std::to_string(size.height), megabytes(memory),
                  megabytes(ImageDecoder::kMaxMemory)});
}

Result<std::unique_ptr<ImageDecoder>> ImageDecoder::open(Bytes file)
{
    if (file.empty()) {
        return error(GOSSIP_TEXT("The file is empty"));
    }
    const ImageFileFormat kind = detectImageFormat(file);
    if (kind == ImageFileFormat::gzip) {
        // Some collections contain images that a web server compressed.
        constexpr std::size_t kMaxDecompressedBytes = std::size_t{1} << 28U;
        std::optional<std::vector<std::uint8_t>> content = inflateAll(file, DeflateFormat::gzip, kMaxDecompressedBytes);
        if (!content) {
            return damagedImageError();
        }
        if (detectImageFormat(*content) == ImageFileFormat::gzip) {
            return unknownImageFormatError();
        }
        Result<std::unique_ptr<ImageDecoder>> image = open(*content);
        if (image) {
            (*image)->m_decompressed = std::move(*content);  // Moving the vector keeps its buffer address.
        }
        return image;
    }
    if (kind == ImageFileFormat::unknown) {
        return unknownImageFormatError();
    }
    if (isTruncated(kind, file)) {
        return truncatedImageError();
    }
    return kind == ImageFileFormat::netpbm && isNetpbm16(file) ? openNetpbm16(file) : openWithQt(kind, file);
}

}  // namespace gossip::datasets
