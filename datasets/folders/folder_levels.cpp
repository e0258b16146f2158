// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/folder_levels.h"

#include "datasets/common/label_names.h"
#include "datasets/folders/name_digits.h"
#include "datasets/folders/name_fields.h"
#include "datasets/io/file_names.h"
#include "engine/core/list_search.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxFolderLevels = 64;
constexpr std::size_t kMaxProposedSites = 64;  ///< More folders than this are more likely parts.
constexpr std::size_t kExamplesPerLevel = 5;
constexpr const char* kNoSplitReason =
    GOSSIP_TEXT("it is outside the training and test folders; move it into one, or remove all such folders");

/// Returns true if one of \p names is known to mean good or defective parts, such as OK or NG.
bool hasVerdictName(const std::set<std::string>& names)
{
    return std::ranges::any_of(names,
                               [](const auto& name) { return meaningOfClassName(name) != ClassMeaning::unknown; });
}

/// Returns true if folders are named like sites or test data, or differ only in numbers, as dates, lots and cameras do.
/// Short numbers alone are usual names of classes.
bool areUnlikeClasses(const std::set<std::string>& names)
{
    std::set<std::string> withoutDigits;
    for (std::string name : names) {
        const std::optional<Split> split = splitOfFolder(name);
        const bool isHeldOutData = split && *split != Split::training;
        if (hasSiteWord(name) || isHeldOutData) {
            return true;
        }
        if (name.size() > 2) {
            std::erase_if(name, isAsciiDigit);
        }
        withoutDigits.insert(name);
    }
    return withoutDigits.size() == 1;
}

/// Returns true if a folder may hold a lot, a day, a split or copies of other images. Lots and days have numbers.
bool isUnlikeSite(const std::string& name)
{
    const std::string folded = foldCaseAndWidth(name);
    const auto isInName = [&folded](std::string_view word) { return folded.find(word) != std::string::npos; };
    const bool hasOtherWord =
        std::ranges::any_of(pathComponents("lot/batch/aug/copy/orig/raw/ロット/コピー"), isInName);
    return hasOtherWord || containsDigit(folded) || splitOfFolder(name).has_value();
}

bool areUnlikeKinds(const std::set<std::string>& names)
{
    constexpr std::size_t kMaxProposedKinds = 30;
    return names.size() > kMaxProposedKinds || areUnlikeClasses(names) || std::ranges::any_of(names, isUnlikeSite);
}

void applyClassFolder(Sample& sample, std::string_view folder)
{
    sample.foundClass = cleanName(folder);
    if (sample.foundClass.empty()) {
        sample.reason.text = GOSSIP_TEXT("it is not in a class folder; move it into one");
    }
}

/// If several levels are sites, their names are joined with slashes.
void applySiteFolder(Sample& sample, std::string_view folder)
{
    const std::string site = cleanName(folder);
    if (!sample.site.empty()) {
        sample.site += "/";
    }
    sample.site += site;
    if (site.empty()) {
        sample.reason.text = GOSSIP_TEXT("it is not in a site folder; move it into one");
    }
}

void applySplitFolder(Sample& sample, std::string_view folder)
{
    sample.givenSplit = splitOfFolder(folder);
    if (!sample.givenSplit) {
        sample.reason.text = kNoSplitReason;
    }
}

}  // namespace

std::string levelsSetting(std::span<const FolderRole> roles)
{
    std::string list;
    for (const FolderRole role : roles) {
        if (!list.empty()) {
            list += ",";
        }
        list += nameOf(role);
    }
    return "dataset.import.levels=[" + list + "]";
}

std::string folderNamesOf(const FolderLevel& level)
{
    return formatNameList(level.examples) + (level.distinct > level.examples.size() ? ", …" : "");
}

