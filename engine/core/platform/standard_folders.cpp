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
    return value != nullptr && *value != '\0' ? value : whenEmpty;
}

Result<fs::path> cacheFolder()
{
    const fs::path folder = cacheLocation();
    std::error_code failure;
    fs::create_directories(folder, failure);
    if (!failure) {
        fs::permissions(folder, fs::perms::owner_all, failure);
    }
    return failure ? error(folder.empty() ? "HOME" : failure.message()) : Result<fs::path>(folder);
}

}  // namespace gossip
