// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/file_tree.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace gossip::datasets {

/// Returns true if a cell is a path or URL with the extension of an image.
bool namesImageFile(std::string_view cell);

/// Returns the split that a word of a file or folder name denotes, as in "train_labels.csv". No other name
/// confirms the result, so this is stricter than splitFromFolderName(): 試験結果.csv and machine_learning name no
/// split.
std::optional<Split> splitInWordsOf(std::string_view name);

/// What tells apart several files with the name that a row gives.
struct FileContext {
    std::string_view folder;  ///< Of the list, with a final slash unless it is empty.
    std::optional<Split> split = {};
    std::string_view label = {};
};

/// The result of FileFinder::find().
struct FileMatch {
    std::optional<std::size_t> file = {};  ///< Index into the listing; absent if no file or several files match.
    std::size_t closeness = 0;             ///< Higher if more of the path matches; 0 if no file matches.
};

/// Resolves the file references in lists: a path relative to the list or the source, a path from another computer or a
/// URL, with / or \, in any letter case, and with another extension or none.
class FileFinder {
public:
    /// \param files  Must outlive the finder.
    explicit FileFinder(const std::vector<TreeFile>& files);

    [[nodiscard]] FileMatch find(std::string_view cell, const FileContext& context) const;

private:
    using Index = std::unordered_map<std::string, std::vector<std::size_t>>;

    [[nodiscard]] std::optional<std::size_t> chooseAmong(std::vector<std::size_t> files,
                                                         const FileContext& context) const;

    const std::vector<TreeFile>& m_files;
    std::unordered_map<std::string_view, std::size_t> m_paths;
    Index m_names;  ///< By each trailing part of the folded path.
    Index m_stems;  ///< Likewise, without the extension.
};

}  // namespace gossip::datasets
