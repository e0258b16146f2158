// SPDX-License-Identifier: GPL-3.0-or-later
// The layout of the end records is that of PKWARE's APPNOTE.TXT 6.3.10, sections 4.3.14 to 4.3.16.
#include "datasets/io/zip_archive.h"

#include "engine/core/inflate.h"
#include "engine/core/little_endian.h"
#include "engine/core/platform/files.h"
#include "engine/core/platform/system_info.h"

#include <zip.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <ctime>
#include <fstream>
#include <optional>
#include <sstream>
#include <system_error>

namespace gossip::datasets {
namespace {

constexpr std::string_view kZipEndRecordSignature = "PK\5\6";
constexpr std::string_view kZip64EndRecordSignature = "PK\6\6";
constexpr std::string_view kZip64LocatorSignature = "PK\6\7";
constexpr std::size_t kZipEndRecordBytes = 22;
constexpr std::size_t kZip64EndRecordBytes = 56;
constexpr std::size_t kZip64LocatorBytes = 20;
constexpr std::size_t kMaxZipTailBytes = 66'000;  ///< Covers the end record and the longest comment after it.
constexpr std::size_t kMinZipEntryBytes = 46;     ///< The fixed part of a central directory entry.
constexpr std::size_t kMeanZipEntryBytes = 256;   ///< The directory may have this size for each entry allowed.

Error damagedZipError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 is not a zip archive, or it is damaged or truncated; copy or download it again"),
                 {path});
}

Error tooManyZipEntriesError(const std::string& path, std::size_t maxEntries)
{
    return error(GOSSIP_TEXT("%1 contains more than %2 files"), {path, std::to_string(maxEntries)});
}

/// What an end record claims about the central directory.
struct ZipDirectory {
    std::uint64_t entries = 0;
    std::uint64_t size = 0;
    std::uint64_t offset = 0;  ///< Counted from the start of the archive.
    std::uint64_t end = 0;     ///< The position in the file at which the end records begin.

    [[nodiscard]] bool fitsBefore(std::uint64_t position) const
    {
        return size <= position && offset <= position - size;
    }

    /// Returns true if the directory lies before its end records, and is large enough for its entries.
    [[nodiscard]] bool isPlausible() const { return fitsBefore(end) && entries <= size / kMinZipEntryBytes; }
};

/// Returns true if \p bytes begin with an end record, including all of its comment.
bool startsWithZipEndRecord(std::string_view bytes)
{
    if (!bytes.starts_with(kZipEndRecordSignature)) {
        return false;
    }
    const std::uint64_t commentBytes = fromLittleEndian(bytes, 20, 2);
    return kZipEndRecordBytes + commentBytes <= bytes.size();
}

/// Parses the end record that lies at \p position in the file, or the Zip64 record that supersedes it.
std::optional<ZipDirectory> parseZipEndRecord(std::istream& file, std::string_view record, std::uint64_t position,
                                              std::uint64_t archiveStart)
{
    std::string locator;
    if (position >= kZip64LocatorBytes) {
        locator = platform::readAt(file, position - kZip64LocatorBytes, kZip64LocatorBytes);
    }
    if (!locator.starts_with(kZip64LocatorSignature)) {
        return ZipDirectory{.entries = fromLittleEndian(record, 10, 2),
                            .size = fromLittleEndian(record, 12, 4),
                            .offset = fromLittleEndian(record, 16, 4),
                            .end = position};
    }
    const std::uint64_t zip64Position = archiveStart + fromLittleEndian(locator, 8, 8);
    if (zip64Position >= position) {
        return std::nullopt;
    }
    const std::string zip64 = platform::readAt(file, zip64Position, kZip64EndRecordBytes);
    if (!zip64.starts_with(kZip64EndRecordSignature)) {
        return std::nullopt;
    }
    return ZipDirectory{.entries = fromLittleEndian(zip64, 32, 8),
                        .size = fromLittleEndian(zip64, 40, 8),
                        .offset = fromLittleEndian(zip64, 48, 8),
                        .end = zip64Position};
}

