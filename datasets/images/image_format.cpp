// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_format.h"

#include <algorithm>
#include <array>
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

/// Reads the orientation from EXIF data, which have the structure of a TIFF file (CIPA DC-008, section 4.6).
int exifOrientation(Bytes exif)
{
    constexpr std::uint64_t kOrientationTag = 0x0112;
    constexpr std::uint64_t kLongType = 4;
    constexpr std::uint64_t kEntryBytes = 12;
    if (hasBytesAt(exif, 0, "Exif") && exif.size() >= 6) {  // Some programs keep the prefix that JPEG has.
        exif = exif.subspan(6);
    }
    const auto read = [&](std::uint64_t at, int bytes) {
        return readUnsigned(exif, at, bytes, hasBytesAt(exif, 0, "MM"));
    };
    const std::uint64_t directory = read(4, 4);
    for (std::uint64_t i = 0; i < read(directory, 2); ++i) {
        if (const std::uint64_t entry = directory + 2 + i * kEntryBytes; read(entry, 2) == kOrientationTag) {
            const std::uint64_t value = read(entry + 8, read(entry + 2, 2) == kLongType ? 4 : 2);
            return value >= 1 && value <= 8 ? int(value) : 1;
        }
    }
    return 1;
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

const char* unsupportedFormatName(Bytes file)
{
    using namespace std::string_view_literals;
    struct Signature {
        std::size_t at;
        std::string_view bytes;
        const char* name;
    };
    // The first match counts.
    static constexpr auto kSignatures = std::to_array<Signature>({
        {128, "DICM", "DICOM"},
        {4, "ftypavi", "AVIF"},
        {4, "ftypcrx ", "RAW"},
        {4, "ftyphe", "HEIC"},
        {4, "ftypmif", "HEIC"},
        {4, "ftypmsf", "HEIC"},
        {4, "ftyp", "MP4/MOV"},
        {4, "jP  \r\n", "JPEG 2000"},
        {0, "\xFF\x4F\xFF\x51", "JPEG 2000"},
        {4, "JXL \r\n", "JPEG XL"},
        {0, "\xFF\x0A", "JPEG XL"},
        {0, "II\xBC", "JPEG XR"},
        {0, "\xFF\xD8\xFF\xF7", "JPEG-LS"},
        {0, "GIF8", "GIF"},
        {0, "8BPS", "PSD"},
        {0, "%PDF-", "PDF"},
        {0, "%!PS", "PostScript"},
        {0, "<svg", "SVG"},
        {0, "v/1\x01", "OpenEXR"},
        {0, "#?RADIANCE", "Radiance HDR"},
        {0, "SIMPLE  =", "FITS"},
        {0, "\x93NUMPY", "NumPy"},
        {0, "\x89HDF", "HDF5"},
        {0, "qoif", "QOI"},
        {0, "P7\n", "PAM"},
        {0, "Pf\n", "PFM"},
        {0, "PF\n", "PFM"},
        {0, "II*\0\x10\0\0\0CR\x02"sv, "RAW"},
        {0, "IIRO", "RAW"},
        {0, "IIU\0"sv, "RAW"},
        {0, "FUJIFILMCCD-RAW", "RAW"},
    });
    // Pixels of a supported file may happen to match a signature that does not start the file.
    const bool isKnown = detectImageFormat(file) != ImageFileFormat::unknown;
    const auto found = std::ranges::find_if(kSignatures, [&](const Signature& each) {
        return (each.at == 0 || !isKnown) && hasBytesAt(file, each.at, each.bytes);
    });
    if (found != kSignatures.end()) {
        return found->name;
    }
    constexpr std::string_view kTgaFooter = "TRUEVISION-XFILE.\0"sv;
    return !isKnown && file.size() > kTgaFooter.size() && hasBytesAt(file, file.size() - kTgaFooter.size(), kTgaFooter)
               ? "TGA"
               : nullptr;
}

std::string unsupportedVariant(ImageFileFormat kind, Bytes file)
{
    if (kind == ImageFileFormat::jpeg) {
        const JpegLayout layout = jpegLayout(file);
        return layout.isLossless ? "Lossless JPEG" : layout.bits == 12 ? "JPEG, 12 bit" : "";
    }
    if (constexpr std::uint64_t kInfoHeader = 40;
        kind == ImageFileFormat::bmp && readUnsigned(file, 14, 4, false) >= kInfoHeader) {
        const std::uint64_t bits = readUnsigned(file, 28, 2, false);
        const std::uint64_t compression = readUnsigned(file, 30, 4, false);
        if (bits == 2 || bits == 48 || bits == 64 || compression > 3) {
            return "BMP, BitCount " + std::to_string(bits) + ", Compression " + std::to_string(compression);
        }
    }
    return {};
}

ContainerProperties containerProperties(ImageFileFormat kind, Bytes file)
{
    ContainerProperties properties;
    const bool isPng = kind == ImageFileFormat::png;
    if (!isPng && kind != ImageFileFormat::webp) {
        return properties;
    }
    int frames = 0;
    for (std::size_t at = isPng ? 8 : 12; at + 8 <= file.size();) {
        const std::size_t name = isPng ? at + 4 : at;
        const std::size_t size = std::min(readUnsigned(file, isPng ? at : at + 4, 4, isPng), file.size() - at - 8);
        if (hasBytesAt(file, name, isPng ? "eXIf" : "EXIF")) {
            properties.orientation = exifOrientation(file.subspan(at + 8, size));
        }
        frames += hasBytesAt(file, name, isPng ? "fcTL" : "ANMF") ? 1 : 0;
        at += 8 + size + (isPng ? 4 : size % 2);  // PNG has a checksum, and WebP pads to an even size.
    }
    properties.isAnimated = frames > 1;
    return properties;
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
            layout.bits = int(readUnsigned(file, at + 4, 1, true));
            layout.isLossless = (code & 3U) == 3;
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
