// SPDX-License-Identifier: GPL-3.0-or-later
// Formats: PKWARE's APPNOTE.TXT, 4.3 (the central directory gives each member's offset and compression method), and
// PNG, 5.3 (chunks: length, type, data, CRC) and 11.3.4 (zTXt: keyword, 0, 0, compressed text).
#include "model_io/embedded_text.h"

#include <zlib.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <string_view>

namespace gossip::exporters {

namespace {

constexpr std::size_t kZipEndRecordBytes = 22;    // The end of central directory record.
constexpr std::size_t kMaxZipTailBytes = 66'000;  // That record plus the archive comment.
constexpr std::size_t kZipEntryBytes = 46;        // The fixed part of a central directory entry.
constexpr std::size_t kZipLocalHeaderBytes = 30;  // The fixed part of a local file header.
constexpr std::size_t kMaxZipDirectoryBytes = 1 << 20;

std::uint32_t littleEndianAt(std::string_view bytes, std::size_t at, std::size_t size)
{
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < size && at + i < bytes.size(); ++i) {
        value |= std::uint32_t(static_cast<unsigned char>(bytes[at + i])) << (8 * i);
    }
    return value;
}

/// Reads up to \p size bytes at the offset \p at.
std::string readAt(std::ifstream& file, std::uint64_t at, std::size_t size)
{
    std::string bytes(size, '\0');
    file.clear();
    file.seekg(std::streamoff(at));
    file.read(bytes.data(), std::streamsize(size));
    bytes.resize(std::size_t(std::max<std::streamsize>(file.gcount(), 0)));
    return bytes;
}

struct ZipEntry {
    std::uint32_t method = 0;
    std::uint32_t compressedSize = 0;
    std::uint32_t size = 0;
    std::uint32_t offset = 0;
};

std::optional<ZipEntry> findZipEntry(std::string_view directory, std::string_view name)
{
    for (std::size_t at = 0; directory.substr(at).starts_with("PK\x01\x02");) {
        const std::size_t nameBytes = littleEndianAt(directory, at + 28, 2);
        if (directory.substr(std::min(at + kZipEntryBytes, directory.size()), nameBytes) == name) {
            return ZipEntry{littleEndianAt(directory, at + 10, 2), littleEndianAt(directory, at + 20, 4),
                            littleEndianAt(directory, at + 24, 4), littleEndianAt(directory, at + 42, 4)};
        }
        at +=
            kZipEntryBytes + nameBytes + littleEndianAt(directory, at + 30, 2) + littleEndianAt(directory, at + 32, 2);
        at = std::min(at, directory.size());
    }
    return std::nullopt;
}

/// Decompresses at most \p maxBytes bytes.
/// \param window  The windowBits argument of inflateInit2(). It is negative for raw deflate data without a header.
std::optional<std::string> inflateBytes(std::string& compressed, std::size_t maxBytes, int window)
{
    std::string bytes(maxBytes, '\0');
    z_stream stream{};
    if (inflateInit2(&stream, window) != Z_OK) {
        return std::nullopt;
    }
    stream.next_in = reinterpret_cast<Bytef*>(compressed.data());
    stream.avail_in = uInt(compressed.size());
    stream.next_out = reinterpret_cast<Bytef*>(bytes.data());
    stream.avail_out = uInt(bytes.size());
    const int end = inflate(&stream, Z_FINISH);
    bytes.resize(stream.total_out);
    inflateEnd(&stream);
    return end == Z_STREAM_END ? std::optional(std::move(bytes)) : std::nullopt;
}

std::uint32_t bigEndianAt(std::string_view bytes, std::size_t at)
{
    std::uint32_t value = 0;
    for (std::size_t i = at; i < at + 4 && i < bytes.size(); ++i) {
        value = value << 8U | static_cast<unsigned char>(bytes[i]);
    }
    return value;
}

}  // namespace

std::optional<std::string> readZipMember(const std::string& path, const std::string& name, std::size_t maxBytes)
{
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    const std::streamoff size = file ? std::streamoff(file.tellg()) : 0;
    if (size < std::streamoff(kZipEndRecordBytes) || !readAt(file, 0, 4).starts_with("PK\x03\x04")) {
        return std::nullopt;
    }
    const std::uint64_t tailBytes = std::min<std::uint64_t>(std::uint64_t(size), kMaxZipTailBytes);
    const std::string tail = readAt(file, std::uint64_t(size) - tailBytes, std::size_t(tailBytes));
    const std::size_t end = tail.rfind("PK\x05\x06");
    if (end == std::string::npos) {
        return std::nullopt;
    }
    const std::size_t directoryBytes = std::min<std::size_t>(littleEndianAt(tail, end + 12, 4), kMaxZipDirectoryBytes);
    const auto member = findZipEntry(readAt(file, littleEndianAt(tail, end + 16, 4), directoryBytes), name);
    if (!member || member->size > maxBytes || member->compressedSize > maxBytes) {
        return std::nullopt;
    }
    const std::string head = readAt(file, member->offset, kZipLocalHeaderBytes);
    const std::uint64_t begin = std::uint64_t(member->offset) + kZipLocalHeaderBytes + littleEndianAt(head, 26, 2) +
                                littleEndianAt(head, 28, 2);
    std::string compressed = readAt(file, begin, member->compressedSize);
    constexpr std::uint32_t kDeflated = 8;
    return member->method == kDeflated ? inflateBytes(compressed, member->size, -MAX_WBITS)
                                       : std::optional(std::move(compressed));
}

std::optional<std::string> readPngText(const std::string& path, const std::string& keyword, std::size_t maxBytes)
{
    constexpr std::string_view kSignature = "\x89PNG\r\n\x1A\n";
    constexpr std::size_t kChunkOverhead = 12;  // Bytes of a chunk other than its data.
    constexpr int kMaxChunks = 100'000;         // Encoders write at least 8 kB per chunk.
    std::ifstream file(path, std::ios::binary);
    if (readAt(file, 0, kSignature.size()) != kSignature) {
        return std::nullopt;
    }
    const std::string start = "zTXt" + keyword + std::string(2, '\0');
    std::uint64_t at = kSignature.size();
    for (int chunk = 0; chunk < kMaxChunks; ++chunk) {
        const std::string head = readAt(file, at, 4 + start.size());
        const std::uint32_t size = bigEndianAt(head, 0);
        if (head.size() < 8) {
            return std::nullopt;
        }
        if (head.substr(4) == start) {
            const std::size_t before = start.size() - 4;
            std::string compressed =
                size > before && size <= maxBytes ? readAt(file, at + 4 + start.size(), size - before) : "";
            return inflateBytes(compressed, maxBytes, MAX_WBITS);
        }
        at += kChunkOverhead + size;
    }
    return std::nullopt;
}

}  // namespace gossip::exporters
