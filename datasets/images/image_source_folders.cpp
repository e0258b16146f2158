// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/io/file_names.h"

#include <gossip/metrics/inspection.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

namespace gossip::datasets {
namespace {

using FolderPath = std::vector<std::string_view>;

/// The folder levels that hold the class, the site and the split.
struct FolderLevels {
    std::size_t wrapping = 0;  ///< Number of leading folders that all files share.
    std::optional<std::size_t> split;
    std::size_t classes = 0;           ///< Level after removing the wrapping folders and the split folder.
    std::optional<std::size_t> group;  ///< Counted like `classes`.
};

FolderPath foldersOf(std::string_view name)
{
    FolderPath folders = pathComponents(name);
    folders.pop_back();
    return folders;
}

/// Removes the wrapping folders and the split folder.
FolderPath innerFolders(FolderPath folders, const FolderLevels& levels)
{
    if (levels.split && *levels.split < folders.size()) {
        folders.erase(folders.begin() + std::ptrdiff_t(*levels.split));
    }
    folders.erase(folders.begin(), folders.begin() + std::ptrdiff_t(std::min(levels.wrapping, folders.size())));
    return folders;
}

/// Counts the leading folders that contain everything, as is common in archives. A folder named after a split or the
/// good class does not count.
std::size_t countWrappingFolders(const std::vector<FolderPath>& all)
{
    for (std::size_t level = 0;; ++level) {
        const auto isIn = [&](const FolderPath& folders) {
            return folders.size() > level && folders[level] == all.front()[level];
        };
        const bool deeper =
            std::any_of(all.begin(), all.end(), [level](const FolderPath& each) { return each.size() > level + 1; });
        if (!deeper || !std::all_of(all.begin(), all.end(), isIn) || splitFromName(all.front()[level]) ||
            isGoodClassName(all.front()[level])) {
            return level;
        }
    }
}

/// Finds the level of the split folders by looking for "train", because "test" alone could be a class name.
std::optional<std::size_t> findSplitLevel(const std::vector<FolderPath>& all, std::size_t first)
{
    for (std::size_t level = first; level < first + 2; ++level) {
        if (std::any_of(all.begin(), all.end(), [level](const FolderPath& folders) {
                return folders.size() > level && splitFromName(folders[level]) == Split::training;
            })) {
            return level;
        }
    }
    return std::nullopt;
}

/// Decides which of two folder levels holds the classes. Sites share their classes, so the names below them repeat; but
/// so do days and lots below classes, and sites below "OK" and "NG".
void findClassLevel(const std::vector<FolderPath>& all, FolderLevels& levels)
{
    std::map<std::string_view, std::set<std::string_view>> above;  // Maps each second-level name to its parents.
    std::set<std::string_view> first;
    bool deep = true;  // True if no file is directly in a first-level folder.
    for (const FolderPath& folders : all) {
        if (folders.empty()) {
            continue;
        }
        first.insert(folders[0]);
        deep = deep && folders.size() > 1;
        if (folders.size() > 1) {
            above[folders[1]].insert(folders[0]);
        }
    }
    const bool repeated =
        std::any_of(above.begin(), above.end(), [](const auto& name) { return name.second.size() > 1; });
    const auto numbers =
        std::count_if(above.begin(), above.end(), [](const auto& name) { return looksLikeNumber(name.first); });
    const bool named = std::size_t(numbers) * 2 < above.size();
    const bool goodAbove = std::any_of(first.begin(), first.end(), isGoodClassName);
    const bool goodBelow =
        std::any_of(above.begin(), above.end(), [](const auto& name) { return isGoodClassName(name.first); });
    if (repeated && deep && named) {
        const bool classesAbove = goodAbove && !goodBelow;
        levels.classes = classesAbove ? 0 : 1;
        levels.group = classesAbove ? 1 : 0;
    }
}

FolderLevels detectFolderLevels(const std::vector<FolderPath>& all)
{
    FolderLevels levels;
    levels.wrapping = countWrappingFolders(all);
    levels.split = findSplitLevel(all, levels.wrapping);
    std::vector<FolderPath> left;
    left.reserve(all.size());
    for (const FolderPath& folders : all) {
        if (!levels.split || (*levels.split < folders.size() && splitFromName(folders[*levels.split]))) {
            left.push_back(innerFolders(folders, levels));
        }
    }
    findClassLevel(left, levels);
    return levels;
}

/// The labels that a folder path gives to the images in it.
struct FolderLabels {
    std::string foundClass;
    std::string group;
    std::optional<Split> split;
    std::string lot;  ///< The path without the class, because a lot or day spans several classes.
    /// True for a folder below class and site whose name has a digit; "dent" could be a subtype of NG.
    bool isLot = false;
    LocalizedText unlabeledReason;  ///< Why the images have no class; empty if they have one.
};

FolderLabels labelsFromFolders(const FolderPath& folders, const FolderLevels& levels)
{
    FolderLabels labels;
    if (levels.split) {
        labels.split = *levels.split < folders.size() ? splitFromName(folders[*levels.split]) : std::nullopt;
        if (!labels.split) {
            labels.unlabeledReason.text = GOSSIP_TEXT("it lies beside the folders of the training and the test part");
            return labels;
        }
    }
    FolderPath left = innerFolders(folders, levels);
    if (left.size() <= levels.classes) {
        labels.unlabeledReason.text = GOSSIP_TEXT("it lies in no class's folder");
        return labels;
    }
    labels.foundClass = left[levels.classes];
    labels.group = levels.group && *levels.group < left.size() ? left[*levels.group] : "";
    labels.isLot =
        left.size() > (levels.group ? 2U : 1U) && left.back().find_first_of("0123456789") != std::string_view::npos;
    left.erase(left.begin() + std::ptrdiff_t(levels.classes));
    labels.lot = joinPathComponents(left);
    return labels;
}

std::vector<std::string> findEmptyClasses(const FileListing& listing, const FolderLevels& levels,
                                          const std::set<std::string>& found)
{
    std::set<std::string> empty;
    for (const std::string& folder : listing.folders) {
        const FolderPath folders = pathComponents(folder);
        const FolderPath left = innerFolders(folders, levels);
        const bool inPart = !levels.split || (*levels.split < folders.size() && splitFromName(folders[*levels.split]));
        if (inPart && left.size() == levels.classes + 1 && folders.size() > levels.wrapping) {
            empty.emplace(left.back());
        }
    }
    std::vector<std::string> names;
    std::set_difference(empty.begin(), empty.end(), found.begin(), found.end(), std::back_inserter(names));
    return names;
}

void reportFolderLevels(const FolderLevels& levels, const std::set<std::string>& groups, ImageSource& source)
{
    if (levels.group) {
        source.warnings.push_back(
            {DataWarning::Kind::assumed,
             false,
             {levels.classes == 1
                  ? GOSSIP_TEXT("The outer folders (%1, …) are taken for plants, those in them for classes")
                  : GOSSIP_TEXT("The outer folders are taken for classes, those in them (%1, …) for plants"),
              {*groups.begin()}}});
    }
}

Result<std::optional<ImageSource>> openClassFolders(const SourceTree& named, const DatasetSpec& spec)
{
    const std::vector<TreeFile>& files = named.tree->listing().files;
    std::vector<std::size_t> images;
    std::vector<FolderPath> folders;
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (!looksLikeTable(files[i].name)) {
            images.push_back(i);
            folders.push_back(foldersOf(files[i].name));
        }
    }
    if (images.empty()) {
        return std::optional<ImageSource>();
    }
    const FolderLevels levels = detectFolderLevels(folders);
    ImageSource source;
    source.skippedCount = files.size() - images.size();
    ImageFilesBuilder builder;
    std::set<std::string> classes;
    std::set<std::string> groups;
    const bool byFolder = spec.split.groupFrom == GroupSource::folder;
    const bool byGroups = spec.split.kind == SplitKind::group;
    for (std::size_t k = 0; k < images.size(); ++k) {
        const TreeFile& file = files[images[k]];
        FolderLabels labels = labelsFromFolders(folders[k], levels);
        if (!labels.unlabeledReason.text.empty()) {
            source.unlabeled.emplace_back(file.name, std::move(labels.unlabeledReason));
            continue;
        }
        classes.insert(labels.foundClass);
        groups.insert(labels.group);
        source.lots.push_back(byFolder && (byGroups || labels.isLot) ? std::move(labels.lot) : "");
        builder.add(images[k], {file.name, std::move(labels.foundClass), std::move(labels.group), labels.split,
                                file.bytes, file.modifiedNs});
    }
    if (classes.empty()) {
        return std::optional<ImageSource>();
    }
    source.files = builder.finish(named.tree);
    source.emptyClasses = findEmptyClasses(named.tree->listing(), levels, classes);
    reportFolderLevels(levels, groups, source);
    return std::optional(std::move(source));
}

}  // namespace

const SourceLayout kClassFoldersLayout{ImportKind::folders, openClassFolders};

}  // namespace gossip::datasets