FolderLevels::FolderLevels(std::span<const Sample> samples, const std::vector<FolderRole>& given, ClassPattern inNames,
                           bool isPartOpen)
    : m_inNames(std::move(inNames)),
      m_isPartOpen(isPartOpen)
{
    collectLevels(samples);
    proposePartLevels(samples);
    for (std::size_t i = 0; i < m_levels.size(); ++i) {
        if (i < given.size()) {
            m_levels[i].role = given[i];
            m_levels[i].isSettled = true;
        } else if (!levelOf(FolderRole::split) && !m_levels[i].isSettled) {
            proposeSplit(m_levels[i]);
        }
    }
    if (!m_hasClasses && !levelOf(FolderRole::label)) {
        proposeClass();
    }
    for (Level& level : m_levels) {
        const bool isCommonFolder = level.names.size() == 1 && level.isComplete;
        if (level.isSettled || level.repeatsLabels || isCommonFolder) {
            continue;
        }
        if (isPartOpen && level.holdsParts()) {
            level.role = FolderRole::part;
            level.dependsOnOpenPart = true;
        } else if (isPartOpen && level.holdsDates()) {
            level.dependsOnOpenPart = true;
        } else if (dividesOnlyDefects(level) && !levelOf(FolderRole::kind) && !areUnlikeKinds(level.names)) {
            level.role = FolderRole::kind;
            level.isInDoubt = true;
        } else {
            proposeSiteOrPart(level);
        }
    }
}

/// Fills in the names of each level, and what they have to do with the labels that the samples already have.
void FolderLevels::collectLevels(std::span<const Sample> samples)
{
    using FolderClassAndSite = std::tuple<std::string_view, std::string_view, std::string_view>;
    std::map<FolderClassAndSite, std::size_t> counts;
    std::set<std::string_view> views;
    std::size_t total = 0;
    for (const Sample& sample : samples) {
        if (sample.isUsable()) {
            ++counts[{folderPartOf(sample.name), sample.foundClass, sample.site}];
            views.insert(sample.view);
            ++total;
            m_hasClasses |= !sample.foundClass.empty();
            m_hasSites |= !sample.site.empty();
        }
    }
    for (const auto& [labels, count] : counts) {
        const auto& [folder, foundClass, site] = labels;
        const std::vector<std::string_view> path = pathComponents(folder);
        const std::size_t depth = std::min(path.size(), kMaxFolderLevels);
        m_levels.resize(std::max(depth, m_levels.size()));
        for (std::size_t i = 0; i < depth; ++i) {
            Level& level = m_levels[i];
            const std::string key = classKey(path[i]);
            level.images += count;
            level.folders.emplace(folder.data(), path[i].data() + path[i].size());
            level.names.emplace(path[i]);
            level.repeatsLabels &= key == classKey(foundClass) || key == classKey(site) || views.contains(key);
            level.isComplete = 10 * level.images >= 9 * total;
        }
    }
}

/// Finds the levels at which each part has a folder of its own for its views. The numbers of these folders may restart
/// in each class, so there may be fewer names than parts.
void FolderLevels::proposePartLevels(std::span<const Sample> samples)
{
    constexpr std::size_t kMinParts = 10;
    std::set<std::string_view> parts;
    for (const Sample& sample : samples) {
        if (sample.isUsable()) {
            parts.insert(sample.viewOf);
        }
    }
    if (parts.size() < kMinParts) {
        return;
    }
    for (Level& level : m_levels) {
        // Half as many names as parts suffice, as when OK and NG both number their parts from 1.
        if (2 * level.names.size() >= parts.size()) {
            level.role = FolderRole::part;
            level.isSettled = true;
        }
    }
}

bool FolderLevels::Level::holdsParts() const
{
    constexpr std::size_t kMinNames = 10;
    // A few serial numbers of letters and digits have no digit by chance.
    const bool areNumbered = 4 * std::ranges::count_if(names, containsDigit) >= 3 * std::ssize(names);
    return names.size() >= kMinNames && images <= kUsualMaxPhotos * folders.size() && areNumbered &&
           std::ranges::none_of(names, hasSiteWord);
}

