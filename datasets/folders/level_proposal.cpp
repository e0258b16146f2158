// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/level_proposal.h"

#include "datasets/folders/name_hints.h"

#include <gossip/metrics/inspection.h>

#include <algorithm>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxSiteFolders = 100;

std::size_t depthOf(const ImageFolders& folders)
{
    std::size_t depth = 0;
    for (const auto& [path, images] : folders) {
        depth = std::max(depth, path.size());
    }
    return depth;
}

/// Returns true if folders side by side are splits. One name is not enough: "train" beside "bus" is a class.
/// \param siblings  Tells for each name whether that folder has subfolders.
bool areSplitFolders(const std::map<std::string_view, bool>& siblings)
{
    std::set<Split> splits;
    std::size_t named = 0;
    bool haveSubfolders = true;
    for (const auto& [name, hasSubfolders] : siblings) {
        if (const std::optional<Split> split = splitFromFolderName(name)) {
            splits.insert(*split);
            ++named;
            haveSubfolders = haveSubfolders && hasSubfolders;
        }
    }
    if (splits.size() > 1 && splits.contains(Split::training)) {
        return haveSubfolders || 2 * named >= siblings.size();
    }
    return haveSubfolders && splits.size() > 1 && splits.size() == siblings.size();
}

std::optional<std::size_t> findSplitLevel(const ImageFolders& folders)
{
    for (std::size_t level = 0, depth = depthOf(folders); level < depth; ++level) {
        std::map<FolderPath, std::map<std::string_view, bool>> families;
        for (const auto& [path, images] : folders) {
            if (level < path.size()) {
                families[FolderPath(path.begin(), path.begin() + std::ptrdiff_t(level))][path[level]] |=
                    level + 1 < path.size();
            }
        }
        if (std::ranges::any_of(families, [](const auto& family) { return areSplitFolders(family.second); })) {
            return level;
        }
    }
    return std::nullopt;
}

/// What the folders of one level look like. A hint counts if most names have it.
struct LevelTraits {
    std::size_t level = 0;
    std::size_t distinct = 0;
    bool holdsMostImages = false;
    bool isShared = false;  ///< True if a name occurs in several of the folders above, as classes do in sites.
    bool branches = false;  ///< True if a folder above has several of these folders.
    bool hasVerdict = false;
    bool hasClassNames = false;
    bool hasSplitName = false;
    bool isSite = false;
    bool isView = false;
    bool isLot = false;
    bool isSerial = false;
    bool isLettered = false;  ///< A, B, C
    bool isNumbered = false;  ///< With digits, but not counted from 0 as classes are.

    [[nodiscard]] bool namesClasses() const { return hasVerdict || hasClassNames; }
    [[nodiscard]] bool namesParts() const { return !namesClasses() && !isSite && (isLot || isSerial); }

    /// The level with the highest score holds the classes.
    [[nodiscard]] int classScore() const
    {
        const int byName = hasVerdict                     ? 4
                           : hasClassNames                ? 2
                           : isLot                        ? -4
                           : isSite || isView || isSerial ? -2
                           : isLettered                   ? -1
                                                          : 0;
        return byName + (isShared ? 1 : 0);
    }
};

