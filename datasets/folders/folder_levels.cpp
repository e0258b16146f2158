// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/folder_levels.h"

#include "datasets/common/label_names.h"
#include "datasets/io/ascii.h"
#include "datasets/io/file_names.h"
#include "engine/core/spec/enum_names.h"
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
        if (hasSiteWord(name) || splitOfFolder(name).value_or(Split::training) != Split::training) {
            return true;
        }
        if (name.size() > 2) {
            std::erase_if(name, isAsciiDigit);
        }
        withoutDigits.insert(name);
    }
    return withoutDigits.size() == 1;
}

std::string levelsSetting(std::span<const FolderRole> roles)
{
    std::string list;
    for (const FolderRole role : roles) {
        list += (list.empty() ? "" : ",") + nameOf(role);
    }
    return "dataset.import.levels=[" + list + "]";
}

}  // namespace

FolderLevels::FolderLevels(std::span<const Sample> samples, const std::vector<FolderRole>& given, ClassPattern inNames)
    : m_inNames(std::move(inNames))
{
    survey(samples);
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
        if (level.isSettled || level.repeatsLabels || (level.names.size() == 1 && level.isComplete)) {
            continue;
        }
        level.isInDoubt = true;
        if (level.names.size() > kMaxProposedSites) {
            level.role = FolderRole::part;
        } else if (level.isComplete && !m_hasSites && !levelOf(FolderRole::site)) {
            level.role = FolderRole::site;
            level.isInDoubt = !std::ranges::all_of(level.names, hasSiteWord);
        }
    }
}

