// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/image_files.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace gossip::datasets {

/// Finds the image that a cell of a list names. The cell is a path from the list's folder, or it ends like the path of
/// exactly one image. Case, the kind of slash and a missing extension do not matter.
class FileFinder {
public:
    explicit FileFinder(const std::vector<ImageFile>& files);

    /// Returns the index of the file, or nullopt if none or several fit.
    /// \param list  The name of the list in the source.
    [[nodiscard]] std::optional<std::size_t> find(std::string_view cell, std::string_view list) const;

private:
    void addEndingsOf(const std::string& path, std::size_t file);
    void addEnding(const std::string& ending, std::size_t file);

    /// Maps each ending of each path to its file, or to nullopt if several files share it. Whole paths begin with a
    /// slash.
    std::unordered_map<std::string, std::optional<std::size_t>> m_endings;
    std::unordered_set<std::string> m_folderNames;
};

}  // namespace gossip::datasets