/// Does the two things that libzip does not do. It returns the number of bytes in front of the archive that its offsets
/// do not count, such as a self-extractor. And it limits the size of the central directory before libzip loads it. All
/// end records in the file's tail count toward that limit, because libzip tries each of them.
Result<std::uint64_t> checkZipEndRecords(std::istream& file, std::uint64_t fileSize, const std::string& path,
                                         std::size_t maxEntries)
{
    const std::uint64_t tailStart = fileSize - std::min<std::uint64_t>(fileSize, kMaxZipTailBytes);
    const std::string tail = platform::readAt(file, tailStart, kMaxZipTailBytes);
    std::optional<std::uint64_t> archiveStart;
    std::uint64_t allowedBytes = std::uint64_t{maxEntries} * kMeanZipEntryBytes;
    for (std::size_t at = tail.size(); at-- > 0;) {
        const std::string_view record = std::string_view(tail).substr(at);
        if (!startsWithZipEndRecord(record)) {
            continue;
        }
        const auto directory = parseZipEndRecord(file, record, tailStart + at, archiveStart.value_or(0));
        if (!archiveStart) {  // The last record in the file tells where the archive starts.
            if (!directory || !directory->isPlausible()) {
                break;
            }
            archiveStart = directory->end - directory->size - directory->offset;
        }
        if (directory && directory->fitsBefore(tailStart + at)) {
            if (directory->entries > maxEntries || directory->size > allowedBytes) {
                return tooManyZipEntriesError(path, maxEntries);
            }
            allowedBytes -= directory->size;
        }
    }
    if (!archiveStart) {
        return damagedZipError(path);
    }
    return *archiveStart;
}

/// Undoes libzip's conversion from this computer's time zone, so that an entry's time is the same everywhere.
std::int64_t withoutTimeZone(std::time_t time)
{
    using namespace std::chrono;
    const std::tm local = platform::localTime(time);
    const sys_seconds midnight = sys_days(year(1900 + local.tm_year) / (local.tm_mon + 1) / local.tm_mday);
    return midnight.time_since_epoch().count() + 3600 * local.tm_hour + 60 * local.tm_min + local.tm_sec;
}

bool isZipLink(zip_t* archive, zip_uint64_t index)
{
    constexpr zip_uint32_t kFileTypeMask = 0xF000;
    constexpr zip_uint32_t kLinkType = 0xA000;
    zip_uint8_t system = 0;
    zip_uint32_t attributes = 0;
    if (zip_file_get_external_attributes(archive, index, 0, &system, &attributes) != 0) {
        return false;
    }
    const zip_uint32_t unixMode = attributes >> 16U;
    return system == ZIP_OPSYS_UNIX && (unixMode & kFileTypeMask) == kLinkType;
}

}  // namespace

Result<std::unique_ptr<ZipArchive>> ZipArchive::open(const std::string& path, std::size_t maxEntries)
{
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    if (!file) {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
    }
    const auto fileSize = std::uint64_t(std::max<std::streamoff>(file.tellg(), 0));
    GOSSIP_TRY_ASSIGN(const std::uint64_t start, checkZipEndRecords(file, fileSize, path, maxEntries));
    return openSource(zip_source_file_create(path.c_str(), start, zip_int64_t(fileSize - start), nullptr), path,
                      fileSize, maxEntries);
}

Result<std::unique_ptr<ZipArchive>> ZipArchive::open(std::span<const std::uint8_t> bytes, const std::string& name,
                                                     std::size_t maxEntries)
{
    std::istringstream stream(std::string(reinterpret_cast<const char*>(bytes.data()), bytes.size()));
    GOSSIP_TRY_ASSIGN(const std::uint64_t start, checkZipEndRecords(stream, bytes.size(), name, maxEntries));
    const std::span<const std::uint8_t> archive = bytes.subspan(std::size_t(start));
    return openSource(zip_source_buffer_create(archive.data(), archive.size(), 0, nullptr), name, bytes.size(),
                      maxEntries);
}

