// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/data_warnings.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

/// With fewer test samples, the metrics of a class are unreliable.
constexpr std::size_t kMinReliableTestSamples = 30;

/// The numbers of samples below which a class cannot be learned or cannot be measured.
struct SampleMinimum {
    std::size_t training;
    std::size_t test;

    [[nodiscard]] bool isMetBy(const ClassReport& counts) const
    {
        return counts.training >= training && counts.test >= test;
    }
};
/// Ten images in each of several classes meet this minimum; they are enough for photographs of steel defects.
constexpr SampleMinimum kClassMinimum{5, 2};
/// Applies to all defects together, because finding them is the purpose of the model.
constexpr SampleMinimum kDefectMinimum{10, 5};
/// If no good class is known, a class counts as a defect if the largest class is this many times as large.
constexpr std::size_t kRareClassRatio = 10;

void warnOfFewSamples(ImportReport& report, bool serious, LocalizedText text)
{
    report.warnings.push_back({DataWarning::Kind::tooFewSamples, serious, std::move(text)});
}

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

/// Warns if a good class is known and all other classes together are too small. Returns true if it has warned.
bool addDefectCountWarning(ImportReport& report)
{
    ClassReport defects;
    std::size_t tested = 0;
    for (const ClassReport& counts : report.classes) {
        tested += counts.test;
        if (counts.name != report.goodClass) {
            defects.training += counts.training;
            defects.test += counts.test;
        }
    }
    if (report.goodClass.empty() || kDefectMinimum.isMetBy(defects)) {
        return false;
    }
    warnOfFewSamples(
        report, true,
        {GOSSIP_TEXT("Too few defects: %1 for training and %2 for testing. With so few, detection cannot be "
                     "learned or measured reliably, and calling everything good already scores %3 accuracy. "
                     "Collect more defects, ideally %4 or more each for training and testing"),
         {formatCount(defects.training), formatCount(defects.test),
          formatPercent(double(tested - defects.test) / double(tested), 0), std::to_string(kMinReliableTestSamples)}});
    return true;
}

/// Lists classes with their numbers of training and test samples: "dent" 4 / 1, "stain" 3 / 1.
std::string classCountsText(std::span<const ClassReport> classes)
{
    constexpr std::size_t kShown = 10;
    std::string text;
    for (const ClassReport& counts : classes.first(std::min(classes.size(), kShown))) {
        text += (text.empty() ? "\"" : ", \"") + counts.name + "\" " + formatCount(counts.training) + " / " +
                formatCount(counts.test);
    }
    return text + (classes.size() > kShown ? ", …" : "");
}

void addClassWarnings(ImportReport& report, bool hasGivenTest)
{
    // Over its five folds, a study tests every sample.
    const auto tested = [hasGivenTest](const ClassReport& counts) {
        return counts.test + (hasGivenTest ? 0 : counts.training + counts.validation);
    };
    const std::size_t earlierWarnings = report.warnings.size();
    const bool warnedOfDefects = addDefectCountWarning(report);
    std::size_t largest = 0;
    std::size_t testedDefects = 0;
    for (const ClassReport& counts : report.classes) {
        largest = std::max(largest, counts.training);
        testedDefects += counts.name == report.goodClass ? 0 : tested(counts);
    }
    std::vector<ClassReport> tooFew;
    std::vector<std::string> few;
    for (const ClassReport& counts : report.classes) {
        const bool isRare = report.goodClass.empty() && counts.training * kRareClassRatio <= largest;
        const bool isOnBothSides = counts.training > 0 && counts.test > 0;
        const bool isDefect = !report.goodClass.empty() && counts.name != report.goodClass;
        const bool isOfAnotherSite = counts.training + counts.test == 0;
        if (isOfAnotherSite || (warnedOfDefects && isDefect && isOnBothSides)) {
            continue;
        }
        if (!(isRare ? kDefectMinimum : kClassMinimum).isMetBy(counts)) {
            tooFew.push_back(counts);
        } else if ((isDefect ? testedDefects : tested(counts)) < kMinReliableTestSamples) {
            few.push_back(counts.name);
        }
    }
    if (!tooFew.empty()) {
        warnOfFewSamples(
            report, true,
            {GOSSIP_TEXT("Classes with too few samples (training / test): %1. They cannot be learned or "
                         "measured reliably, and accuracy can look high even if they are always missed. "
                         "Collect more, ideally %2 or more each for training and testing, or merge similar "
                         "classes"),
             {classCountsText(tooFew), std::to_string(kMinReliableTestSamples)}});
    }
    if (!few.empty() && report.warnings.size() == earlierWarnings) {  // A serious warning of this kind says more.
        warnOfFewSamples(
            report, false,
            {GOSSIP_TEXT(
                 "Classes with few test samples: %1. With fewer than 30, the results of a class are unreliable"),
             {formatNameList(few)}});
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
        warnOfFewSamples(report, true,
                         {GOSSIP_TEXT("Sites that do not train, because none of their samples is training data: %1"),
                          {formatNameList(idle)}});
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
                        "they only name their classes differently, rename or merge them (dataset.import.classes)");
        report.warnings.push_back({DataWarning::Kind::conflict, true, {text, {}}});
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
    const LocalizedText classes{report.goodClass.empty() ? GOSSIP_TEXT("%1 classes")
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
    addClassWarnings(report, hasGivenTest);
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
        if (!question.isSafe) {
            doubts.toFix.push_back({GOSSIP_TEXT("%1 %2"), {question.text, question.detail}});
        }
    }
    for (const DataWarning& warning : report.warnings) {
        using enum DataWarning::Kind;
        const bool harms = warning.kind == conflict || warning.kind == shrunkImages || warning.kind == changedData ||
                           (warning.serious && warning.kind != leak && warning.kind != shortcut);
        if (harms && doubts.likelyCause.text.empty()) {
            doubts.likelyCause = warning.text;
        }
        if (warning.serious || warning.kind == shortcut) {
            doubts.warnings.push_back(warning.text);
        }
    }
    if (!spec.import.confirmed.empty()) {
        doubts.warnings.push_back({GOSSIP_TEXT("These columns were confirmed as legitimate inputs: %1."),
                                   {formatNameList(spec.import.confirmed)}});
    }
    return doubts;
}

}  // namespace gossip::datasets