/// Returns the traits of a level, or nullopt if its folders tell no images apart.
/// \param above  The levels above it that do.
std::optional<LevelTraits> examineLevel(const ImageFolders& folders, std::size_t level,
                                        const std::vector<LevelTraits>& above)
{
    std::map<std::string_view, std::set<FolderPath>> parentsOf;
    std::map<FolderPath, std::set<std::string_view>> childrenOf;
    std::size_t all = 0;
    std::size_t reached = 0;
    std::size_t wrapped = 0;
    bool onlyWraps = true;
    for (const auto& [path, images] : folders) {
        all += images;
        if (level >= path.size()) {
            continue;
        }
        FolderPath parent;
        for (const LevelTraits& each : above) {
            parent.push_back(path[each.level]);
        }
        parentsOf[path[level]].insert(parent);
        childrenOf[parent].insert(path[level]);
        reached += images;
        // Unpacking an archive often repeats a name, as in seg_test/seg_test.
        const bool wraps = suggests(path[level], NameHint::container) || (level > 0 && path[level] == path[level - 1]);
        onlyWraps = onlyWraps && wraps;
        wrapped += wraps && level + 1 < path.size() ? images : 0;
    }
    if (onlyWraps || 2 * wrapped > all || (parentsOf.size() == 1 && !isGoodClassName(parentsOf.begin()->first))) {
        return std::nullopt;
    }
    const auto shareOf = [&parentsOf](const auto& fits) {
        return double(std::ranges::count_if(parentsOf, [&fits](const auto& each) { return fits(each.first); })) /
               double(parentsOf.size());
    };
    const auto hinted = [&shareOf](NameHint hint) {
        return shareOf([hint](std::string_view name) { return suggests(name, hint); });
    };
    const auto hasSeveral = [](const auto& each) { return each.second.size() > 1; };
    const auto hasDigit = [](std::string_view name) { return name.find_first_of("0123456789") != name.npos; };
    return LevelTraits{
        .level = level,
        .distinct = parentsOf.size(),
        .holdsMostImages = 2 * reached >= all,
        .isShared = std::ranges::any_of(parentsOf, hasSeveral),
        .branches = std::ranges::any_of(childrenOf, hasSeveral),
        .hasVerdict = hinted(NameHint::verdict) > 0.0,
        .hasClassNames = hinted(NameHint::className) > 0.3,
        .hasSplitName = shareOf([](std::string_view name) { return splitFromFolderName(name).has_value(); }) > 0.0,
        .isSite = hinted(NameHint::site) > 0.5,
        .isView = hinted(NameHint::view) > 0.5,
        .isLot = hinted(NameHint::lot) > 0.5,
        .isSerial = hinted(NameHint::serial) > 0.5,
        .isLettered = shareOf([&](std::string_view name) { return name.size() == 1 && !hasDigit(name); }) > 0.5,
        .isNumbered = shareOf(hasDigit) > 0.5 && !parentsOf.contains("0")};
}

/// Chooses the roles of the levels that tell images apart.
class LevelProposer {
public:
    /// \param fixed  The split level, and `ignore` for all others.
    LevelProposer(FolderRoles fixed, std::vector<LevelTraits> levels)
        : m_fixed(std::move(fixed)),
          m_levels(std::move(levels))
    {}

    /// Returns the level that most likely holds the classes, or nullptr. Of equal ones, the outermost wins.
    [[nodiscard]] const LevelTraits* bestClassLevel() const
    {
        const LevelTraits* best = nullptr;
        for (const LevelTraits& each : m_levels) {
            if (best == nullptr || (each.holdsMostImages && each.classScore() > best->classScore())) {
                best = &each;
            }
        }
        return best;
    }

    /// \param classes  The class level, or nullptr if there is none.
    [[nodiscard]] FolderRoles rolesAround(const LevelTraits* classes) const
    {
        FolderRoles roles = m_fixed;
        const LevelTraits* sites = nullptr;
        for (const LevelTraits& each : m_levels) {
            const bool isAbove = classes != nullptr && each.level < classes->level;
            const bool isBelow = classes != nullptr && each.level > classes->level;
            const bool mayBeSite = each.isSite || (!each.isView && !each.namesParts() && isAbove) ||
                                   (!each.isView && !each.isNumbered && each.isShared && isBelow);
            if (&each == classes) {
                roles[each.level] = FolderRole::label;
            } else if (mayBeSite && !each.hasVerdict && each.distinct <= kMaxSiteFolders) {
                sites = sites == nullptr || (each.isSite && !sites->isSite) ? &each : sites;
            } else if (each.branches && !each.isView &&
                       (each.namesParts() || (each.isNumbered && !each.namesClasses()))) {
                roles[each.level] = FolderRole::part;
            }
        }
        if (sites != nullptr) {
            roles[sites->level] = FolderRole::site;
        }
        return roles;
    }

