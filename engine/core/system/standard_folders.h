// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <vector>

/// The standard data and cache folders of the user and the system.
namespace gossip {

/// Returns the data folders shared by all programs: the user's first, then the system's.
/// See https://specifications.freedesktop.org/basedir-spec/latest/
std::vector<std::filesystem::path> dataFolders();

/// Returns this program's cache folder, which need not exist yet, or an empty path if there is none.
std::filesystem::path cacheFolder();

}  // namespace gossip
