// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>

namespace gossip::platform {

/// Selects which users may read a newly created file.
enum class FileReaders { everyone, owner };

/// Returns a name beside \p path for writing it. The name ends in ".part" and is random, so that several processes,
/// also on different PCs, can write the same file at once.
std::string temporaryPathFor(const std::string& path);

/// Writes a file atomically, so that killing the process at any moment leaves either the old or the new contents.
/// Writes a temporary file in the same folder, calls fsync and renames it.
Result<void> writeFileAtomically(const std::string& path, const std::string& bytes,
                                 FileReaders readers = FileReaders::everyone);

}  // namespace gossip::platform
