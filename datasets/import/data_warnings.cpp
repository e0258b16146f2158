// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/data_warnings.h"

#include "engine/core/text/format.h"
#include "engine/core/text/key_hint.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

void addConflictWarning(ImportReport& report)
{
    std::unordered_map<std::uint64_t, std::size_t> firstUsed;
    std::vector<std::size_t> pairs;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        const Sample& sample = report.samples[i];
        const std::size_t first = sample.label < 0 ? i : firstUsed.try_emplace(sample.contentHash, i).first->second;
        if (sample.label != report.samples[first].label) {
            pairs.insert(pairs.end(), {first, i});
        }
    }
    if (!pairs.empty()) {
        const LocalizedText text{GOSSIP_TEXT("Identical samples in two classes: %1. One of the labels must be wrong"),
                                 {formatCount(pairs.size() / 2)}};
        report.warnings.push_back({DataWarning::Kind::conflict, true, text, std::move(pairs)});
    }
}

/// Names the classes of which a study tests so few samples that their results are rough. It is serious unless two
/// classes have enough.
void addFewSamplesWarning(ImportReport& report, bool hasGivenTest)
{
    constexpr std::size_t kMinTestedSamples = 10;
    constexpr std::size_t kShown = 10;
    std::string list;
    std::size_t count = 0;
    std::size_t measurable = 0;
    for (const ClassReport& counts : report.classes) {
        const std::size_t all = counts.total();
        const std::size_t tested = hasGivenTest ? counts.test : all;  // Five folds test every sample.
        measurable += tested >= kMinTestedSamples ? 1 : 0;
        if (all > 0 && tested < kMinTestedSamples && ++count <= kShown) {
            list += (list.empty() ? "\"" : ", \"") + counts.name + "\" (" + formatCount(tested) + ")";
        }
    }
    if (count > 0) {
        const char* text = GOSSIP_TEXT("Only a few samples of %1 can be tested, so the results for them are rough");
        report.warnings.push_back(
            {DataWarning::Kind::tooFewSamples, measurable < 2, {text, {list + (count > kShown ? ", …" : "")}}});
    }
}

void addIdleSiteWarning(ImportReport& report)
{
    std::vector<std::string> idle = report.sites;
    for (const Sample& sample : report.samples) {
        if (sample.split == Split::training) {
            std::erase(idle, sample.site);
        }
    }
    if (!idle.empty()) {
        const char* text = GOSSIP_TEXT("Sites that do not train, because none of their samples is training data: %1");
        report.warnings.push_back({DataWarning::Kind::tooFewSamples, true, {text, {formatNameList(idle)}}});
    }
}

/// Warns of sites that have too little in common, or too much.
void addSiteWarnings(ImportReport& report)
{
    const auto isShared = [](const ClassReport& counts) {
        return std::ssize(counts.bySite) - std::ranges::count(counts.bySite, 0U) > 1;
    };
    if (report.sites.size() > 1 && std::ranges::none_of(report.classes, isShared)) {
        const char* text =
            GOSSIP_TEXT("No two sites have a class in common, so the model may learn the site instead. If "
                        "they only name their classes differently, rename or merge them%1");
        report.warnings.push_back({DataWarning::Kind::conflict, true, {text, {keyHint("dataset.import.classes")}}});
    }
    std::unordered_map<std::uint64_t, std::set<std::string_view>> sitesOfContent;
    for (const Sample& sample : report.samples) {
        if (sample.label >= 0 && !sample.site.empty()) {
            sitesOfContent[sample.contentHash].insert(sample.site);
        }
    }
    std::map<std::string_view, int> surplus;  // The samples that other sites have too, less those that they do not.
    for (const auto& [content, sites] : sitesOfContent) {
        for (const std::string_view site : sites) {
            surplus[site] += sites.size() > 1 ? 1 : -1;
        }
    }
    std::vector<std::string> copied = report.sites;
    std::erase_if(copied, [&surplus](const std::string& site) { return surplus[site] <= 0; });
    if (!copied.empty()) {
        const char* text =
            GOSSIP_TEXT("Sites that share most of their samples with other sites: %1. Remove any file or "
                        "folder that repeats others, such as a total");
        report.warnings.push_back({DataWarning::Kind::conflict, true, {text, {formatNameList(copied)}}});
    }
}