bool FolderLevels::Level::holdsDates() const
{
    return std::ranges::all_of(folders, [](const std::string& folder) {
        return dateInFolders(folder) != dateInFolders(folderPartOf(folder));
    });
}

/// Returns true if the class level has a folder of good parts, and all folders of \p level lie in its other folders.
bool FolderLevels::dividesOnlyDefects(const Level& level) const
{
    const auto isGood = [](std::string_view name) {
        return meaningOfClassName(std::string(name)) == ClassMeaning::good;
    };
    const std::optional<std::size_t> classLevel = levelOf(FolderRole::label);
    if (!classLevel || &level <= &m_levels[*classLevel] || std::ranges::none_of(m_levels[*classLevel].names, isGood)) {
        return false;
    }
    return std::ranges::none_of(level.folders,
                                [&](const std::string& folder) { return isGood(pathComponents(folder)[*classLevel]); });
}

void FolderLevels::proposeSplit(Level& level)
{
    std::set<Split> splits;
    for (const std::string& name : level.names) {
        if (const std::optional<Split> split = splitOfFolder(name)) {
            splits.insert(*split);
        }
    }
    if (splits.size() > 1 && splits.contains(Split::training)) {
        level.role = FolderRole::split;
        level.isSettled = true;
        level.isInDoubt = level.names.size() > splits.size();  // The names may say more, as in Osaka_train.
    }
}

/// Returns the level that looks most like the classes. Of equally good ones, it is the innermost.
std::optional<std::size_t> FolderLevels::proposeClassLevel() const
{
    std::optional<std::size_t> best;
    std::tuple<bool, bool, bool, bool> bestRank;
    for (std::size_t i = 0; i < m_levels.size(); ++i) {
        const Level& level = m_levels[i];
        // A level with a single name can be the class only if that name means good parts.
        const bool isGoodOnly = meaningOfClassName(*level.names.begin()) == ClassMeaning::good && !m_hasClasses;
        if (level.isSettled || level.repeatsLabels || (level.names.size() < 2 && !isGoodOnly)) {
            continue;
        }
        // A class recurs in each folder above it, whereas a part does not. Its serial number may contain "NG" by
        // chance.
        const bool areParts = m_isPartOpen && level.holdsParts() && 2 * level.folders.size() < 3 * level.names.size();
        // Tuples compare from the left, so a name such as OK or NG outweighs the two criteria after it.
        const std::tuple rank(!areParts, hasVerdictName(level.names), level.isComplete, !areUnlikeClasses(level.names));
        if (rank >= bestRank) {
            best = i;
            bestRank = rank;
        }
    }
    return best;
}

void FolderLevels::proposeClass()
{
    if (const std::optional<std::size_t> best = proposeClassLevel()) {
        Level& level = m_levels[*best];
        const bool mayBeSomethingElse = level.names.size() > 1 && areUnlikeClasses(level.names);
        const bool mayBeInFileNames = m_inNames.dividesFolders && !hasVerdictName(level.names);
        level.role = FolderRole::label;
        level.isSettled = true;
        level.isInDoubt = mayBeSomethingElse || mayBeInFileNames;
        return;
    }
    if (!m_inNames.pattern.empty() || m_levels.empty()) {
        return;
    }
    // A single folder is a class if the other PCs of a run have the other classes.
    Level& innermost = m_levels.back();
    if (!innermost.isSettled && !innermost.repeatsLabels) {
        innermost.role = FolderRole::label;
        innermost.isSettled = true;
    }
}

/// Guesses the role of a level that is left over. The guess is in doubt unless all folders are named like sites.
void FolderLevels::proposeSiteOrPart(Level& level)
{
    level.isInDoubt = true;
    if (level.names.size() > kMaxProposedSites) {
        level.role = FolderRole::part;
    } else if (level.isComplete && !m_hasSites && !levelOf(FolderRole::site)) {
        level.role = FolderRole::site;
        level.isInDoubt = !std::ranges::all_of(level.names, hasSiteWord);
    }
}

