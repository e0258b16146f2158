// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

namespace gossip::datasets {

/// Limits beyond which an archive is considered damaged or malicious. The defaults suit datasets of a few large files.
struct TarLimits {
    std::int64_t entries = 10000;
    std::int64_t content = std::int64_t{1} << 30U;  ///< Total bytes of all entries, whether read or skipped.
};

/// A file or folder in a tar archive.
struct TarEntry {
    std::string path;  ///< Raw path as stored in the archive, in any encoding.
    bool isFolder = false;
    std::uint64_t size = 0;       ///< Size in bytes.
    std::int64_t modifiedNs = 0;  ///< Modification time in nanoseconds since 1970.
};

/// Reads the files of a tar or tar.gz archive sequentially without extracting them to disk. Input is untrusted: links
/// and devices are skipped, the number of entries and their total size are bounded, and damage is reported as an error.
class TarReader {
public:
    /// Fails if \p path cannot be read or is not a tar archive.
    static Result<std::unique_ptr<TarReader>> open(const std::string& path, const TarLimits& limits = {});
    ~TarReader();

    /// Advances to the next file or folder. Returns nullopt at the end of the archive, after verifying the gzip
    /// checksum.
    Result<std::optional<TarEntry>> nextEntry();
    /// Advances to the next file.
    /// \return Its name without folders, or nullopt at the end of the archive.
    Result<std::optional<std::string>> nextFile();
    /// Fills \p bytes from the current file. The count returned is less than bytes.size() only at the end of the file.
    Result<std::size_t> read(std::span<std::uint8_t> bytes);

private:
    struct Impl;
    explicit TarReader(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip::datasets
