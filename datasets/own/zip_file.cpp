// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/zip_file.h"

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

constexpr std::uint64_t kLargestPacking = 1032;  ///< the densest that deflate can pack
constexpr std::size_t kLongestComment = 0xFFFF;
constexpr std::uint16_t kStored = 0;
constexpr std::uint16_t kDeflated = 8;

// Sizes and signatures of the parts ("PK" and two numbers).
constexpr std::size_t kEndSize = 22;
constexpr std::uint32_t kEnd = 0x06054B50;
constexpr std::size_t kLargeEndSize = 56;
constexpr std::uint32_t kLargeEnd = 0x06064B50;
constexpr std::size_t kLocatorSize = 20;
constexpr std::uint32_t kLocator = 0x07064B50;
constexpr std::size_t kEntrySize = 46;
constexpr std::uint32_t kEntry = 0x02014B50;
constexpr std::size_t kHeaderSize = 30;
constexpr std::uint32_t kHeader = 0x04034B50;

/// A little-endian number; 0 behind the end.
template <class Number>
Number at(std::span<const std::uint8_t> bytes, std::size_t place)
{
    Number value = 0;
    for (std::size_t i = 0; i < sizeof(Number) && place + i < bytes.size(); ++i) {
        value = Number(value | Number(Number(bytes[place + i]) << (8 * i)));
    }
    return value;
}

Error damaged(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 is no zip archive, or it is damaged or cut off; copy or download it again"), {path});
}

/// So many bytes from a place; fewer at the end of the file.
std::vector<std::uint8_t> read(std::istream& file, std::uint64_t place, std::size_t size)
{
    std::vector<std::uint8_t> bytes(size);
    file.clear();
    file.seekg(std::streamoff(place));
    file.read(reinterpret_cast<char*>(bytes.data()), std::streamsize(size));
    bytes.resize(std::size_t(std::max<std::streamsize>(file.gcount(), 0)));
    return bytes;
}

/// Where the list of entries is.
struct ListPlace {
    std::uint64_t begin = 0;
    std::uint64_t size = 0;
    std::uint64_t entries = 0;
    std::uint64_t before =
        0;  ///< bytes in front of the archive that its places do not count (a program that unpacks it)
};

