// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// Applies a role to each level of a folder hierarchy. proposeLevels() chooses the roles if the user has not.
namespace gossip::datasets {

/// The folders that lead to an image, from the outermost. The names point into the image's path.
using FolderPath = std::vector<std::string_view>;
/// The folders that hold images, with the number of images directly in each.
using ImageFolders = std::map<FolderPath, std::size_t>;
using FolderRoles = std::vector<FolderRole>;

/// Returns the folders in the path of a file. Those below the 64th level are dropped.
FolderPath foldersOf(std::string_view fileName);

/// Returns the first level that has \p role.
std::optional<std::size_t> levelOf(const FolderRoles& roles, FolderRole role);

/// Returns the name of a role in `dataset.import.levels`.
std::string folderRoleName(FolderRole role);

/// Returns the setting (KEY=VALUE) that gives the levels these \p roles.
std::string levelsSetting(const FolderRoles& roles);
/// Returns the command-line option that sets \p roles.
std::string levelsOption(const FolderRoles& roles);

/// Lists the examples of a level: "a, b, c, …".
std::string formatExamples(const FolderLevelReport& level);

/// What its folders say about an image.
struct FolderLabels {
    std::string foundClass;  ///< Empty if the image lies in no folder of a class.
    std::string site;
    std::optional<Split> split;
    bool isBesideSplits = false;  ///< True if the folder at the split level names no split.
    std::string part;             ///< Includes the site but not the class, because a lot or day spans several classes.
    std::string otherFolders;     ///< The path without the class, the split and the folders that hold everything.
};

/// A folder hierarchy with a role for each level. Three rules cover branches of different depth:
/// - Where no folder of a split level names a split, that branch has no such level.
/// - A date or lot in which a branch ends early belongs to the part level, as in OK/lot1 beside NG/dent/lot1.
/// - In a branch without a class level, the ignored folder above is the class, like OK beside NG/dent.
class FolderLevels {
public:
    /// \param folders  Must outlive this object.
    /// \param roles  Further levels are ignored.
    FolderLevels(const ImageFolders& folders, FolderRoles roles);

    /// Returns \p path with empty names in place of the levels that its branch lacks.
    [[nodiscard]] FolderPath aligned(FolderPath path) const;
    [[nodiscard]] FolderLabels labelsOf(const FolderPath& path) const;
    [[nodiscard]] std::vector<FolderLevelReport> describe() const;
    /// Fails if the roles cannot have been meant for these folders.
    /// \param proposed  The roles that the error suggests instead.
    [[nodiscard]] Result<void> check(const FolderRoles& proposed) const;

private:
    [[nodiscard]] FolderRole roleAt(std::size_t level) const;
    [[nodiscard]] bool hasSubfolders(const FolderPath& path) const;

    const ImageFolders& m_folders;
    FolderRoles m_roles;
    std::optional<std::size_t> m_splitLevel;
    std::set<FolderPath> m_splitParents;  ///< The folders that contain the folder of a split.
    std::size_t m_commonLevels = 0;       ///< Number of leading folders that hold all images.
};

}  // namespace gossip::datasets