    /// Returns the plausible readings other than rolesAround(&classes).
    [[nodiscard]] std::vector<FolderRoles> alternativesTo(const LevelTraits& classes) const
    {
        const FolderRoles proposed = rolesAround(&classes);
        std::vector<FolderRoles> readings;
        const auto offer = [&](FolderRoles roles, std::size_t level, FolderRole role) {
            roles[level] = role;
            if (roles != proposed && std::ranges::count(readings, roles) == 0) {
                readings.push_back(std::move(roles));
            }
        };
        for (const LevelTraits& other : m_levels) {
            const bool isBelow = other.level > classes.level;
            if (isBelow && isDoubtfulBelow(other, classes)) {
                if (!classes.hasVerdict && other.holdsMostImages) {
                    offer(rolesAround(&other), classes.level, FolderRole::site);
                }
                if (!other.isShared || other.namesClasses()) {
                    offer(rolesAround(&other), classes.level, FolderRole::ignore);
                }
                offer(proposed, other.level, FolderRole::part);
                offer(proposed, other.level, FolderRole::ignore);
            } else if (other.level < classes.level && isDoubtfulAbove(other, classes)) {
                offer(proposed, other.level, FolderRole::ignore);
                offer(rolesAround(&other), classes.level, FolderRole::part);
                offer(rolesAround(&other), classes.level, classes.isShared ? FolderRole::site : FolderRole::ignore);
            } else if (other.hasSplitName && proposed[other.level] == FolderRole::site && !other.isSite) {
                offer(proposed, other.level, FolderRole::ignore);
            }
        }
        return readings;
    }

private:
    /// Folders inside the classes may be subclasses, sites or parts, unless their names tell.
    static bool isDoubtfulBelow(const LevelTraits& other, const LevelTraits& classes)
    {
        if (other.hasVerdict) {
            return true;
        }
        const bool isExplained = other.isSite || other.isView || other.namesParts() ||
                                 (other.isNumbered && !other.hasClassNames && classes.namesClasses());
        return !isExplained && (other.branches || other.isShared);
    }

    /// Folders around the classes may be the classes themselves, unless they share classes as sites do.
    static bool isDoubtfulAbove(const LevelTraits& other, const LevelTraits& classes)
    {
        if (other.namesClasses() && !classes.hasVerdict) {
            return true;
        }
        const bool isExplained = other.isSite || other.isView || other.namesParts();
        if (!classes.isShared) {
            return !other.isLot && !(isExplained && classes.namesClasses());
        }
        return classes.isNumbered && !classes.namesClasses() && !isExplained && !other.isLettered;
    }

    FolderRoles m_fixed;
    std::vector<LevelTraits> m_levels;
};

}  // namespace

LevelProposal proposeLevels(const ImageFolders& folders)
{
    FolderRoles fixed(depthOf(folders), FolderRole::ignore);
    if (const std::optional<std::size_t> split = findSplitLevel(folders)) {
        fixed[*split] = FolderRole::split;
    }
    const FolderLevels bySplit(folders, fixed);
    ImageFolders inSplits;
    for (const auto& [path, images] : folders) {
        if (!bySplit.labelsOf(path).isBesideSplits) {
            inSplits[bySplit.aligned(path)] += images;
        }
    }
    fixed.resize(std::max(fixed.size(), depthOf(inSplits)), FolderRole::ignore);
    std::vector<LevelTraits> levels;
    for (std::size_t level = 0; level < fixed.size(); ++level) {
        if (fixed[level] == FolderRole::split) {
            continue;
        }
        if (const std::optional<LevelTraits> traits = examineLevel(inSplits, level, levels)) {
            levels.push_back(*traits);
        }
    }
    const LevelProposer proposer(fixed, std::move(levels));
    const LevelTraits* classes = proposer.bestClassLevel();
    LevelProposal proposal{proposer.rolesAround(classes), ClassEvidence::none, {}, proposer.rolesAround(nullptr)};
    if (classes != nullptr) {
        proposal.evidence = classes->namesClasses()                                ? ClassEvidence::named
                            : classes->isLot || classes->isSite || classes->isView ? ClassEvidence::contrary
                                                                                   : ClassEvidence::neutral;
        proposal.alternatives = proposer.alternativesTo(*classes);
        return proposal;
    }
    // The innermost folder with a name of its own is the only class. That is enough for one of several PCs.
    const FolderPath last = inSplits.empty() ? FolderPath() : inSplits.rbegin()->first;
    for (std::size_t level = last.size(); level-- > 0;) {
        if (fixed[level] == FolderRole::split || splitFromFolderName(last[level])) {
            break;
        }
        if (!suggests(last[level], NameHint::container)) {
            proposal.roles[level] = FolderRole::label;
            break;
        }
    }
    return proposal;
}

}  // namespace gossip::datasets
