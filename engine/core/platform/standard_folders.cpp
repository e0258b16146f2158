// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/standard_folders.h"

#include <cstdlib>
#include <string>
#include <system_error>

namespace gossip {

namespace fs = std::filesystem;

std::string variableOrDefault(const char* name, const char* whenEmpty)
{
    const char* value = std::getenv(name);  // Safe, because this program never changes the environment.
    const bool isSet = value != nullptr && *value != '\0';
    return isSet ? value : whenEmpty;
}

Result<fs::path> cacheFolder()
{
    const fs::path folder = cacheLocation();
    std::error_code failure;
    fs::create_directories(folder, failure);
    if (!failure) {
        fs::permissions(folder, fs::perms::owner_all, failure);
    }
    if (!failure) {
        return folder;
    }
    if (folder.empty()) {
        return error("HOME");  // The reason is that this environment variable is missing.
    }
    return error(failure.message());
}

}  // namespace gossip
