// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <string>

/// Converts the path of a user dataset between its absolute form and a portable form for files that are shared.
namespace gossip {

/// Makes `dataset.path` absolute, so that the scenario no longer depends on where it is read. A relative path is
/// resolved against \p folder (the directory of the scenario file), and a leading ~ against the user's home directory.
void makePathAbsolute(DatasetSpec& spec, const std::string& folder);

/// Converts an absolute `dataset.path` for use in a file in \p folder that may be shared. The result is relative to
/// \p folder or starts with ~, so it does not reveal the user's name. A path outside both directories is returned
/// unchanged.
std::string portablePath(const std::string& path, const std::string& folder);

/// Like toEffectiveJson(), but converts `dataset.path` with portablePath().
std::string toPortableJson(Scenario scenario, const std::string& folder);

}  // namespace gossip
