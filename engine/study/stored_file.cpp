// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/stored_file.h"

#include "engine/core/little_endian.h"
#include "engine/core/platform/files.h"
#include "engine/core/version.h"

#include <filesystem>

namespace gossip::study {

Result<std::optional<std::string>> readIfPresent(const std::string& path, std::size_t maxBytes)
{
    std::optional<std::string> bytes = platform::readFile(path, maxBytes);
    std::error_code unreadable;
    if (!bytes && (std::filesystem::exists(path, unreadable) || unreadable)) {
        return error(GOSSIP_TEXT("%1 cannot be opened. Check that it exists and that you may read it."), {path});
    }
    return bytes;
}

Error damagedFileError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 is damaged, and was not changed. Restore it from a backup, or move it away to go on "
                             "without it."),
                 {path});
}

Error refusedArchiveError(const std::string& path, std::string_view bytes)
{
    // An archive without values has only a fixed text, the version and a checksum of the same size.
    constexpr std::size_t kVersionBytes = sizeof(kStateVersion);
    const std::string empty = Archive::forSaving().finish();
    const std::size_t versionAt = empty.size() - 2 * kVersionBytes;
    const bool hasHeader = bytes.size() >= empty.size() && bytes.starts_with(empty.substr(0, versionAt));
    if (hasHeader && fromLittleEndian(bytes, versionAt, kVersionBytes) > kStateVersion) {
        return newerVersionError(path);
    }
    return damagedFileError(path);
}

}  // namespace gossip::study
