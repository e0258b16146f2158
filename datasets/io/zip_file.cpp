// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/zip_file.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <fstream>
#include <limits>
#include <optional>
#include <span>
#include <string_view>
#include <system_error>

namespace gossip::datasets {
namespace {

constexpr std::uint64_t kMaxZipRatio = 1032;  ///< The maximum compression ratio of deflate.
constexpr std::size_t kMaxZipCommentBytes = 0xFFFF;
constexpr std::uint16_t kStored = 0;
constexpr std::uint16_t kDeflated = 8;

// Sizes and signatures ("PK" and two more bytes) of the zip records.
constexpr std::size_t kEndRecordSize = 22;
constexpr std::uint32_t kEndRecordSignature = 0x06054B50;
constexpr std::size_t kZip64EndRecordSize = 56;
constexpr std::uint32_t kZip64EndRecordSignature = 0x06064B50;
constexpr std::size_t kZip64LocatorSize = 20;
constexpr std::uint32_t kZip64LocatorSignature = 0x07064B50;
constexpr std::size_t kCentralHeaderSize = 46;
constexpr std::uint32_t kCentralHeaderSignature = 0x02014B50;
constexpr std::size_t kLocalHeaderSize = 30;
constexpr std::uint32_t kLocalHeaderSignature = 0x04034B50;

/// Reads a little-endian number. Bytes past the end count as 0.
template <class Number>
Number readLe(std::span<const std::uint8_t> bytes, std::size_t offset)
{
    Number value = 0;
    for (std::size_t i = 0; i < sizeof(Number) && offset + i < bytes.size(); ++i) {
        value = Number(value | Number(Number(bytes[offset + i]) << (8 * i)));
    }
    return value;
}

Error damagedZipError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 is no zip archive, or it is damaged or cut off; copy or download it again"), {path});
}

/// Reads \p size bytes at \p offset, or fewer at the end of the file.
std::vector<std::uint8_t> readBytesAt(std::istream& file, std::uint64_t offset, std::size_t size)
{
    std::vector<std::uint8_t> bytes(size);
    file.clear();
    file.seekg(std::streamoff(offset));
    file.read(reinterpret_cast<char*>(bytes.data()), std::streamsize(size));
    bytes.resize(std::size_t(std::max<std::streamsize>(file.gcount(), 0)));
    return bytes;
}

/// Location of the central directory.
struct CentralDirectoryLocation {
    std::uint64_t begin = 0;
    std::uint64_t size = 0;
    std::uint64_t entries = 0;
    /// Bytes in front of the archive that its offsets do not count, such as a self-extractor.
    std::uint64_t prefixBytes = 0;
};

/// Locates the central directory through the end record, which an optional comment may follow.
std::optional<CentralDirectoryLocation> findCentralDirectory(std::istream& file, std::uint64_t fileSize)
{
    const std::uint64_t tailBegin = fileSize - std::min<std::uint64_t>(fileSize, kEndRecordSize + kMaxZipCommentBytes);
    const std::vector<std::uint8_t> tail = readBytesAt(file, tailBegin, std::size_t(fileSize - tailBegin));
    for (std::size_t i = tail.size() >= kEndRecordSize ? tail.size() - kEndRecordSize + 1 : 0; i-- > 0;) {
        const auto end = std::span(tail).subspan(i);
        if (readLe<std::uint32_t>(end, 0) != kEndRecordSignature ||
            kEndRecordSize + readLe<std::uint16_t>(end, 20) > end.size()) {
            continue;
        }
        CentralDirectoryLocation list{readLe<std::uint32_t>(end, 16), readLe<std::uint32_t>(end, 12),
                                      readLe<std::uint16_t>(end, 10), 0};
        std::uint64_t directoryEnd = tailBegin + i;  // End of the central directory.
        // Zip64 archives have a locator and a second end record in front of this one.
        const std::vector<std::uint8_t> locator =
            directoryEnd >= kZip64LocatorSize ? readBytesAt(file, directoryEnd - kZip64LocatorSize, kZip64LocatorSize)
                                              : std::vector<std::uint8_t>();
        if (readLe<std::uint32_t>(locator, 0) == kZip64LocatorSignature) {
            const std::uint64_t offset = readLe<std::uint64_t>(locator, 8);
            const std::vector<std::uint8_t> large =
                offset < fileSize ? readBytesAt(file, offset, kZip64EndRecordSize) : locator;
            if (readLe<std::uint32_t>(large, 0) != kZip64EndRecordSignature) {
                return std::nullopt;
            }
            list = {readLe<std::uint64_t>(large, 48), readLe<std::uint64_t>(large, 40),
                    readLe<std::uint64_t>(large, 32), 0};
            directoryEnd = offset;
        }
        if (list.size > directoryEnd || list.begin > directoryEnd - list.size) {
            return std::nullopt;
        }
        list.prefixBytes = directoryEnd - list.size - list.begin;
        return list;
    }
    return std::nullopt;
}

std::int64_t fromDosTime(std::uint16_t date, std::uint16_t time)
{
    using namespace std::chrono;
    const year_month_day day{year(1980 + (date >> 9U)), month((date >> 5U) & 0xFU), std::chrono::day(date & 0x1FU)};
    const seconds clock = hours(time >> 11U) + minutes((time >> 5U) & 0x3FU) + seconds(2 * (time & 0x1FU));
    return day.ok() ? duration_cast<nanoseconds>(sys_days(day).time_since_epoch() + clock).count() : 0;
}

/// Reads the Zip64 extra field, which holds those of the sizes and the offset that do not fit into 32 bits, in the
/// order below.
void applyZip64Extra(ZipEntry& entry, std::span<const std::uint8_t> extra)
{
    constexpr std::uint16_t kZip64ExtraId = 1;
    constexpr std::uint64_t kZip64Marker = std::numeric_limits<std::uint32_t>::max();
    while (extra.size() >= 4) {
        const std::size_t size = std::min<std::size_t>(readLe<std::uint16_t>(extra, 2), extra.size() - 4);
        if (readLe<std::uint16_t>(extra, 0) == kZip64ExtraId) {
            std::size_t offset = 0;
            for (std::uint64_t* value : {&entry.size, &entry.compressedSize, &entry.headerOffset}) {
                if (*value == kZip64Marker && offset + 8 <= size) {
                    *value = readLe<std::uint64_t>(extra.subspan(4, size), offset);
                    offset += 8;
                }
            }
        }
        extra = extra.subspan(4 + size);
    }
}

/// Parses the central directory entry at the start of \p bytes and advances past it. Returns nullopt if it is damaged.
std::optional<ZipEntry> parseZipEntry(std::span<const std::uint8_t>& bytes)
{
    if (bytes.size() < kCentralHeaderSize || readLe<std::uint32_t>(bytes, 0) != kCentralHeaderSignature) {
        return std::nullopt;
    }
    const std::size_t name = readLe<std::uint16_t>(bytes, 28);
    const std::size_t extra = readLe<std::uint16_t>(bytes, 30);
    const std::size_t whole = kCentralHeaderSize + name + extra + readLe<std::uint16_t>(bytes, 32);
    if (whole > bytes.size()) {
        return std::nullopt;
    }
    constexpr std::uint16_t kUnix = 3;
    constexpr std::uint32_t kKind = 0xF000;
    constexpr std::uint32_t kLink = 0xA000;
    ZipEntry entry;
    entry.name.assign(reinterpret_cast<const char*>(bytes.data()) + kCentralHeaderSize, name);
    entry.folder = entry.name.ends_with('/');
    entry.link =
        readLe<std::uint16_t>(bytes, 4) >> 8U == kUnix && (readLe<std::uint32_t>(bytes, 38) >> 16U & kKind) == kLink;
    entry.encrypted = (readLe<std::uint16_t>(bytes, 8) & 1U) != 0;
    entry.method = readLe<std::uint16_t>(bytes, 10);
    entry.modifiedNs = fromDosTime(readLe<std::uint16_t>(bytes, 14), readLe<std::uint16_t>(bytes, 12));
    entry.checksum = readLe<std::uint32_t>(bytes, 16);
    entry.modifiedNs += entry.checksum % 1'000'000'000;
    entry.compressedSize = readLe<std::uint32_t>(bytes, 20);
    entry.size = readLe<std::uint32_t>(bytes, 24);
    entry.headerOffset = readLe<std::uint32_t>(bytes, 42);
    applyZip64Extra(entry, bytes.subspan(kCentralHeaderSize + name, extra));
    bytes = bytes.subspan(whole);
    return entry;
}

/// RAII wrapper for a zlib inflate stream.
struct Inflater {
    z_stream stream{};
    bool ready = inflateInit2(&stream, -MAX_WBITS) == Z_OK;  // Raw deflate without a zlib header.
    Inflater() = default;
    Inflater(const Inflater&) = delete;
    Inflater& operator=(const Inflater&) = delete;
    ~Inflater() { inflateEnd(&stream); }
};

/// Decompresses at most the claimed size. The buffer grows only as data arrives.
std::vector<std::uint8_t> inflateZipEntry(std::istream& archive, const ZipEntry& entry)
{
    constexpr std::uint64_t kStep = std::uint64_t{1} << 22U;
    Inflater inflater;
    z_stream& stream = inflater.stream;
    std::array<std::uint8_t, 65536> packed;
    std::uint64_t left = entry.compressedSize;
    std::vector<std::uint8_t> content;
    std::size_t done = 0;
    for (int status = inflater.ready ? Z_OK : Z_MEM_ERROR; status == Z_OK && done < entry.size;) {
        if (stream.avail_in == 0) {
            archive.read(reinterpret_cast<char*>(packed.data()),
                         std::streamsize(std::min<std::uint64_t>(packed.size(), left)));
            stream.next_in = packed.data();
            stream.avail_in = uInt(archive.gcount());
            left -= stream.avail_in;
        }
        if (done == content.size()) {
            content.resize(std::size_t(std::min(entry.size, done + kStep)));
        }
        stream.next_out = content.data() + done;
        stream.avail_out = uInt(content.size() - done);
        status = inflate(&stream, Z_NO_FLUSH);
        done = content.size() - stream.avail_out;
    }
    content.resize(done);
    return content;
}

}  // namespace

