// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/class_labels.h"

#include "datasets/common/label_names.h"
#include "datasets/io/file_names.h"
#include "datasets/tables/column_roles.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/scores/inspection.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string_view>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxClasses = 1000;
constexpr std::size_t kMaxGoodClassChoices = 6;

/// Maps each found class that is used to the class that it becomes.
using ClassMapping = std::map<std::string, std::string>;

std::set<std::string> foundClassesOf(std::span<const Sample> samples)
{
    std::set<std::string> found;
    for (const Sample& sample : samples) {
        if (!sample.foundClass.empty()) {
            found.insert(sample.foundClass);
        }
    }
    return found;
}

Result<ClassMapping> mapFoundClasses(const std::vector<std::string>& found, const DatasetSpec& spec)
{
    ClassMapping mapping;
    if (spec.import->classes.empty()) {
        for (const std::string& name : found) {
            mapping[name] = name;
        }
    }
    for (const auto& [name, members] : spec.import->classes) {
        for (const std::string& member : members) {
            if (const std::optional<std::size_t> index = findClassName(found, member)) {
                mapping[found[*index]] = name;
            } else if (spec.classes.empty()) {  // With a list of all classes, a site may lack some.
                return error(
                    GOSSIP_TEXT("dataset.import.classes: there is no class \"%1\" in the data; the classes are %2"),
                    {member, formatNameList(found)});
            }
        }
    }
    return mapping;
}

/// The indices of the usable samples of each class, after merging.
using SamplesByClass = std::map<std::string, std::vector<std::size_t>>;

/// Sorts the usable samples into their classes, and excludes those whose class is not mapped.
SamplesByClass sortIntoClasses(std::span<Sample> samples, const ClassMapping& mapping)
{
    SamplesByClass members;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        Sample& sample = samples[i];
        if (!sample.isUsable()) {
            continue;
        }
        if (mapping.contains(sample.foundClass)) {
            members[mapping.at(sample.foundClass)].push_back(i);
        } else {
            excludeSample(sample, GOSSIP_TEXT("its class is left out"));
        }
    }
    return members;
}

/// Excludes each sample that is the only one of its class, with a warning.
void excludeSingleSamples(ImportReport& report, const std::vector<std::string>& classes, SamplesByClass& members)
{
    std::vector<std::string> names;
    std::vector<std::size_t> samples;
    for (const std::string& name : classes) {
        if (members[name].size() == 1) {
            names.push_back(name);
            samples.push_back(members[name].front());
            excludeSample(report.samples[samples.back()], GOSSIP_TEXT("it is the only sample of its class"));
        }
    }
    if (!names.empty()) {
        const LocalizedText text{GOSSIP_TEXT("Classes that are left out because they have only one sample: %1"),
                                 {formatNameList(names)}};
        report.warnings.push_back({DataWarning::Kind::tooFewSamples, true, text, std::move(samples)});
    }
}

/// Excludes the samples whose class is not mapped or, without a good class, has no other sample. Returns the remaining
/// classes in order.
std::vector<std::string> keepLearnableClasses(ImportReport& report, const ClassMapping& mapping,
                                              const DatasetSpec& spec)
{
    SamplesByClass members = sortIntoClasses(report.samples, mapping);
    std::vector<std::string> names;
    for (const auto& [name, mergedFrom] : spec.import->classes) {
        names.push_back(name);
    }
    if (names.empty()) {
        names = report.foundClasses;
    }
    const std::vector<std::string>& allNames = spec.classes.empty() ? names : spec.classes;
    const bool hasGoodClass = findGoodClass(allNames, spec.import->goodClass).has_value();
    // A defect type cannot be learned from a single sample, but that sample counts among the misses like any other.
    std::size_t minSamples = 1;
    if (!hasGoodClass) {
        minSamples = 2;
        excludeSingleSamples(report, names, members);
    }
    std::erase_if(names, [&](const std::string& name) { return members[name].size() < minSamples; });
    return names;
}

