// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

/// Lists what students have handed in, in folders and zip files. All of it is untrusted: nothing is unpacked to the
/// disk, no link is followed, and junk files are left out. The functions block.
namespace gossip::datasets {

struct HandedInFile {
    std::string path;  ///< Relative, with forward slashes, and normalized by normalizeNames().
    bool isFolder = false;
    /// Returns the content, or fails if it has more than the given number of bytes. It is empty for a folder, a link
    /// and a device. An error does not name the file.
    std::function<Result<std::vector<std::uint8_t>>(std::uint64_t maxBytes)> read = {};
};
using HandedInFiles = std::vector<HandedInFile>;

bool isZipName(const std::string& path);

/// Lists everything below a folder, or in a zip file.
/// \param ignored  A file on the disk that is left out. May be empty.
Result<HandedInFiles> listHandedInFiles(const std::string& folderOrZip, const std::string& ignored);
/// Lists \p paths as if they lay in one folder. Namesakes are preceded by the names of their folders.
Result<HandedInFiles> listHandedInFiles(const std::vector<std::string>& paths, const std::string& ignored);
/// Lists the content of one student's zip file, with paths that begin with that of \p zip.
Result<HandedInFiles> listHandedInFiles(const HandedInFile& zip);

}  // namespace gossip::datasets
