// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/standard_folders.h"

#include <cstdlib>
#include <sstream>
#include <string>
#include <system_error>

namespace gossip {

namespace fs = std::filesystem;

namespace {

std::string variableOrDefault(const char* name, const char* whenEmpty = "")
{
    const char* value = std::getenv(name);  // Safe, because this program never changes the environment.
    return value != nullptr && *value != '\0' ? value : whenEmpty;
}

}  // namespace

#ifdef _WIN32

std::vector<fs::path> dataFolders()
{
    return {variableOrDefault("LOCALAPPDATA"), variableOrDefault("ProgramData")};
}

static fs::path cacheLocation()
{
    const fs::path own = variableOrDefault("LOCALAPPDATA");
    return own.empty() ? own : own / "gossiplab" / "cache";
}

#else

std::vector<fs::path> dataFolders()
{
    const fs::path own = variableOrDefault("XDG_DATA_HOME");
    std::vector<fs::path> folders{own.is_absolute() ? own : fs::path(variableOrDefault("HOME")) / ".local" / "share"};
    std::istringstream shared(variableOrDefault("XDG_DATA_DIRS", "/usr/local/share:/usr/share"));
    for (std::string folder; std::getline(shared, folder, ':');) {
        if (fs::path(folder).is_absolute()) {  // The specification says to ignore relative paths.
            folders.emplace_back(folder);
        }
    }
    return folders;
}

static fs::path cacheLocation()
{
    const fs::path own = variableOrDefault("XDG_CACHE_HOME");
    const fs::path home = variableOrDefault("HOME");
    const fs::path folder = own.is_absolute() ? own : home.empty() ? home : home / ".cache";
    return folder.empty() ? folder : folder / "gossiplab";
}

#endif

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
