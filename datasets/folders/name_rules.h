// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The rules by which the import proposes what the names of files and folders mean. None of them reads a file.
namespace gossip::datasets {

/// The paths of images relative to their source, with forward slashes.
using ImagePaths = std::span<const std::string_view>;

/// Returns the setting (KEY=VALUE) that gives a key of `dataset.import` a text as its value.
std::string importTextSetting(const std::string& key, const std::string& value);

/// Returns true if a word of \p name is one of \p words, which are in lower case and separated by slashes. Words that
/// are not ASCII may be anywhere, because Japanese has no spaces.
bool hasWordAmong(std::string_view name, std::string_view words);

/// Returns true if a folder or column is named with a word such as "site", "plant" or "line".
bool hasSiteWord(std::string_view name);

/// Returns the split that the name of a folder or one of its words denotes, as in "train_data" and "val2017".
std::optional<Split> splitOfFolder(std::string_view name);

/// Returns the indices of the images that are named like masks: the last word of the file name or of a folder is one
/// such as "mask" or "gt", or a PNG file lies beside a JPEG file of the same name. If all would be masks, none is.
std::vector<std::size_t> findMasks(ImagePaths paths);

/// Returns true if nine tenths of the \p masks are named after another image, as 12_mask.png is after 12.png, and
/// masks/dent/12.png after images/dent/12.jpg. A class that happens to be called "mask" or "label" is not.
/// \param masks  A result of findMasks().
bool masksHaveTheirImages(ImagePaths paths, std::span<const std::size_t> masks);

/// Returns for each path what the one group of \p pattern captures in the file name, or an empty string if the pattern
/// does not match. Fails if \p pattern is not a regular expression with one group.
/// \param key  The scenario key that the error names.
Result<std::vector<std::string>> captureInFileNames(ImagePaths paths, const std::string& pattern, const char* key);

/// A regular expression that captures the class in a file name.
struct ClassPattern {
    std::string pattern;          ///< Empty if no usual pattern sorts most files into a few classes.
    bool dividesFolders = false;  ///< True if the folders usually hold several of these classes.
};

/// Tries the text before the number in the file names, then the text after it, then the text between two numbers, and
/// then the place of a word such as "pass". A pattern that finds a good class takes precedence.
ClassPattern proposeClassPattern(ImagePaths paths);

/// What the path of an image says about the part that it shows. Both are empty if it names no view.
struct View {
    std::string name;  ///< A classKey().
    std::string part;  ///< Equal for the views of one part.
};

/// Returns the view of each path: what the one group of \p pattern captures in its last match, regardless of case and
/// width. The part is the rest of the path. It leaves out the names of \p classes, because the views of a part may be
/// labeled one by one, unless the part would then have a view twice. predict.py does the same. For example,
/// OK/12_cam1.png and NG/12_cam2.png can be the views cam1 and cam2 of one part.
Result<std::vector<View>> findViews(ImagePaths paths, const std::string& pattern, std::span<const std::string> classes);

/// Returns a pattern for findViews() if nearly all paths name a camera or side, and many differ in nothing else, as
/// top/12.png and bottom/12.png do.
std::string proposeViewPattern(ImagePaths paths);

}  // namespace gossip::datasets
