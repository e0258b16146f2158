// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/data_warnings.h"

#include "datasets/folders/name_rules.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/core/text/key_hint.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <map>
#include <ranges>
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
        if (!sample.isUsed()) {
            continue;
        }
        const std::size_t first = firstUsed.try_emplace(sample.contentHash, i).first->second;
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
/// classes have enough. If a given split keeps further samples of them from the test, five folds are offered.
void addFewSamplesWarning(ImportReport& report, bool hasGivenTest)
{
    constexpr std::size_t kMinTestedSamples = 10;
    constexpr std::size_t kShown = 10;
    std::vector<std::string> rareClasses;
    std::size_t measurable = 0;
    std::size_t rareSamples = 0;
    std::size_t rareTested = 0;
    for (const ClassReport& counts : report.classes) {
        const std::size_t tested = hasGivenTest ? counts.test : counts.total();  // Five folds test every sample.
        if (tested >= kMinTestedSamples) {
            ++measurable;
        } else if (counts.total() > 0) {
            rareClasses.push_back("\"" + counts.name + "\" (" + formatCount(tested) + ")");
            rareSamples += counts.total();
            rareTested += tested;
        }
    }
    if (rareClasses.empty()) {
        return;
    }
    std::string list = rareClasses.front();
    for (std::size_t i = 1; i < std::min(rareClasses.size(), kShown); ++i) {
        list += ", " + rareClasses[i];
    }
    if (rareClasses.size() > kShown) {
        list += ", …";
    }
    const char* text = GOSSIP_TEXT("Only a few samples of %1 can be tested, so the results for them are rough");
    DataWarning warning{.kind = DataWarning::Kind::tooFewSamples, .serious = measurable < 2, .text = {text, {list}}};
    const auto hasGivenSplit = [](const Sample& each) { return each.givenSplit.has_value(); };
    if (rareSamples > rareTested && std::ranges::any_of(report.samples, hasGivenSplit)) {
        warning.text = {GOSSIP_TEXT("%1. Without the given split, five folds would test all %2 of them"),
                        {warning.text, formatCount(rareSamples)}};
        warning.remedy = {{GOSSIP_TEXT("Test all in five folds"), {}}, {importTextSetting("split_column", kNone)}};
    }
    report.warnings.push_back(std::move(warning));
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

void addNoCommonClassWarning(ImportReport& report)
{
    const auto isShared = [](const ClassReport& counts) {
        return std::ranges::count_if(counts.bySite, [](std::size_t samples) { return samples > 0; }) > 1;
    };
    if (report.sites.size() > 1 && std::ranges::none_of(report.classes, isShared)) {
        const char* text =
            GOSSIP_TEXT("No two sites have a class in common, so the model may learn the site instead. If "
                        "they only name their classes differently, rename or merge them%1");
        report.warnings.push_back({DataWarning::Kind::conflict, true, {text, {keyHint("dataset.import.classes")}}});
    }
}

/// Warns of sites whose samples are mostly copies of those of other sites.
void addCopiedSiteWarning(ImportReport& report)
{
    using Occurrence = std::pair<std::uint64_t, std::string_view>;  // A content and a site that has it.
    std::vector<Occurrence> occurrences;
    for (const Sample& sample : report.samples) {
        if (sample.isUsed() && !sample.site.empty()) {
            occurrences.emplace_back(sample.contentHash, sample.site);
        }
    }
    std::ranges::sort(occurrences);
    occurrences.erase(std::ranges::unique(occurrences).begin(), occurrences.end());
    std::map<std::string_view, int> surplus;  // A site's shared samples minus those that it alone has.
    const auto haveSameContent = [](const Occurrence& a, const Occurrence& b) { return a.first == b.first; };
    for (const auto& sites : occurrences | std::views::chunk_by(haveSameContent)) {
        for (const std::string_view site : std::views::values(sites)) {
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
            if (warning.remedy) {
                same->remedy = warning.remedy;
            }
        }
    }
    return joined;
}

/// Returns the number of classes other than the good one.
std::size_t countDefectTypes(const ImportReport& report)
{
    if (report.goodClass.empty()) {
        return report.classes.size();
    }
    return report.classes.size() - 1;
}

/// Returns the part of the summary that describes the classes. Its placeholder is for countDefectTypes().
const char* classSummaryTemplate(const ImportReport& report)
{
    if (report.goodClass.empty()) {
        return GOSSIP_TEXT("%1 classes");
    }
    if (report.defectCount() == 0) {
        return GOSSIP_TEXT("all taken as good parts");
    }
    if (countDefectTypes(report) > 1) {
        return GOSSIP_TEXT("%1 kinds of defects");
    }
    return GOSSIP_TEXT("good and defective parts");
}

/// Returns the number of sites that have samples of every defect type.
std::size_t countCompleteSites(const ImportReport& report)
{
    std::size_t complete = 0;
    for (std::size_t site = 0; site < report.sites.size(); ++site) {
        const auto isSeen = [&](const ClassReport& each) {
            return each.name == report.goodClass || each.bySite[site] > 0;
        };
        if (std::ranges::all_of(report.classes, isSeen)) {
            ++complete;
        }
    }
    return complete;
}

/// Returns the summary for several sites. Its placeholders are for their number and the description of the classes.
const char* siteSummaryTemplate(const ImportReport& report)
{
    if (countDefectTypes(report) == 1) {
        return GOSSIP_TEXT("%1 sites, %2.");
    }
    const std::size_t completeSites = countCompleteSites(report);
    if (completeSites == 0) {
        return GOSSIP_TEXT("%1 sites, %2. No site has seen all of them.");
    }
    if (completeSites < report.sites.size()) {
        return GOSSIP_TEXT("%1 sites, %2. Not every site has seen all of them.");
    }
    return GOSSIP_TEXT("%1 sites, %2. Every site has seen all of them.");
}

LocalizedText summarizeReport(const ImportReport& report)
{
    const LocalizedText classes{classSummaryTemplate(report), {formatCount(countDefectTypes(report))}};
    std::set<std::string_view> trainingSites;
    for (const Sample& sample : report.samples) {
        if (sample.split == Split::training) {
            trainingSites.insert(sample.site);
        }
    }
    if (trainingSites.size() < 2) {
        const auto used = std::size_t(std::ranges::count_if(report.samples, &Sample::isUsed));
        return {GOSSIP_TEXT("%1 samples, %2. The data are not divided into sites."), {formatCount(used), classes}};
    }
    return {siteSummaryTemplate(report), {formatCount(report.sites.size()), classes}};
}

LocalizedText assumptionOf(const Question& question)
{
    if (!question.assumption.text.empty()) {
        return question.assumption;
    }
    return {GOSSIP_TEXT("The study takes “%2” as the answer to “%1”"), {question.text, question.choices.front().label}};
}

void appendWarningSentence(LocalizedText& text, const LocalizedText& sentence)
{
    if (text.text.empty()) {
        text = sentence;
    } else {
        text = {GOSSIP_TEXT("%1 %2"), {text, sentence}};
    }
}

/// Says what a model of a table predicts, and from what. A list of images has no inputs among its columns.
std::optional<LocalizedText> columnsAssumption(const std::vector<Column>& columns)
{
    std::vector<std::string> inputs;
    std::vector<std::string> unused;
    for (const Column& column : columns) {
        if (column.isInput()) {
            inputs.push_back(column.name);
        } else if (column.role == Column::Role::unused) {
            unused.push_back(column.name);
        }
    }
    const auto label = std::ranges::find(columns, Column::Role::label, &Column::role);
    if (inputs.empty() || label == columns.end()) {
        return std::nullopt;
    }
    if (!unused.empty()) {
        return LocalizedText{GOSSIP_TEXT("The model predicts the column \"%1\" from %2. It does not use %3."),
                             {label->name, formatNameList(inputs), formatNameList(unused)}};
    }
    return LocalizedText{GOSSIP_TEXT("The model predicts the column \"%1\" from %2."),
                         {label->name, formatNameList(inputs)}};
}

/// Says what gives the parts. An open question about them says that by itself.
std::vector<LocalizedText> partAssumptions(const ImportReport& report)
{
    std::vector<LocalizedText> sentences;
    const Layout& layout = report.layout;
    if (!layout.names.meaning.text.empty()) {
        sentences.push_back(layout.names.meaning);
    }
    if (const auto level = std::ranges::find(layout.levels, FolderRole::part, &FolderLevel::role);
        level != layout.levels.end()) {
        sentences.push_back(
            {GOSSIP_TEXT("The images in a folder such as \"%1\" count as one part."), {level->examples.front()}});
    }
    if (std::ranges::count(report.questions, Question::Kind::part, &Question::kind) > 0) {
        return sentences;
    }
    if (const auto column = std::ranges::find(layout.columns, Column::Role::part, &Column::role);
        column != layout.columns.end()) {
        sentences.push_back(
            {GOSSIP_TEXT("Samples with the same value in the column \"%1\" count as one part."), {column->name}});
    }
    if (const auto view = std::ranges::find_if(report.samples, &Sample::isView); view != report.samples.end()) {
        sentences.push_back(
            {GOSSIP_TEXT("Images that differ only in a name such as \"%1\" count as views of one part."),
             {view->view}});
    }
    const bool areImages = layout.kind == SourceKind::folders || layout.kind == SourceKind::list;
    if (sentences.empty() && areImages && !report.samples.empty()) {
        sentences.push_back(
            {GOSSIP_TEXT("No part is named, so images that look different count as different parts."), {}});
    }
    return sentences;
}

}  // namespace

