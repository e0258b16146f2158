// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/folder_levels.h"

#include "datasets/folders/name_hints.h"
#include "datasets/io/file_names.h"

#include <gossip/core/utf8.h>
#include <gossip/scenario/command_line.h>

#include <algorithm>
#include <utility>

namespace gossip::datasets {

FolderPath foldersOf(std::string_view fileName)
{
    constexpr std::size_t kMaxLevels = 64;
    FolderPath folders = pathComponents(fileName);
    folders.resize(std::min(folders.size() - 1, kMaxLevels));
    return folders;
}

std::optional<std::size_t> levelOf(const FolderRoles& roles, FolderRole role)
{
    const auto found = std::ranges::find(roles, role);
    return found == roles.end() ? std::nullopt : std::optional(std::size_t(found - roles.begin()));
}

std::string folderRoleName(FolderRole role)
{
    switch (role) {
    case FolderRole::site:
        return "site";
    case FolderRole::split:
        return "split";
    case FolderRole::label:
        return "class";
    case FolderRole::part:
        return "part";
    case FolderRole::ignore:
        break;
    }
    return "ignore";
}

std::string levelsSetting(const FolderRoles& roles)
{
    std::string list;
    for (const FolderRole role : roles) {
        list += (list.empty() ? "" : ",") + folderRoleName(role);
    }
    return "dataset.import.levels=[" + list + "]";
}

std::string levelsOption(const FolderRoles& roles)
{
    return formatSetOptions({levelsSetting(roles)});
}

std::string formatExamples(const FolderLevelReport& level)
{
    constexpr std::size_t kMaxNameLength = 40;
    std::string text;
    for (const std::string& name : level.examples) {
        text += (text.empty() ? "" : ", ") + truncateForDisplay(name, kMaxNameLength);
    }
    return level.distinct > level.examples.size() ? text + ", …" : text;
}

FolderLevels::FolderLevels(const ImageFolders& folders, FolderRoles roles)
    : m_folders(folders),
      m_roles(std::move(roles)),
      m_splitLevel(levelOf(m_roles, FolderRole::split))
{
    for (const auto& [path, images] : folders) {
        if (m_splitLevel && *m_splitLevel < path.size() && splitFromFolderName(path[*m_splitLevel])) {
            m_splitParents.emplace(path.begin(), path.begin() + std::ptrdiff_t(*m_splitLevel));
        }
    }
    if (!folders.empty()) {  // The paths are sorted, so what the first and the last share is shared by all.
        const FolderPath& first = folders.begin()->first;
        m_commonLevels = std::size_t(std::ranges::mismatch(first, folders.rbegin()->first).in1 - first.begin());
    }
}

FolderRole FolderLevels::roleAt(std::size_t level) const
{
    return level < m_roles.size() ? m_roles[level] : FolderRole::ignore;
}

bool FolderLevels::hasSubfolders(const FolderPath& path) const
{
    const auto next = m_folders.upper_bound(path);
    return next != m_folders.end() && std::ranges::mismatch(path, next->first).in1 == path.end();
}

FolderPath FolderLevels::aligned(FolderPath path) const
{
    if (m_splitLevel && *m_splitLevel < path.size()) {
        const auto place = path.begin() + std::ptrdiff_t(*m_splitLevel);
        if (!m_splitParents.contains(FolderPath(path.begin(), place))) {
            path.insert(place, std::string_view());
        }
    }
    const std::size_t partLevel = levelOf(m_roles, FolderRole::part).value_or(0);
    if (path.size() > m_commonLevels + 1 && path.size() <= partLevel && roleAt(path.size() - 1) != FolderRole::site &&
        m_splitLevel.value_or(0) + 1 < path.size() && suggests(path.back(), NameHint::lot)) {
        path.insert(path.end() - 1, partLevel + 1 - path.size(), std::string_view());
    }
    return path;
}

FolderLabels FolderLevels::labelsOf(const FolderPath& path) const
{
    const FolderPath names = aligned(path);
    std::optional<std::size_t> classLevel = levelOf(m_roles, FolderRole::label);
    if (classLevel && *classLevel >= names.size() && !names.empty() && roleAt(names.size() - 1) == FolderRole::ignore &&
        !hasSubfolders(path)) {
        classLevel = names.size() - 1;
    } else if (classLevel > 0U && *classLevel < names.size() && names[*classLevel].empty() &&
               roleAt(*classLevel - 1) == FolderRole::ignore) {
        --*classLevel;
    }
    FolderLabels labels;
    FolderPath site;
    FolderPath part;
    FolderPath others;
    for (std::size_t level = 0; level < names.size(); ++level) {
        const std::string_view name = names[level];
        const FolderRole role = roleAt(level);
        if (level == classLevel) {
            labels.foundClass = name;
        } else if (role == FolderRole::split) {
            labels.split = splitFromFolderName(name);
            labels.isBesideSplits = !labels.split && !name.empty();
        } else if (role == FolderRole::site) {
            site.push_back(name);
        } else if (role == FolderRole::part) {
            part.push_back(name);
        }
        if (level != classLevel && role != FolderRole::split && level >= m_commonLevels) {
            others.push_back(name);
        }
    }
    labels.site = joinPathComponents(site);
    if (!part.empty()) {
        part.insert(part.begin(), site.begin(), site.end());
        labels.part = joinPathComponents(part);
    }
    labels.otherFolders = joinPathComponents(others);
    return labels;
}

std::vector<FolderLevelReport> FolderLevels::describe() const
{
    constexpr std::size_t kMaxExamples = 4;
    std::vector<std::set<std::string_view>> names;
    for (const auto& [path, images] : m_folders) {
        const FolderPath folders = aligned(path);
        names.resize(std::max(names.size(), folders.size()));
        for (std::size_t level = 0; level < folders.size(); ++level) {
            names[level].insert(folders[level]);
        }
    }
    std::vector<FolderLevelReport> levels;
    for (std::set<std::string_view>& each : names) {
        each.erase(std::string_view());
        const auto shown = std::ptrdiff_t(std::min(each.size(), kMaxExamples));
        levels.push_back({roleAt(levels.size()), each.size(),
                          std::vector<std::string>(each.begin(), std::next(each.begin(), shown))});
    }
    return levels;
}

Result<void> FolderLevels::check(const FolderRoles& proposed) const
{
    if (m_splitLevel && m_splitParents.empty()) {
        return error(GOSSIP_TEXT("dataset.import.levels: no folder at level %1 is named after a split, such as train, "
                                 "val or test. Give that level another role, or rename its folders"),
                     {std::to_string(*m_splitLevel + 1)});
    }
    std::size_t all = 0;
    std::size_t deeper = 0;
    for (const auto& [path, images] : m_folders) {
        all += images;
        deeper += aligned(path).size() > m_roles.size() ? images : 0;
    }
    const std::vector<FolderLevelReport> levels = describe();
    const bool namesMissingLevel =
        std::any_of(m_roles.begin() + std::ptrdiff_t(std::min(levels.size(), m_roles.size())), m_roles.end(),
                    [](FolderRole role) { return role != FolderRole::ignore; });
    if (!namesMissingLevel && 2 * deeper <= all) {
        return {};
    }
    std::string examples;
    for (const FolderLevelReport& level : levels) {
        examples += (examples.empty() ? "" : " / ") + formatExamples(level);
    }
    return error(GOSSIP_TEXT("dataset.import.levels: the number of roles is %1, but the number of folder levels is %2 "
                             "(%3). Give each level one role, for example with %4"),
                 {std::to_string(m_roles.size()), std::to_string(levels.size()), examples.empty() ? "–" : examples,
                  levelsOption(proposed)});
}

}  // namespace gossip::datasets