Result<std::vector<ZipEntry>> readZipDirectory(const std::string& path, std::size_t maxEntries)
{
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    if (!file) {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
    }
    const auto fileSize = std::uint64_t(std::max<std::streamoff>(file.tellg(), 0));
    const std::optional<CentralDirectoryLocation> list = findCentralDirectory(file, fileSize);
    if (!list || list->entries > list->size / kCentralHeaderSize) {
        return damagedZipError(path);
    }
    if (list->entries > maxEntries) {
        return error(GOSSIP_TEXT("%1 holds more than %2 files"), {path, std::to_string(maxEntries)});
    }
    const std::vector<std::uint8_t> bytes = readBytesAt(file, list->begin + list->prefixBytes, std::size_t(list->size));
    std::span<const std::uint8_t> rest(bytes);
    std::vector<ZipEntry> entries;
    std::uint64_t remainingBytes = fileSize * kMaxZipRatio;  // Limit for the content of all entries together.
    for (std::uint64_t i = 0; i < list->entries; ++i) {
        std::optional<ZipEntry> entry = parseZipEntry(rest);
        if (!entry || entry->headerOffset >= fileSize || entry->compressedSize > fileSize) {
            return damagedZipError(path);
        }
        if (entry->size > remainingBytes) {
            return error(GOSSIP_TEXT("%1 claims to hold more than can be in it; it is damaged or a trap"), {path});
        }
        remainingBytes -= entry->size;
        entry->headerOffset += list->prefixBytes;
        entries.push_back(std::move(*entry));
    }
    return entries;
}