/// Returns true if images have no other class than the good one, and not because the others could not be read.
bool hasOnlyGoodImages(const ImportReport& report, const std::vector<std::string>& classes, const DatasetSpec& spec)
{
    if (report.layout.kind == SourceKind::table || classes.size() != 1 || !spec.classes.empty()) {
        return false;
    }
    const bool hasLostSamples = std::ranges::any_of(report.warnings, [](const DataWarning& each) {
        return each.kind == DataWarning::Kind::unusedSamples && each.serious;
    });
    const bool mayHaveLostClasses = hasLostSamples && report.foundClasses.size() != 1;
    return findGoodClass(classes, spec.import->goodClass) && !mayHaveLostClasses;
}

/// Returns the setting that uses each of \p names as a class and leaves out all others.
/// \param merged  These become one class, with the name of the first.
std::string settingToKeepClasses(const std::vector<std::string>& names, const std::vector<std::string>& merged = {})
{
    auto classes = nlohmann::ordered_json::object();
    for (const std::string& name : names) {
        const bool isMerged = std::ranges::count(merged, name) > 0;
        const std::string& target = isMerged ? merged.front() : name;
        classes[target].push_back(name);
    }
    return "dataset.import.classes=" + classes.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

/// Asks about the classes whose names say that their samples have not been judged yet, if there are any.
void askAboutUnlabeledClasses(ImportReport& report)
{
    Question question;
    std::vector<std::string> labeled;
    std::vector<std::string> unlabeled;
    for (const std::string& name : report.foundClasses) {
        if (suggestsMissingLabel(name)) {
            unlabeled.push_back(name);
        } else {
            labeled.push_back(name);
        }
    }
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        const bool isUnlabeled = std::ranges::count(unlabeled, report.samples[i].foundClass) > 0;
        if (isUnlabeled && report.samples[i].isUsable()) {
            question.samples.push_back(i);
        }
    }
    if (question.samples.empty() || labeled.empty()) {
        return;
    }
    question.kind = Question::Kind::classes;
    question.text = {GOSSIP_TEXT("Is %1 really a class?"), {formatNameList(unlabeled)}};
    question.detail.text = GOSSIP_TEXT(
        "The name suggests samples that have not been judged yet. As a class, they would distort the result.");
    question.choices = {{{GOSSIP_TEXT("It is a class"), {}}, {settingToKeepClasses(report.foundClasses)}},
                        {{GOSSIP_TEXT("Leave these samples out"), {}}, {settingToKeepClasses(labeled)}}};
    report.questions.push_back(std::move(question));
}

/// Returns \p goodClass, followed by the other classes whose names mean good parts or begin like it.
std::vector<std::string> classesThatSeemGood(const std::vector<std::string>& names, const std::string& goodClass)
{
    std::vector<std::string> good;
    for (const std::string& name : names) {
        const ClassMeaning meaning = meaningOfClassName(name);
        const bool meansGood = meaning == ClassMeaning::good || meaning == ClassMeaning::likelyGood;
        const bool isNamedAlike =
            goodClass.size() > 1 && name.starts_with(goodClass) && meaning != ClassMeaning::defect;
        if (name == goodClass) {
            good.insert(good.begin(), name);
        } else if (meansGood || isNamedAlike) {
            good.push_back(name);
        }
    }
    return good;
}

