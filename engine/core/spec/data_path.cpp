// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/data_path.h"

#include "engine/core/platform/standard_folders.h"
#include "engine/core/spec/import_spec.h"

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
    if (relative.empty() || *relative.begin() == "..") {
        return {};
    }
    return relative;
}

}  // namespace

bool holdsPath(std::string_view key, const std::string& value)
{
    if (key == "model.backbone") {
        return value.find_first_of("./\\") != std::string::npos;  // The id of a backbone has none of these.
    }
    return !value.empty();
}

std::vector<std::pair<std::string, std::string*>> pathsOf(Scenario& scenario)
{
    // The members are in the order of kPathKeys.
    const std::array members{&scenario.dataset.path, &scenario.dataset.import->corrections, &scenario.model.init,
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
    return normalizedAbsolutePath(folder / expanded).generic_string();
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
    const fs::path inFolder = relativePathInside(normalizedAbsolutePath(folder), path);
    if (!inFolder.empty()) {
        return inFolder.generic_string();
    }
    const fs::path inHome = relativePathInside(homeFolder(), path);
    if (!inHome.empty()) {
        return ("~" / inHome).generic_string();
    }
    return path;
}

}  // namespace gossip