void FolderLevels::survey(std::span<const Sample> samples)
{
    std::map<std::tuple<std::string_view, std::string_view, std::string_view>, std::size_t> counts;
    std::set<std::string_view> views;
    std::set<std::string_view> viewedParts;
    std::size_t total = 0;
    for (const Sample& sample : samples) {
        if (sample.isUsable()) {
            ++counts[{folderPartOf(sample.name), sample.foundClass, sample.site}];
            views.insert(sample.view);
            viewedParts.insert(sample.viewOf);
            ++total;
            m_hasClasses |= !sample.foundClass.empty();
            m_hasSites |= !sample.site.empty();
        }
    }
    std::array<std::size_t, kMaxFolderLevels> images{};
    for (const auto& [labels, count] : counts) {
        const auto& [folder, foundClass, site] = labels;
        const std::vector<std::string_view> path = pathComponents(folder);
        m_levels.resize(std::min(std::max(path.size(), m_levels.size()), kMaxFolderLevels));
        for (std::size_t i = 0; i < std::min(path.size(), m_levels.size()); ++i) {
            const std::string key = classKey(path[i]);
            images[i] += count;
            m_levels[i].names.emplace(path[i]);
            m_levels[i].repeatsLabels &= key == classKey(foundClass) || key == classKey(site) || views.contains(key);
            m_levels[i].isComplete = 10 * images[i] >= 9 * total;
        }
    }
    for (Level& level : m_levels) {
        if (constexpr std::size_t kMinParts = 10;
            viewedParts.size() >= kMinParts && 2 * level.names.size() >= viewedParts.size()) {
            level.role =
                FolderRole::part;  // Each part has a folder of its own, whose number may restart in each class.
            level.isSettled = true;
        }
    }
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

std::optional<std::size_t> FolderLevels::proposeClassLevel() const
{
    std::optional<std::size_t> best;
    std::tuple<bool, bool, bool> bestRank;
    for (std::size_t i = 0; i < m_levels.size(); ++i) {
        const Level& level = m_levels[i];
        const bool isGoodOnly = meaningOfClassName(*level.names.begin()) == ClassMeaning::good && !m_hasClasses;
        if (level.isSettled || level.repeatsLabels || (level.names.size() < 2 && !isGoodOnly)) {
            continue;
        }
        const std::tuple rank(hasVerdictName(level.names), level.isComplete, !areUnlikeClasses(level.names));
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
        level.role = FolderRole::label;
        level.isSettled = true;
        level.isInDoubt = (level.names.size() > 1 && areUnlikeClasses(level.names)) ||
                          (m_inNames.dividesFolders && !hasVerdictName(level.names));
    } else if (m_inNames.pattern.empty() && !m_levels.empty() && !m_levels.back().isSettled &&
               !m_levels.back().repeatsLabels) {
        // A single folder is a class if the other PCs of a run have the other classes.
        m_levels.back().role = FolderRole::label;
        m_levels.back().isSettled = true;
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
    const auto found = std::ranges::find(m_levels, role, &Level::role);
    return found == m_levels.end() ? std::nullopt : std::optional(std::size_t(found - m_levels.begin()));
}

std::vector<FolderLevel> FolderLevels::describe() const
{
    std::vector<FolderLevel> described;
    for (const Level& level : m_levels) {
        std::vector<std::string> examples(level.names.begin(), level.names.end());
        examples.resize(std::min(examples.size(), kExamplesPerLevel));
        described.push_back({level.role, level.names.size(), std::move(examples)});
    }
    return described;
}

void FolderLevels::applyTo(Sample& sample) const
{
    const std::vector<std::string_view> path = pathComponents(folderPartOf(sample.name));
    std::string part;
    for (std::size_t i = 0; i < m_levels.size() && sample.isUsable(); ++i) {
        const std::string_view name = i < path.size() ? path[i] : std::string_view();
        const FolderRole role = m_levels[i].role;
        if (role == FolderRole::label) {
            sample.foundClass = cleanName(name);
            sample.reason.text =
                sample.foundClass.empty() ? GOSSIP_TEXT("it is not in a class folder; move it into one") : "";
        } else if (role == FolderRole::site) {
            const std::string site = cleanName(name);
            sample.site += (sample.site.empty() ? "" : "/") + site;
            sample.reason.text = site.empty() ? GOSSIP_TEXT("it is not in a site folder; move it into one") : "";
        } else if (role == FolderRole::split && !sample.givenSplit) {
            sample.givenSplit = splitOfFolder(name);
            sample.reason.text = sample.givenSplit ? "" : kNoSplitReason;
        } else if (role == FolderRole::part && !name.empty()) {
            part.append("/").append(name);
        }
    }
    if (!part.empty()) {
        // Each site numbers its own lots, but a lot spans several classes.
        sample.part = sample.site.empty() ? part.substr(1) : sample.site + part;
    }
}

std::string FolderLevels::namesAt(std::size_t level) const
{
    const FolderLevel described = describe()[level];
    return formatNameList(described.examples) + (described.distinct > described.examples.size() ? ", …" : "");
}

/// Returns the setting that gives \p level a role. It ends before the next level in doubt, which so stays open. If the
/// role is the class, the former class level takes the role that \p level had.
std::string FolderLevels::settingWith(std::size_t level, FolderRole role) const
{
    std::vector<FolderRole> roles;
    for (std::size_t i = 0; i < m_levels.size() && (i <= level || !m_levels[i].isInDoubt); ++i) {
        const bool losesRole = m_levels[i].role == role && role == FolderRole::label;
        roles.push_back(i == level ? role : m_levels[losesRole ? level : i].role);
    }
    return levelsSetting(roles);
}

Question FolderLevels::askAboutClasses(std::size_t level) const
{
    Question asked{Question::Kind::classes,
                   {GOSSIP_TEXT("Are these folders the classes?"), {}},
                   {GOSSIP_TEXT("The folders %1 may also be sites, lots or test data. If they are, the classes must "
                                "come from other folders, the file names or a list."),
                    {namesAt(level)}},
                   {{{GOSSIP_TEXT("They are the classes"), {}}, {settingWith(level, FolderRole::label)}}}};
    if (!m_inNames.pattern.empty()) {
        asked.choices.push_back(
            {{GOSSIP_TEXT("Use the file names"), {}}, {importTextSetting("class_pattern", m_inNames.pattern)}});
    } else {
        asked.choices.push_back({{GOSSIP_TEXT("They are sites"), {}}, {settingWith(level, FolderRole::site)}});
    }
    return asked;
}

Question FolderLevels::askAboutSites(std::size_t level) const
{
    Question asked{Question::Kind::sites,
                   {GOSSIP_TEXT("Are these folders sites?"), {}},
                   {GOSSIP_TEXT("The folders are %1. Each site trains on its own images. The images of one part or "
                                "lot are never divided between training and test."),
                    {namesAt(level)}},
                   {}};
    const FolderRole current = m_levels[level].role;
    const auto offer = [&](FolderRole role, const char* label) {
        asked.choices.insert(role == current ? asked.choices.begin() : asked.choices.end(),
                             Question::Choice{{label, {}}, {settingWith(level, role)}});
    };
    offer(FolderRole::site, GOSSIP_TEXT("They are sites"));
    offer(FolderRole::part, GOSSIP_TEXT("They are parts or lots"));
    offer(FolderRole::ignore, GOSSIP_TEXT("Ignore these folders"));
    if (current == FolderRole::split) {
        offer(FolderRole::split, GOSSIP_TEXT("They are the split"));
    } else if (const auto label = levelOf(FolderRole::label);
               current == FolderRole::site && label && !hasVerdictName(m_levels[*label].names)) {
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
    return doubtful->role == FolderRole::label ? askAboutClasses(level) : askAboutSites(level);
}

}  // namespace gossip::datasets