/// Sorts the most harmful warnings to the front, and joins those of one kind so that they cannot displace other kinds.
std::vector<DataWarning> joinByKind(std::vector<DataWarning> warnings)
{
    std::ranges::stable_sort(warnings, {}, [](const DataWarning& each) { return std::pair(!each.serious, each.kind); });
    std::vector<DataWarning> joined;
    for (DataWarning& warning : warnings) {
        const auto same = std::ranges::find(joined, warning.kind, &DataWarning::kind);
        if (same == joined.end()) {
            joined.push_back(std::move(warning));
        } else {
            same->text = {GOSSIP_TEXT("%1. %2"), {same->text, warning.text}};
            same->samples.insert(same->samples.end(), warning.samples.begin(), warning.samples.end());
        }
    }
    return joined;
}

LocalizedText summarizeReport(const ImportReport& report)
{
    const std::size_t kinds = report.classes.size() - (report.goodClass.empty() ? 0 : 1);
    const bool hasDefects = std::ranges::any_of(report.classes, [&report](const ClassReport& each) {
        return each.name != report.goodClass && each.total() > 0;
    });
    const LocalizedText classes{report.goodClass.empty() ? GOSSIP_TEXT("%1 classes")
                                : !hasDefects            ? GOSSIP_TEXT("all taken as good parts")
                                : kinds > 1              ? GOSSIP_TEXT("%1 kinds of defects")
                                                         : GOSSIP_TEXT("good and defective parts"),
                                {formatCount(kinds)}};
    std::set<std::string_view> trainingSites;
    for (const Sample& sample : report.samples) {
        if (sample.split == Split::training) {
            trainingSites.insert(sample.site);
        }
    }
    if (trainingSites.size() < 2) {
        const auto used = std::ranges::count_if(report.samples, [](const Sample& each) { return each.label >= 0; });
        return {GOSSIP_TEXT("%1 samples, %2. The data are not divided into sites."),
                {formatCount(std::size_t(used)), classes}};
    }
    std::size_t completeSites = 0;
    for (std::size_t site = 0; site < report.sites.size(); ++site) {
        const auto isSeen = [&](const ClassReport& each) {
            return each.name == report.goodClass || each.bySite[site] > 0;
        };
        completeSites += std::ranges::all_of(report.classes, isSeen) ? 1 : 0;
    }
    const char* text = kinds == 1           ? GOSSIP_TEXT("%1 sites, %2.")
                       : completeSites == 0 ? GOSSIP_TEXT("%1 sites, %2. No site has seen all of them.")
                       : completeSites < report.sites.size()
                           ? GOSSIP_TEXT("%1 sites, %2. Not every site has seen all of them.")
                           : GOSSIP_TEXT("%1 sites, %2. Every site has seen all of them.");
    return {text, {formatCount(report.sites.size()), classes}};
}

}  // namespace

void finishReport(ImportReport& report, bool hasGivenTest)
{
    addConflictWarning(report);
    addFewSamplesWarning(report, hasGivenTest);
    addIdleSiteWarning(report);
    addSiteWarnings(report);
    report.warnings = joinByKind(std::move(report.warnings));
    std::ranges::stable_sort(report.questions, {}, &Question::isSafe);
    report.summary = summarizeReport(report);
}

DataDoubts doubtsAbout(const ImportReport& report, const DatasetSpec& spec)
{
    DataDoubts doubts;
    for (const Question& question : report.questions) {
        if (question.isSafe) {
            doubts.assumptions.push_back({GOSSIP_TEXT("The study takes “%2” as the answer to “%1”"),
                                          {question.text, question.choices.front().label}});
        } else {
            doubts.toFix.push_back({GOSSIP_TEXT("%1 %2"), {question.text, question.detail}});
        }
    }
    for (const DataWarning& warning : report.warnings) {
        using enum DataWarning::Kind;
        const LocalizedText sentence{GOSSIP_TEXT("%1."), {TextArgument(warning.text)}};
        if (warning.kind == shortcut || (warning.kind == leak && warning.serious)) {
            const LocalizedText both{GOSSIP_TEXT("%1 %2"), {doubts.shortcut, sentence}};
            doubts.shortcut = doubts.shortcut.text.empty() ? sentence : both;
        } else if (warning.kind == shrunkImages) {
            doubts.shrinking = sentence;
        }
        if (warning.serious || warning.kind == shortcut || warning.kind == tooFewSamples) {
            doubts.warnings.push_back(sentence);
        }
    }
    if (!spec.import.confirmed.empty()) {
        doubts.assumptions.push_back({GOSSIP_TEXT("These columns were confirmed as legitimate inputs: %1."),
                                      {formatNameList(spec.import.confirmed)}});
    }
    return doubts;
}

}  // namespace gossip::datasets