/// If several classes seem to hold good parts, asks whether to merge them. Until then, only the first counts as good.
void askAboutSeveralGoodClasses(ImportReport& report, const std::vector<std::string>& names, const ImportSpec& options)
{
    const std::vector<std::string> good = classesThatSeemGood(names, report.goodClass);
    // Both answers set the good class and rewrite `dataset.import.classes`, which would undo any merging or renaming by
    // the user. There is no question either if all classes of a table seem good, because it needs defective rows.
    const bool isAnswered = !options.classes.empty() && !options.goodClass.empty();
    const bool hasRearrangedClasses =
        std::ranges::any_of(options.classes, [](const auto& each) { return each.second != std::vector{each.first}; });
    const bool wouldLeaveNoDefects = good.size() == names.size() && report.layout.kind == SourceKind::table;
    if (good.size() < 2 || wouldLeaveNoDefects || isAnswered || hasRearrangedClasses) {
        return;
    }
    report.goodClass = good.front();
    const std::string naming = tableSetting("good_class", good.front());
    report.questions.push_back(
        {.kind = Question::Kind::goodClass,
         .text = {GOSSIP_TEXT("Do all of %1 hold good parts?"), {formatNameList(good)}},
         .detail = {GOSSIP_TEXT("Good parts that count as defects would appear as missed defects."), {}},
         .choices = {{{GOSSIP_TEXT("Only %1"), {good.front()}}, {naming, settingToKeepClasses(names)}},
                     {{GOSSIP_TEXT("All of them"), {}}, {naming, settingToKeepClasses(names, good)}}}});
}

Question askAboutGoodClass(std::vector<ClassReport> classes)
{
    Question question;
    question.kind = Question::Kind::goodClass;
    question.text.text = GOSSIP_TEXT("Which class holds the good parts?");
    question.detail.text = GOSSIP_TEXT("With a good class, the result also counts missed defects and false alarms.");
    question.choices.push_back({{GOSSIP_TEXT("None of them"), {}}, {tableSetting("good_class", kNone)}});
    // Good parts are usually the most frequent, so the largest classes are offered.
    std::ranges::stable_sort(classes, std::greater(), &ClassReport::total);
    classes.resize(std::min(classes.size(), kMaxGoodClassChoices));
    for (const ClassReport& each : classes) {
        question.choices.push_back({{"%1", {each.name}}, {tableSetting("good_class", each.name)}});
    }
    question.isSafe = classes.size() != 2;  // Of two classes, one nearly always holds the good parts.
    return question;
}

/// Returns true if a folder or the file in \p path has a word for a defect, and does not deny it.
bool mentionsDefect(const std::string& path)
{
    return std::ranges::any_of(pathComponents(path), [](std::string_view name) {
        // A name that mentions a defect stays bad or unclear even beside a good word.
        const ClassMeaning besideGood = meaningOfClassName("ok " + std::string(name));
        return besideGood == ClassMeaning::defect || besideGood == ClassMeaning::unknown;
    });
}

/// Returns true for a name that says only that a folder holds images.
bool isPlainFolderName(const std::string& name)
{
    const std::vector<std::string_view> plain =
        pathComponents("images/image/imgs/img/photos/pictures/data/dataset/all/train/training/画像/写真");
    return std::ranges::count(plain, classKey(name)) > 0;
}

Question askWhetherAllAreGood(const std::string& examplePath)
{
    return {.kind = Question::Kind::goodClass,
            .text = {GOSSIP_TEXT("Do all of these images show good parts?"), {}},
            .detail = {GOSSIP_TEXT("There is only one class, with images such as %1. If they show defects, add good "
                                   "parts in a folder named OK."),
                       {examplePath}},
            .choices =
                yesOrNoChoices(tableSetting("good_class", kDefaultGoodClass), tableSetting("good_class", kNone))};
}

}  // namespace

bool suggestsMissingLabel(const std::string& className)
{
    constexpr auto kWords = std::to_array<std::string_view>(
        {"unlabel", "unsorted", "unknown", "unclassified", "uncategori", "undecided", "unchecked", "未分類", "未判定",
         "未確認", "未検査", "未選別", "未整理", "不明", "保留", "ラベルなし"});
    const std::string key = classKey(className);
    return std::ranges::any_of(kWords, [&key](std::string_view word) { return key.find(word) != std::string::npos; });
}

void excludeSample(Sample& sample, const char* reason)
{
    sample.split = Split::excluded;
    sample.label = -1;
    sample.reason = {reason, {}};
}

