// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

/// Reads zip archives (PKWARE APPNOTE 6.3.10) through their central directory. Supports stored and deflated files and
/// Zip64.
/// Names are passed on as raw bytes. libarchive is not used because it drops names that it cannot convert to the
/// locale's encoding.
namespace gossip::datasets {

/// An entry of a zip archive's central directory.
struct ZipEntry {
    std::string name;  ///< Raw name: UTF-8 or the encoding of the system that created the archive.
    bool folder = false;
    bool link = false;
    bool encrypted = false;            ///< True if the entry needs a password.
    std::uint16_t method = 0;          ///< Compression method: 0 is stored, 8 is deflated.
    std::uint32_t checksum = 0;        ///< CRC-32 of the content
    std::uint64_t compressedSize = 0;  ///< In bytes.
    std::uint64_t size = 0;            ///< Uncompressed size in bytes, as claimed by the archive.
    std::uint64_t headerOffset = 0;    ///< Byte offset of the local file header.
    /// Nanoseconds since 1970 in the creator's local time; the fraction of a second is derived from the checksum.
    std::int64_t modifiedNs = 0;
};

/// Lists an archive. Fails if it has more than \p maxEntries entries or claims more content than a file of its size can
/// hold.
Result<std::vector<ZipEntry>> readZipDirectory(const std::string& path, std::size_t maxEntries);

/// Reads one file's content. Fails if it is damaged, encrypted or compressed with an unsupported method; the message
/// does not include the file name.
/// \param archive  The open archive file.
Result<std::vector<std::uint8_t>> readZipContent(std::istream& archive, const ZipEntry& entry);

}  // namespace gossip::datasets
