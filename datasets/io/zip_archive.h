// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

struct zip;
struct zip_source;

/// Reads zip archives, including Excel workbooks.
namespace gossip::datasets {

/// An entry of a zip archive's central directory.
struct ZipEntry {
    /// The undecoded name: UTF-8 or the encoding of the system that created the archive. The name of a folder ends with
    /// a slash. The view is valid for the lifetime of the ZipArchive.
    std::string_view name;
    bool isLink = false;         ///< True for a symbolic link.
    bool isEncrypted = false;    ///< True if the entry needs a password.
    std::uint16_t method = 0;    ///< Compression method: 0 is stored, 8 is deflated.
    std::uint32_t checksum = 0;  ///< CRC-32 of the content.
    std::uint64_t size = 0;      ///< Uncompressed size in bytes, as claimed by the archive.
    std::int64_t modifiedS = 0;  ///< Modification time in seconds since 1970, in the creator's local time.
};

/// Reads an untrusted zip archive with libzip. The file stays open for the lifetime of the object. Thread-safe;
/// concurrent calls of read() take turns.
class ZipArchive {
public:
    /// Opens and lists an archive. Fails if it is damaged, if it has more than \p maxEntries entries or a central
    /// directory too large for that number, or if its entries together claim more content than a file of its size can
    /// hold (a zip bomb).
    static Result<std::unique_ptr<ZipArchive>> open(const std::string& path, std::size_t maxEntries);
    /// Likewise opens an archive in memory.
    /// \param bytes  Must outlive the archive.
    /// \param name  Name of the archive in error messages.
    static Result<std::unique_ptr<ZipArchive>> open(std::span<const std::uint8_t> bytes, const std::string& name,
                                                    std::size_t maxEntries);
    ~ZipArchive();

    [[nodiscard]] const std::vector<ZipEntry>& entries() const { return m_entries; }

    /// Returns the content of entries()[\p index], which has exactly the claimed size. Fails if the entry is damaged,
    /// encrypted, or neither stored nor deflated; the message does not include the entry's name.
    Result<std::vector<std::uint8_t>> read(std::size_t index) const;

private:
    explicit ZipArchive(zip* handle) : m_handle(handle) {}
    /// Takes ownership of \p source, which may be null.
    static Result<std::unique_ptr<ZipArchive>> openSource(zip_source* source, const std::string& path,
                                                          std::uint64_t fileSize, std::size_t maxEntries);
    Result<void> listEntries(const std::string& path, std::uint64_t fileSize, std::size_t maxEntries);

    mutable Mutex m_mutex;
    zip* m_handle GOSSIP_PT_GUARDED_BY(m_mutex);
    std::vector<ZipEntry> m_entries;
};

}  // namespace gossip::datasets