bool FolderLevels::offersClasses() const
{
    const std::optional<std::size_t> level = m_hasClasses ? proposeClassLevel() : levelOf(FolderRole::label);
    return level && m_levels[*level].names.size() > 1;
}

bool FolderLevels::namesVerdicts() const
{
    return std::ranges::any_of(m_levels, hasVerdictName, &Level::names);
}

std::optional<std::size_t> FolderLevels::levelOf(FolderRole role) const
{
    return findIndex(m_levels, role, &Level::role);
}

std::vector<FolderLevel> FolderLevels::describe() const
{
    std::vector<FolderLevel> described;
    for (const Level& level : m_levels) {
        std::vector<std::string> examples(level.names.begin(), level.names.end());
        examples.resize(std::min(examples.size(), kExamplesPerLevel));
        described.push_back({level.role, level.names.size(), std::move(examples), level.dependsOnOpenPart});
    }
    return described;
}

void FolderLevels::applyTo(Sample& sample) const
{
    std::vector<std::string_view> path = pathComponents(folderPartOf(sample.name));
    path.resize(m_levels.size());  // A missing folder has an empty name.
    std::string part;
    for (std::size_t i = 0; i < m_levels.size(); ++i) {
        if (!sample.isUsable()) {
            break;
        }
        const FolderRole role = m_levels[i].role;
        if (role == FolderRole::label) {
            applyClassFolder(sample, path[i]);
        } else if (role == FolderRole::site) {
            applySiteFolder(sample, path[i]);
        } else if (role == FolderRole::split && !sample.givenSplit) {
            applySplitFolder(sample, path[i]);
        } else if (role == FolderRole::part && !path[i].empty()) {
            part.append("/").append(path[i]);
        }
    }
    const std::optional<std::size_t> kindLevel = levelOf(FolderRole::kind);
    if (kindLevel && sample.isUsable() && meaningOfClassName(sample.foundClass) != ClassMeaning::good) {
        if (std::string kind = cleanName(path[*kindLevel]); !kind.empty()) {
            sample.foundClass = std::move(kind);
        }
    }
    if (!part.empty()) {
        // Each site numbers its own lots, but a lot spans several classes.
        sample.part = sample.site.empty() ? part.substr(1) : sample.site + part;
    }
}

std::string FolderLevels::namesAt(std::size_t level) const
{
    return folderNamesOf(describe()[level]);
}

/// Returns the setting that gives \p level a role. It ends before the next level in doubt, so that one stays open. If
/// the role is the class, the former class level takes the role that \p level had.
std::string FolderLevels::settingWith(std::size_t level, FolderRole role) const
{
    std::vector<FolderRole> roles;
    for (std::size_t i = 0; i < m_levels.size(); ++i) {
        if (i > level && m_levels[i].isInDoubt) {
            break;
        }
        if (i == level) {
            roles.push_back(role);
        } else if (role == FolderRole::label && m_levels[i].role == FolderRole::label) {
            roles.push_back(m_levels[level].role);
        } else {
            roles.push_back(m_levels[i].role);
        }
    }
    return levelsSetting(roles);
}

Question FolderLevels::askAboutClasses(std::size_t level) const
{
    Question asked{
        .kind = Question::Kind::classes,
        .text = {GOSSIP_TEXT("Are these folders the classes?"), {}},
        .detail = {GOSSIP_TEXT("The folders %1 may also be sites, lots or test data. If they are, the classes must "
                               "come from other folders, the file names or a list."),
                   {namesAt(level)}},
        .choices = {{{GOSSIP_TEXT("They are the classes"), {}}, {settingWith(level, FolderRole::label)}}}};
    if (!m_inNames.pattern.empty()) {
        asked.choices.push_back(
            {{GOSSIP_TEXT("Use the file names"), {}}, {importTextSetting("class_pattern", m_inNames.pattern)}});
    } else {
        asked.choices.push_back({{GOSSIP_TEXT("They are sites"), {}}, {settingWith(level, FolderRole::site)}});
    }
    return asked;
}