void finishReport(ImportReport& report, bool hasGivenTest)
{
    addConflictWarning(report);
    addFewSamplesWarning(report, hasGivenTest);
    addIdleSiteWarning(report);
    addNoCommonClassWarning(report);
    addCopiedSiteWarning(report);
    report.warnings = joinByKind(std::move(report.warnings));
    // Most other questions about a table depend on which of its columns holds the class.
    std::ranges::stable_sort(report.questions, {}, [](const Question& question) {
        return std::pair(question.kind != Question::Kind::classColumn, question.isSafe);
    });
    report.summary = summarizeReport(report);
}

DataWarnings warningsAbout(const ImportReport& report, const DatasetSpec& spec)
{
    DataWarnings warnings;
    warnings.hasSpareDetail = report.hasSpareDetail;
    warnings.assumptions = partAssumptions(report);
    if (const std::optional<LocalizedText> columns = columnsAssumption(report.layout.columns)) {
        warnings.assumptions.push_back(*columns);
    }
    for (const Question& question : report.questions) {
        if (question.isSafe) {
            warnings.assumptions.push_back(assumptionOf(question));
        } else {
            warnings.toFix.push_back({GOSSIP_TEXT("%1 %2"), {question.text, question.detail}});
        }
    }
    for (const DataWarning& warning : report.warnings) {
        using enum DataWarning::Kind;
        const LocalizedText sentence{GOSSIP_TEXT("%1."), {TextArgument(warning.text)}};
        const bool inflatesResults = warning.kind == shortcut || (warning.kind == leak && warning.serious);
        if (inflatesResults) {
            appendWarningSentence(warnings.shortcut, sentence);
        } else if (warning.kind == shrunkImages) {
            warnings.shrinking = sentence;
        }
        if (warning.serious || warning.kind == shortcut || warning.kind == tooFewSamples) {
            warnings.general.push_back(sentence);
        }
    }
    if (!spec.import->confirmed.empty()) {
        warnings.assumptions.push_back(
            {GOSSIP_TEXT("You have confirmed that the model may use these columns as they are: %1."),
             {formatNameList(spec.import->confirmed)}});
    }
    return warnings;
}

}  // namespace gossip::datasets