void takeOnlyClassAsGood(Manifest& manifest, std::size_t imagesInSource, const DatasetSpec& spec)
{
    const std::span samples = std::span(manifest.samples).first(imagesInSource);
    const bool namesClasses = !spec.classes.empty() || !spec.import->classes.empty();
    const bool namesOtherGoodClass = !spec.import->goodClass.empty() && spec.import->goodClass != kDefaultGoodClass;
    const std::set<std::string> names = foundClassesOf(samples);
    if (namesClasses || namesOtherGoodClass || names.size() != 1) {
        return;
    }
    const std::string& name = *names.begin();
    // The name of a defect type is recognized by its negation, as in "no scratch".
    const bool isDefectType = meaningOfClassName("no " + name) == ClassMeaning::good;
    const bool isVerdict = isDefectType || meaningOfClassName(name) != ClassMeaning::unknown;
    if (isVerdict && !manifest.isUnsorted) {
        return;
    }
    const Sample& example = *std::ranges::find(samples, name, &Sample::foundClass);
    const std::string path = std::string(fileNameOf(spec.path)) + "/" + example.name;
    const bool hasOwnName = !manifest.isUnsorted && !isPlainFolderName(name);
    if (spec.import->goodClass.empty() && (hasOwnName || mentionsDefect(path))) {
        manifest.questions.push_back(askWhetherAllAreGood(path));
    }
    for (Sample& sample : samples) {
        if (!sample.foundClass.empty()) {
            sample.foundClass = kDefaultGoodClass;
        }
    }
}

Result<void> assignLabels(ImportReport& report, const DatasetSpec& spec)
{
    const std::set<std::string> found = foundClassesOf(report.samples);
    report.foundClasses.assign(found.begin(), found.end());
    sortNames(report.foundClasses);
    GOSSIP_TRY_ASSIGN(const ClassMapping mapping, mapFoundClasses(report.foundClasses, spec));
    std::vector<std::string> kept = keepLearnableClasses(report, mapping, spec);
    if (hasOnlyGoodImages(report, kept, spec)) {
        kept.emplace_back(kDefaultDefectClass);  // It stays empty, so that the later steps need no special case.
        sortNames(kept);
    }
    if (kept.size() > kMaxClasses) {
        return error(GOSSIP_TEXT("%1 has %2 classes, but the limit is %3. Choose other folders or another column as "
                                 "the classes"),
                     {spec.path, std::to_string(kept.size()), std::to_string(kMaxClasses)});
    }
    // With `dataset.classes`, sites that see different defects number them alike, so that they can train one model.
    const std::vector<std::string>& names = spec.classes.empty() ? kept : spec.classes;
    std::map<std::string, int> labels;
    for (const std::string& name : kept) {
        const std::optional<std::size_t> index = findClassName(names, name);
        if (!index) {
            return error(GOSSIP_TEXT("dataset.classes: the data also has the class \"%1\"; the listed classes are %2"),
                         {name, formatNameList(names)});
        }
        labels[name] = int(*index);
    }
    for (Sample& sample : report.samples) {
        sample.label = sample.isUsable() ? labels.at(mapping.at(sample.foundClass)) : -1;
    }
    for (const std::string& name : names) {
        report.classes.push_back({name});
    }
    if (spec.classes.empty() && spec.import->classes.empty()) {
        askAboutUnlabeledClasses(report);
    }
    return {};
}

Result<void> chooseGoodClass(ImportReport& report, const ImportSpec& options)
{
    if (options.goodClass == kNone) {
        return {};
    }
    std::vector<std::string> names(report.classes.size());
    std::ranges::transform(report.classes, names.begin(), &ClassReport::name);
    if (const std::optional<int> good = findGoodClass(names, options.goodClass)) {
        report.goodClass = names[std::size_t(*good)];
    } else if (!options.goodClass.empty()) {
        return error(GOSSIP_TEXT("dataset.import.good_class: there is no class \"%1\" in the data; the classes are %2"),
                     {options.goodClass, formatNameList(names)});
    }
    askAboutSeveralGoodClasses(report, names, options);
    if (report.goodClass.empty()) {
        report.questions.push_back(askAboutGoodClass(report.classes));
    }
    return {};
}

}  // namespace gossip::datasets