Result<std::unique_ptr<ZipArchive>> ZipArchive::openSource(zip_source* source, const std::string& path,
                                                           std::uint64_t fileSize, std::size_t maxEntries)
{
    zip_t* handle = source != nullptr ? zip_open_from_source(source, ZIP_RDONLY, nullptr) : nullptr;
    if (handle == nullptr) {
        zip_source_free(source);  // Only an open archive owns its source.
        return damagedZipError(path);
    }
    std::unique_ptr<ZipArchive> archive(new ZipArchive(handle));
    GOSSIP_TRY(archive->listEntries(path, fileSize, maxEntries));
    return archive;
}

ZipArchive::~ZipArchive()
{
    zip_discard(m_handle);
}

Result<void> ZipArchive::listEntries(const std::string& path, std::uint64_t fileSize, std::size_t maxEntries)
{
    const Lock lock(m_mutex);
    // There can be more entries than the end record claims, because some programs let its 16-bit count wrap around.
    const auto count = zip_uint64_t(zip_get_num_entries(m_handle, 0));
    if (count > maxEntries) {
        return tooManyZipEntriesError(path, maxEntries);
    }
    // One limit for all entries together also stops bombs whose entries overlap.
    std::uint64_t allowedBytes = fileSize * kMaxDeflateRatio;
    for (zip_uint64_t i = 0; i < count; ++i) {
        zip_stat_t entry;
        if (zip_stat_index(m_handle, i, ZIP_FL_ENC_RAW, &entry) != 0 || entry.comp_size > fileSize) {
            return damagedZipError(path);
        }
        if (entry.size > allowedBytes) {
            return error(GOSSIP_TEXT("%1 declares more content than it can hold; it is damaged or malicious"), {path});
        }
        allowedBytes -= entry.size;
        m_entries.push_back({.name = entry.name,
                             .isLink = isZipLink(m_handle, i),
                             .isEncrypted = entry.encryption_method != ZIP_EM_NONE,
                             .method = entry.comp_method,
                             .checksum = entry.crc,
                             .size = entry.size,
                             .modifiedS = withoutTimeZone(entry.mtime)});
    }
    return {};
}

Result<std::vector<std::uint8_t>> ZipArchive::read(std::size_t index) const
{
    const ZipEntry& entry = m_entries[index];
    if (entry.isEncrypted) {
        return error(GOSSIP_TEXT("it is password-protected; extract the archive and choose the folder"));
    }
    // Other methods can exceed kMaxDeflateRatio, and each further decoder would add attack surface.
    if (entry.method != ZIP_CM_STORE && entry.method != ZIP_CM_DEFLATE) {
        return error(
            GOSSIP_TEXT("it uses an unsupported compression method (%1); extract the archive and choose the folder"),
            {std::to_string(entry.method)});
    }
    const Lock lock(m_mutex);
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file(zip_fopen_index(m_handle, index, 0), zip_fclose);
    // The buffer grows only as data arrives, because the claimed size is untrusted.
    constexpr std::uint64_t kStep = std::uint64_t{1} << 22U;
    std::vector<std::uint8_t> content;
    bool intact = file != nullptr;
    while (intact && content.size() < entry.size) {
        const std::size_t done = content.size();
        const auto wanted = std::size_t(std::min(kStep, entry.size - done));
        content.resize(done + wanted);
        intact = zip_fread(file.get(), &content[done], wanted) == zip_int64_t(wanted);
    }
    // libzip verifies the checksum only when a read reaches past the end.
    std::uint8_t excess = 0;
    if (!intact || zip_fread(file.get(), &excess, 1) != 0) {
        return error(GOSSIP_TEXT("its data in the archive is damaged; copy or download the archive again"));
    }
    return content;
}

}  // namespace gossip::datasets
