// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_format.h"

#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string_view>

namespace gossip::datasets {
namespace {

using Bytes = std::span<const std::uint8_t>;

bool hasBytesAt(Bytes file, std::size_t at, std::string_view text)
{
    return file.size() >= at + text.size() && std::memcmp(file.data() + at, text.data(), text.size()) == 0;
}

/// Reads an unsigned integer. Returns 0 if it extends past the end of the file.
std::uint64_t readUnsigned(Bytes file, std::uint64_t at, int bytes, bool bigEndian)
{
    if (at > file.size() || file.size() - at < std::uint64_t(bytes)) {
        return 0;
    }
    std::uint64_t value = 0;
    for (int i = 0; i < bytes; ++i) {
        value = value << 8U | file[std::size_t(at) + std::size_t(bigEndian ? i : bytes - 1 - i)];
    }
    return value;
}

bool isTruncatedPng(Bytes file)
{
    for (std::uint64_t at = 8; at + 12 <= file.size(); at += 12 + readUnsigned(file, at, 4, true)) {
        if (hasBytesAt(file, std::size_t(at) + 4, "IEND")) {
            return false;
        }
    }
    return true;
}

/// Checks only uncompressed files, whose size can be computed; nearly all BMP files are uncompressed.
bool isTruncatedBmp(Bytes file)
{
    constexpr std::uint64_t kOldHeader = 12;
    if (readUnsigned(file, 14, 4, false) <= kOldHeader || readUnsigned(file, 30, 4, false) != 0) {
        return false;
    }
    const std::uint64_t width = readUnsigned(file, 18, 4, false);
    const auto rows = std::int32_t(readUnsigned(file, 22, 4, false));  // Negative for top-down images.
    const std::uint64_t rowBytes = (width * readUnsigned(file, 28, 2, false) + 31) / 32 * 4;
    return readUnsigned(file, 10, 4, false) + rowBytes * std::uint64_t(std::abs(std::int64_t(rows))) > file.size();
}

/// Checks the offset of the image file directory, which most writers put at the end.
bool isTruncatedTiff(Bytes file)
{
    const bool bigEndian = file[0] == 'M';
    const bool isLarge = readUnsigned(file, 2, 2, bigEndian) == 43;
    return readUnsigned(file, isLarge ? 8 : 4, isLarge ? 8 : 4, bigEndian) >= file.size();
}

constexpr std::uint8_t kJpegMarker = 0xFF;

bool isJpegRestartMarker(std::uint8_t code)
{
    return code >= 0xD0 && code <= 0xD7;
}

/// Returns the offset of the next marker after entropy-coded data, skipping stuffed bytes (FF 00) and restart markers
/// (FF D0–D7).
std::size_t skipJpegScanData(Bytes file, std::size_t at)
{
    while (at + 1 < file.size()) {
        const void* found = std::memchr(file.data() + at, kJpegMarker, file.size() - 1 - at);
        if (found == nullptr) {
            break;
        }
        at = std::size_t(static_cast<const std::uint8_t*>(found) - file.data());
        if (file[at + 1] != 0 && !isJpegRestartMarker(file[at + 1])) {
            return at;
        }
        at += 2;
    }
    return file.size();
}

}  // namespace

ImageFileFormat detectImageFormat(Bytes file)
{
    using namespace std::string_view_literals;
    if (hasBytesAt(file, 0, "\xFF\xD8\xFF")) {
        return ImageFileFormat::jpeg;
    }
    if (hasBytesAt(file, 0, "\x89PNG\r\n\x1A\n")) {
        return ImageFileFormat::png;
    }
    if (hasBytesAt(file, 0, "RIFF") && hasBytesAt(file, 8, "WEBP")) {
        return ImageFileFormat::webp;
    }
    if (hasBytesAt(file, 0, "II*\0"sv) || hasBytesAt(file, 0, "MM\0*"sv) || hasBytesAt(file, 0, "II+\0"sv) ||
        hasBytesAt(file, 0, "MM\0+"sv)) {
        return ImageFileFormat::tiff;
    }
    if (hasBytesAt(file, 0, "\x1F\x8B")) {
        return ImageFileFormat::gzip;
    }
    if (hasBytesAt(file, 0, "BM")) {
        return ImageFileFormat::bmp;
    }
    if (file.size() > 2 && file[0] == 'P' && file[1] >= '1' && file[1] <= '6' &&
        (" \t\r\n#"sv).find(char(file[2])) != std::string_view::npos) {
        return ImageFileFormat::netpbm;
    }
    return ImageFileFormat::unknown;
}

// ITU-T T.81, annex B.
JpegLayout jpegLayout(Bytes file)
{
    constexpr std::uint8_t kEnd = 0xD9;
    constexpr std::uint8_t kScan = 0xDA;
    JpegLayout layout;
    std::size_t at = 2;
    while (at + 4 <= file.size() && file[at] == kJpegMarker) {
        const std::uint8_t code = file[at + 1];
        if (code == kJpegMarker) {  // Any number of fill bytes may precede a marker.
            ++at;
            continue;
        }
        if (code == kEnd) {
            break;
        }
        const bool isFrame = code >= 0xC0 && code <= 0xCF && code != 0xC4 && code != 0xC8 && code != 0xCC;
        if (isFrame) {
            layout.channels = int(readUnsigned(file, at + 9, 1, true));
            layout.isMultiScan = (code & 3U) == 2;
        }
        if (code == kScan && int(readUnsigned(file, at + 4, 1, true)) < layout.channels) {
            layout.isMultiScan = true;
        }
        at += isJpegRestartMarker(code) ? 2 : 2 + std::size_t(readUnsigned(file, at + 2, 2, true));
        if (code == kScan) {
            at = skipJpegScanData(file, at);
        }
    }
    layout.hasEndMarker = at + 2 <= file.size() && file[at] == kJpegMarker && file[at + 1] == kEnd;
    return layout;
}

bool isTruncated(ImageFileFormat kind, Bytes file)
{
    switch (kind) {
    case ImageFileFormat::png:
        return isTruncatedPng(file);
    case ImageFileFormat::bmp:
        return isTruncatedBmp(file);
    case ImageFileFormat::tiff:
        return isTruncatedTiff(file);
    case ImageFileFormat::webp:
        return readUnsigned(file, 4, 4, false) + 8 > file.size();
    default:
        return false;
    }
}

}  // namespace gossip::datasets