/// Finds the record at the archive's end, in front of an optional comment.
std::optional<ListPlace> findList(std::istream& file, std::uint64_t fileSize)
{
    const std::uint64_t tailBegin = fileSize - std::min<std::uint64_t>(fileSize, kEndSize + kLongestComment);
    const std::vector<std::uint8_t> tail = read(file, tailBegin, std::size_t(fileSize - tailBegin));
    for (std::size_t i = tail.size() >= kEndSize ? tail.size() - kEndSize + 1 : 0; i-- > 0;) {
        const auto end = std::span(tail).subspan(i);
        if (at<std::uint32_t>(end, 0) != kEnd || kEndSize + at<std::uint16_t>(end, 20) > end.size()) {
            continue;
        }
        ListPlace list{at<std::uint32_t>(end, 16), at<std::uint32_t>(end, 12), at<std::uint16_t>(end, 10), 0};
        std::uint64_t behind = tailBegin + i;  // where the list ends
        // Archives with larger numbers have another record in front of it.
        const std::vector<std::uint8_t> locator =
            behind >= kLocatorSize ? read(file, behind - kLocatorSize, kLocatorSize) : std::vector<std::uint8_t>();
        if (at<std::uint32_t>(locator, 0) == kLocator) {
            const std::uint64_t place = at<std::uint64_t>(locator, 8);
            const std::vector<std::uint8_t> large = place < fileSize ? read(file, place, kLargeEndSize) : locator;
            if (at<std::uint32_t>(large, 0) != kLargeEnd) {
                return std::nullopt;
            }
            list = {at<std::uint64_t>(large, 48), at<std::uint64_t>(large, 40), at<std::uint64_t>(large, 32), 0};
            behind = place;
        }
        if (list.size > behind || list.begin > behind - list.size) {
            return std::nullopt;
        }
        list.before = behind - list.size - list.begin;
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

/// Sizes and place of large files stand in an extra field, those that did not fit into 32 bits, in this order.
void takeLarge(ZipEntry& entry, std::span<const std::uint8_t> extra)
{
    constexpr std::uint16_t kLarge = 1;
    constexpr std::uint64_t kElsewhere = std::numeric_limits<std::uint32_t>::max();
    while (extra.size() >= 4) {
        const std::size_t size = std::min<std::size_t>(at<std::uint16_t>(extra, 2), extra.size() - 4);
        if (at<std::uint16_t>(extra, 0) == kLarge) {
            std::size_t place = 0;
            for (std::uint64_t* value : {&entry.size, &entry.packedSize, &entry.place}) {
                if (*value == kElsewhere && place + 8 <= size) {
                    *value = at<std::uint64_t>(extra.subspan(4, size), place);
                    place += 8;
                }
            }
        }
        extra = extra.subspan(4 + size);
    }
}

/// One entry of the list; \p bytes begin with it and are moved behind it. Nothing: damaged.
std::optional<ZipEntry> takeEntry(std::span<const std::uint8_t>& bytes)
{
    if (bytes.size() < kEntrySize || at<std::uint32_t>(bytes, 0) != kEntry) {
        return std::nullopt;
    }
    const std::size_t name = at<std::uint16_t>(bytes, 28);
    const std::size_t extra = at<std::uint16_t>(bytes, 30);
    const std::size_t whole = kEntrySize + name + extra + at<std::uint16_t>(bytes, 32);
    if (whole > bytes.size()) {
        return std::nullopt;
    }
    constexpr std::uint16_t kUnix = 3;
    constexpr std::uint32_t kKind = 0xF000;
    constexpr std::uint32_t kLink = 0xA000;
    ZipEntry entry;
    entry.name.assign(reinterpret_cast<const char*>(bytes.data()) + kEntrySize, name);
    entry.folder = entry.name.ends_with('/');
    entry.link = at<std::uint16_t>(bytes, 4) >> 8U == kUnix && (at<std::uint32_t>(bytes, 38) >> 16U & kKind) == kLink;
    entry.locked = (at<std::uint16_t>(bytes, 8) & 1U) != 0;
    entry.method = at<std::uint16_t>(bytes, 10);
    entry.changedNs = fromDosTime(at<std::uint16_t>(bytes, 14), at<std::uint16_t>(bytes, 12));
    entry.checksum = at<std::uint32_t>(bytes, 16);
    entry.changedNs += entry.checksum % 1'000'000'000;
    entry.packedSize = at<std::uint32_t>(bytes, 20);
    entry.size = at<std::uint32_t>(bytes, 24);
    entry.place = at<std::uint32_t>(bytes, 42);
    takeLarge(entry, bytes.subspan(kEntrySize + name, extra));
    bytes = bytes.subspan(whole);
    return entry;
}

/// An inflater that ends with its scope.
struct Inflater {
    z_stream stream{};
    bool ready = inflateInit2(&stream, -MAX_WBITS) == Z_OK;  // without zlib's own header
    Inflater() = default;
    Inflater(const Inflater&) = delete;
    Inflater& operator=(const Inflater&) = delete;
    ~Inflater() { inflateEnd(&stream); }
};

/// Unpacks no more than the claimed size, in memory that grows with what comes.
std::vector<std::uint8_t> inflated(std::istream& archive, const ZipEntry& entry)
{
    constexpr std::uint64_t kStep = std::uint64_t{1} << 22U;
    Inflater inflater;
    z_stream& stream = inflater.stream;
    std::array<std::uint8_t, 65536> packed;
    std::uint64_t left = entry.packedSize;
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

Result<std::vector<ZipEntry>> readZipList(const std::string& path, std::size_t most)
{
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    if (!file) {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
    }
    const auto fileSize = std::uint64_t(std::max<std::streamoff>(file.tellg(), 0));
    const std::optional<ListPlace> list = findList(file, fileSize);
    if (!list || list->entries > list->size / kEntrySize) {
        return damaged(path);
    }
    if (list->entries > most) {
        return error(GOSSIP_TEXT("%1 holds more than %2 files"), {path, std::to_string(most)});
    }
    const std::vector<std::uint8_t> bytes = read(file, list->begin + list->before, std::size_t(list->size));
    std::span<const std::uint8_t> rest(bytes);
    std::vector<ZipEntry> entries;
    std::uint64_t room = fileSize * kLargestPacking;  // for all contents together
    for (std::uint64_t i = 0; i < list->entries; ++i) {
        std::optional<ZipEntry> entry = takeEntry(rest);
        if (!entry || entry->place >= fileSize || entry->packedSize > fileSize) {
            return damaged(path);
        }
        if (entry->size > room) {
            return error(GOSSIP_TEXT("%1 claims to hold more than can be in it; it is damaged or a trap"), {path});
        }
        room -= entry->size;
        entry->place += list->before;
        entries.push_back(std::move(*entry));
    }
    return entries;
}

Result<std::vector<std::uint8_t>> readZipContent(std::istream& archive, const ZipEntry& entry)
{
    if (entry.locked) {
        return error(GOSSIP_TEXT("it is locked with a password; unpack the archive and choose the folder"));
    }
    if (entry.method != kStored && entry.method != kDeflated) {
        return error(
            GOSSIP_TEXT("it is packed in a way that is not read (method %1); unpack the archive and choose the "
                        "folder"),
            {std::to_string(entry.method)});
    }
    const std::vector<std::uint8_t> header = read(archive, entry.place, kHeaderSize);
    const std::uint64_t begin =
        entry.place + kHeaderSize + at<std::uint16_t>(header, 26) + at<std::uint16_t>(header, 28);
    std::vector<std::uint8_t> content;
    if (header.size() == kHeaderSize && at<std::uint32_t>(header, 0) == kHeader) {
        if (entry.method == kStored && entry.size == entry.packedSize) {
            content = read(archive, begin, std::size_t(entry.size));
        } else if (entry.method == kDeflated) {
            archive.clear();
            archive.seekg(std::streamoff(begin));
            content = inflated(archive, entry);
        }
    }
    const uLong sum = crc32_z(crc32_z(0, nullptr, 0), content.data(), content.size());
    if (content.size() != entry.size || sum != entry.checksum) {
        return error(GOSSIP_TEXT("its data in the archive are damaged; copy or download the archive again"));
    }
    return content;
}

}  // namespace gossip::datasets
