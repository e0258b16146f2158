// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/scenario/data_path.h>

#include <gossip/scenario/effective_settings.h>

#include <cstdlib>
#include <filesystem>

namespace gossip {

namespace {

namespace fs = std::filesystem;

fs::path homeFolder()
{
    const char* home = std::getenv("HOME");
    return home != nullptr ? home : "";
}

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

void makePathAbsolute(DatasetSpec& spec, const std::string& folder)
{
    if (spec.path.empty()) {
        return;
    }
    fs::path path(spec.path);
    if (*path.begin() == "~") {  // No shell expands ~ inside a scenario file.
        path = homeFolder() / path.lexically_relative("~");
    }
    spec.path = normalizedAbsolutePath(folder / path).string();
}

std::string portablePath(const std::string& path, const std::string& folder)
{
    if (const fs::path inFolder = relativePathInside(normalizedAbsolutePath(folder), path); !inFolder.empty()) {
        return inFolder.string();
    }
    const fs::path inHome = relativePathInside(homeFolder(), path);
    return inHome.empty() ? path : ("~" / inHome).string();
}

std::string toPortableJson(Scenario scenario, const std::string& folder)
{
    scenario.dataset.path = portablePath(scenario.dataset.path, folder);
    return toEffectiveJson(scenario);
}

}  // namespace gossip
