// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace gossip::datasets {

/// Returns the folder in which to look for the images that the table \p list names, or nullopt if it names none. That
/// is the list's own folder, unless its paths lead to images elsewhere. They may be absolute, or start at the list's
/// folder or at the one above it. A list that was copied together with its images takes the copies. A table
/// with measurements is a list only if it is a text file beside its images.
std::optional<std::string> findFolderOfListedImages(const std::filesystem::path& list);

}  // namespace gossip::datasets