Result<std::vector<std::uint8_t>> readZipContent(std::istream& archive, const ZipEntry& entry)
{
    if (entry.encrypted) {
        return error(GOSSIP_TEXT("it is locked with a password; unpack the archive and choose the folder"));
    }
    if (entry.method != kStored && entry.method != kDeflated) {
        return error(
            GOSSIP_TEXT("it is packed in a way that is not read (method %1); unpack the archive and choose the "
                        "folder"),
            {std::to_string(entry.method)});
    }
    const std::vector<std::uint8_t> header = readBytesAt(archive, entry.headerOffset, kLocalHeaderSize);
    const std::uint64_t begin =
        entry.headerOffset + kLocalHeaderSize + readLe<std::uint16_t>(header, 26) + readLe<std::uint16_t>(header, 28);
    std::vector<std::uint8_t> content;
    if (header.size() == kLocalHeaderSize && readLe<std::uint32_t>(header, 0) == kLocalHeaderSignature) {
        if (entry.method == kStored && entry.size == entry.compressedSize) {
            content = readBytesAt(archive, begin, std::size_t(entry.size));
        } else if (entry.method == kDeflated) {
            archive.clear();
            archive.seekg(std::streamoff(begin));
            content = inflateZipEntry(archive, entry);
        }
    }
    const uLong sum = crc32_z(crc32_z(0, nullptr, 0), content.data(), content.size());
    if (content.size() != entry.size || sum != entry.checksum) {
        return error(GOSSIP_TEXT("its data in the archive are damaged; copy or download the archive again"));
    }
    return content;
}

}  // namespace gossip::datasets
