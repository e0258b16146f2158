// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <filesystem>
#include <vector>

/// The standard data and cache folders of the user and the system.
namespace gossip {

/// Returns the value of an environment variable, or \p whenEmpty.
std::string variableOrDefault(const char* name, const char* whenEmpty = "");

/// Returns the user's home folder, or an empty path.
std::filesystem::path homeFolder();

/// Returns the data folders shared by all programs: the user's first, then the system's.
/// See https://specifications.freedesktop.org/basedir-spec/latest/
std::vector<std::filesystem::path> dataFolders();

/// Returns where the system wants the caches to be, or an empty path. Write only to cacheFolder().
std::filesystem::path cacheLocation();

/// Returns the folder of all caches, after creating it and closing it to other users, because caches reveal the user's
/// images. If that fails, nothing may be cached, and the error is the system's reason.
Result<std::filesystem::path> cacheFolder();

}  // namespace gossip
