// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/shared_parts.h"

#include "datasets/folders/bursts.h"
#include "datasets/folders/folder_levels.h"
#include "datasets/folders/name_digits.h"
#include "datasets/folders/name_rules.h"
#include "engine/core/list_search.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMinSharedNames = 10;

/// The places and classes in which each name occurs, in the order in which a counter would give the names.
using Occurrences = std::map<NumberInText, std::set<std::pair<std::uint32_t, std::string_view>>>;

/// Returns true if few names have a near neighbor, as those of a counter do, even of one that takes larger steps.
bool areCodes(const Occurrences& names)
{
    constexpr std::uint64_t kMaxSkipped = 50;
    std::vector<std::uint64_t> steps;
    std::uint64_t unit = 0;
    const NumberInText* previous = nullptr;
    for (const auto& [name, places] : names) {
        if (previous != nullptr && previous->number && name.number && previous->text == name.text) {
            steps.push_back(*name.number - *previous->number);
            unit = std::gcd(unit, steps.back());
        }
        previous = &name;
    }
    const auto isNear = [unit](std::uint64_t step) { return step / unit <= kMaxSkipped; };
    const auto numbered = std::ranges::count_if(names, [](const auto& each) { return each.first.number.has_value(); });
    return 2 * numbered > std::ssize(names) && 4 * std::ranges::count_if(steps, isNear) < numbered;
}

/// Returns true if Cohen's kappa for the classes that a name has in two places is above three quarters.
bool haveSameClasses(const Occurrences& names)
{
    std::map<std::string_view, double> classSizes;
    double all = 0.0;
    double pairs = 0.0;
    double agreeing = 0.0;
    for (const auto& [name, places] : names) {
        if (places.begin()->first == places.rbegin()->first) {
            continue;
        }
        std::map<std::string_view, double> counts;
        for (const auto& [place, label] : places) {
            agreeing += counts[label]++;
            ++classSizes[label];
            ++all;
        }
        pairs += double(places.size()) * (double(places.size()) - 1.0) / 2.0;
    }
    double byChance = 0.0;
    for (const auto& [label, size] : classSizes) {
        byChance += size * size / (all * all);
    }
    return pairs >= double(kMinSharedNames) && agreeing > pairs * (3.0 + byChance) / 4.0;
}

/// Returns true unless the classes follow each other in blocks or by turns, which any place may have arranged alike.
bool haveIrregularClasses(const Occurrences& names)
{
    std::vector<std::pair<std::string_view, std::size_t>> runs;
    std::set<std::string_view> classes;
    for (const auto& [name, places] : names) {
        const std::string_view label = places.begin()->second;
        if (runs.empty() || runs.back().first != label) {
            runs.emplace_back(label, 0);
        }
        ++runs.back().second;
        classes.insert(label);
    }
    // The first and the last run of a regular order may be cut short.
    return std::set(runs.begin(), runs.end()).size() > classes.size() + 2;
}

}  // namespace

bool nameTheSameParts(std::span<const Sample> samples, std::span<const std::string> names,
                      std::span<const std::uint32_t> places)
{
    const std::vector<NumberInText> cuts = cutAtCounter(names);
    Occurrences all;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (!names[i].empty()) {
            all[cuts[i]].emplace(places[i], samples[i].foundClass);
        }
    }
    if (all.size() < kMinSharedNames) {
        return false;
    }
    // Two sites may well take their images at the same times.
    const bool areTimes = std::ranges::all_of(names.first(kMinSharedNames),
                                              [](const std::string& each) { return timeInName(each).has_value(); });
    const NumberInText& first = all.begin()->first;
    const bool areSerialNumbers = hasWordAmong(first.text, "sn/serial/シリアル") && first.number > 1U;
    return (areCodes(all) && !areTimes) || (haveSameClasses(all) && (areSerialNumbers || haveIrregularClasses(all)));
}

std::optional<std::size_t> findLevelOfViews(const ImportReport& report, std::size_t givenLevels)
{
    const std::vector<FolderLevel>& levels = report.layout.levels;
    const std::optional<std::size_t> level = findIndex(levels, FolderRole::site, &FolderLevel::role);
    const auto isAboutClasses = [](const Question& each) { return each.kind == Question::Kind::classes; };
    if (!level || *level < givenLevels || std::ranges::all_of(levels[*level].examples, hasSiteWord) ||
        std::ranges::any_of(report.questions, isAboutClasses)) {
        return std::nullopt;
    }
    std::vector<Sample> samples;
    std::vector<std::string> names;
    std::vector<std::uint32_t> sites;
    std::map<std::string_view, std::uint32_t> siteNumbers;
    std::map<std::string, std::set<std::uint32_t>> sitesOfPart;
    for (const Sample& sample : report.samples) {
        if (sample.isUsable()) {
            const bool beginsWithSite = sample.part.starts_with(sample.site + "/");  // That of a folder does.
            samples.push_back(sample);
            names.push_back(sample.part.substr(beginsWithSite ? sample.site.size() + 1 : 0));
            sites.push_back(siteNumbers.try_emplace(sample.site, std::uint32_t(siteNumbers.size())).first->second);
            sitesOfPart[names.back()].insert(sites.back());
        }
    }
    sitesOfPart.erase("");
    const std::size_t folders = levels[*level].distinct;
    const auto isInMostFolders = [&](const std::string& name) {
        return !name.empty() && 2 * sitesOfPart.at(name).size() > folders;
    };
    const bool areShared = 5 * std::ranges::count_if(names, isInMostFolders) >= 4 * std::ssize(names);
    if (!areShared || samples.size() > kUsualMaxPhotos * folders * sitesOfPart.size()) {
        return std::nullopt;
    }
    const std::optional<BurstRule> bursts = burstsOfPattern(report.layout.names.pattern);
    return (bursts && !bursts->isBySite) || nameTheSameParts(samples, names, sites) ? level : std::nullopt;
}

std::vector<FolderRole> rolesUpTo(const Layout& layout, std::size_t level, FolderRole role)
{
    std::vector<FolderRole> roles;
    for (const FolderLevel& each : std::span(layout.levels).first(level)) {
        roles.push_back(each.role);
    }
    roles.push_back(role);
    return roles;
}

Question askAboutLevelOfViews(const Layout& layout, std::size_t level)
{
    const LocalizedText reason{GOSSIP_TEXT("The folders %1 show the same parts, so they do not count as sites."),
                               {folderNamesOf(layout.levels[level])}};
    const auto settingFor = [&](FolderRole role) { return levelsSetting(rolesUpTo(layout, level, role)); };
    return {.kind = Question::Kind::sites,
            .text = {GOSSIP_TEXT("Are these folders sites?"), {}},
            .detail = reason,
            .choices = {{{GOSSIP_TEXT("Ignore these folders"), {}}, {settingFor(FolderRole::ignore)}},
                        {{GOSSIP_TEXT("They are sites"), {}}, {settingFor(FolderRole::site)}}},
            .isSafe = true,
            .assumption = reason};
}

}  // namespace gossip::datasets
