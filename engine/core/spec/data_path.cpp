// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/data_path.h"

#include "engine/core/platform/standard_folders.h"

#include <filesystem>

namespace gossip {

namespace {

namespace fs = std::filesystem;

/// Returns the normalized absolute path without a trailing slash, so that its last component is the file or directory
/// name.
fs::path normalizedAbsolutePath(const fs::path& path)
{
    const fs::path whole = fs::absolute(path).lexically_normal();
    return whole.has_filename() ? whole : whole.parent_path();
}

/// Returns \p path relative to \p folder, or an empty path if it lies outside \p folder.
fs::path relativePathInside(const fs::path& folder, const fs::path& path)
{
    const fs::path relative = path.lexically_relative(folder);
    return relative.empty() || *relative.begin() == ".." ? fs::path() : relative;
}

}  // namespace

bool holdsPath(std::string_view key, const std::string& value)
{
    return key == "model.backbone" ? value.find_first_of("./\\") != std::string::npos : !value.empty();
}

std::vector<std::pair<std::string, std::string*>> pathsOf(Scenario& scenario)
{
    const std::array members{&scenario.dataset.path, &scenario.dataset.import.corrections, &scenario.model.init,
                             &scenario.model.backbone};
    std::vector<std::pair<std::string, std::string*>> paths;
    for (std::size_t i = 0; i < members.size(); ++i) {
        if (holdsPath(kPathKeys[i], *members[i])) {
            paths.emplace_back(kPathKeys[i], members[i]);
        }
    }
    return paths;
}

std::string absolutePath(const std::string& path, const std::string& folder)
{
    if (path.empty()) {
        return path;
    }
    fs::path expanded(path);
    if (*expanded.begin() == "~") {  // No shell expands ~ inside a scenario file.
        expanded = homeFolder() / expanded.lexically_relative("~");
    }
    return normalizedAbsolutePath(folder / expanded).string();
}

void makePathsAbsolute(Scenario& scenario, const std::string& folder)
{
    for (const auto& [key, path] : pathsOf(scenario)) {
        *path = absolutePath(*path, folder);
    }
}

Scenario withoutFolders(Scenario scenario)
{
    for (const auto& [key, path] : pathsOf(scenario)) {
        *path = fs::path(*path).filename().string();
    }
    return scenario;
}

std::string portablePath(const std::string& path, const std::string& folder)
{
    if (const fs::path inFolder = relativePathInside(normalizedAbsolutePath(folder), path); !inFolder.empty()) {
        return inFolder.generic_string();
    }
    const fs::path inHome = relativePathInside(homeFolder(), path);
    return inHome.empty() ? path : ("~" / inHome).generic_string();
}

}  // namespace gossip