/// Returns true if \p level has a few plain names, each above folders such as OK and NG, and no other level is in
/// doubt. That is the usual layout of sites, and the result names them.
bool FolderLevels::areEvidentlySites(std::size_t level) const
{
    constexpr std::size_t kMaxEvidentSites = 8;
    const Level& sites = m_levels[level];
    const std::optional<std::size_t> classLevel = levelOf(FolderRole::label);
    const bool holdsVerdicts = classLevel && *classLevel > level && hasVerdictName(m_levels[*classLevel].names);
    const bool hasPlainNames =
        sites.names.size() <= kMaxEvidentSites && std::ranges::none_of(sites.names, isUnlikeSite);
    const bool isOnlyDoubt = std::ranges::count(m_levels, true, &Level::isInDoubt) == 1;
    return sites.role == FolderRole::site && holdsVerdicts && hasPlainNames && isOnlyDoubt;
}

Question FolderLevels::askAboutSites(std::size_t level) const
{
    Question asked{
        .kind = Question::Kind::sites,
        .text = {GOSSIP_TEXT("Are these folders sites?"), {}},
        .detail = {GOSSIP_TEXT("The folders are %1. Each site trains on its own images. The images of one part or "
                               "lot are never divided between training and test."),
                   {namesAt(level)}},
        .choices = {}};
    if (areEvidentlySites(level)) {
        asked.isSafe = true;
        asked.assumption = {GOSSIP_TEXT("The folders %1 count as sites."), {namesAt(level)}};
    }
    const FolderRole current = m_levels[level].role;
    if (current == FolderRole::kind) {
        asked.kind = Question::Kind::classes;
        asked.text = {GOSSIP_TEXT("Are these folders kinds of defect?"), {}};
        asked.detail = {GOSSIP_TEXT("The folders are %1. The result counts the missed defects of each kind."),
                        {namesAt(level)}};
        asked.isSafe = true;
        asked.assumption = {GOSSIP_TEXT("The folders %1 count as kinds of defect."), {namesAt(level)}};
    }
    const auto offer = [&](FolderRole role, const char* label) {
        const Question::Choice choice{{label, {}}, {settingWith(level, role)}};
        if (role == current) {
            asked.choices.insert(asked.choices.begin(), choice);  // The first choice is the one in use.
        } else {
            asked.choices.push_back(choice);
        }
    };
    if (dividesOnlyDefects(m_levels[level]) && levelOf(FolderRole::kind).value_or(level) == level) {
        offer(FolderRole::kind, GOSSIP_TEXT("They are kinds of defect"));
    }
    if (current != FolderRole::kind) {
        offer(FolderRole::site, GOSSIP_TEXT("They are sites"));
    }
    offer(FolderRole::part, GOSSIP_TEXT("They are parts or lots"));
    offer(FolderRole::ignore, GOSSIP_TEXT("Ignore these folders"));
    if (current == FolderRole::split) {
        offer(FolderRole::split, GOSSIP_TEXT("They are the split"));
    }
    const std::optional<std::size_t> classLevel = levelOf(FolderRole::label);
    if (current == FolderRole::site && classLevel && !hasVerdictName(m_levels[*classLevel].names)) {
        offer(FolderRole::label, GOSSIP_TEXT("Swap classes and sites"));
    }
    return asked;
}

std::optional<Question> FolderLevels::question() const
{
    const auto doubtful = std::ranges::find(m_levels, true, &Level::isInDoubt);
    if (doubtful == m_levels.end()) {
        return std::nullopt;
    }
    const auto level = std::size_t(doubtful - m_levels.begin());
    if (doubtful->role == FolderRole::label) {
        return askAboutClasses(level);
    }
    return askAboutSites(level);
}

}  // namespace gossip::datasets
