// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Converts the paths in a scenario between their absolute form and a portable form for files that are shared.
namespace gossip {

/// The keys that can hold a path.
inline constexpr std::array kPathKeys{"dataset.path", "dataset.import.corrections", "model.init", "model.backbone"};

/// Returns true if \p value of one of kPathKeys is a path, and not empty or the id of a pretrained backbone.
bool holdsPath(std::string_view key, const std::string& value);

/// Returns the key and the member of each path in \p scenario.
std::vector<std::pair<std::string, std::string*>> pathsOf(Scenario& scenario);

/// Resolves a relative \p path against \p folder, and a leading ~ against the user's home directory. An empty path
/// stays empty. The result has forward slashes on every system.
std::string absolutePath(const std::string& path, const std::string& folder);

/// Makes all paths absolute, so that the scenario no longer depends on where it is read.
/// \param folder  The directory of the scenario file.
void makePathsAbsolute(Scenario& scenario, const std::string& folder);

/// Returns the scenario with only the last component of each path, because the user's folders are private.
Scenario withoutFolders(Scenario scenario);

/// Converts an absolute path for use in a file in \p folder that may be shared. The result is relative to
/// \p folder or starts with ~, so it does not reveal the user's name. A path outside both directories is returned
/// unchanged.
std::string portablePath(const std::string& path, const std::string& folder);

}  // namespace gossip
