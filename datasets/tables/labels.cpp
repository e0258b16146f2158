// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/labels.h"

#include "datasets/common/warning_answers.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr const char* kBlankClass = "(blank)";

/// Returns the classes that \p spec names in its class list and as members of merged classes.
std::vector<std::string> classesListedIn(const DatasetSpec& spec)
{
    std::vector<std::string> names;
    for (const auto& [name, members] : spec.import.classes) {
        names.insert(names.end(), members.begin(), members.end());
    }
    names.insert(names.end(), spec.classes.begin(), spec.classes.end());
    return names;
}

using ClassMembers = std::map<std::string, std::set<std::string>>;

/// Returns the classes as found that make up each class of \p report.
ClassMembers classMembersOf(const ImportReport& report)
{
    ClassMembers members;
    for (const SampleReport& sample : report.samples) {
        if (sample.label >= 0) {
            members[report.classNames[std::size_t(sample.label)]].insert(sample.foundClass);
        }
    }
    return members;
}

std::string classesSetting(const ClassMembers& members)
{
    return "dataset.import.classes=" +
           nlohmann::json(members).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

/// Returns the answer that makes one good class of \p good, which are classes of the report or kBlankClass.
WarningAnswer answerThatMerges(const ImportReport& report, const std::vector<std::string>& good)
{
    ClassMembers members;
    for (auto& [name, found] : classMembersOf(report)) {
        members[std::ranges::count(good, name) > 0 ? good.front() : name].merge(found);
    }
    if (good.back() == kBlankClass) {
        members[good.front()].insert(kBlankClass);
    }
    return {{GOSSIP_TEXT("Merge into %1"), {good.front()}},
            {classesSetting(members), "dataset.import.good_class=" + good.front()}};
}

WarningAnswer answerThatNamesGoodClass(const std::string& name)
{
    return {{GOSSIP_TEXT("%1 is good"), {name}}, {"dataset.import.good_class=" + name}};
}

/// Returns a warning without a text about the samples that are excluded for \p reason. It is serious if they are more
/// than 5 % of all.
DataWarning warningAboutExcluded(const ImportReport& report, const char* reason)
{
    DataWarning warning{DataWarning::Kind::labels, false, {}};
    std::size_t all = 0;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        const std::string& why = report.samples[i].reason.text;
        all += report.samples[i].label >= 0 || why == kBlankLabelReason || why == kOpenLabelReason ||
                       why == kSeveralLabelsReason
                   ? 1
                   : 0;
        if (why == reason) {
            warning.samples.push_back(i);
        }
    }
    warning.serious = warning.samples.size() * 20 > all;
    warning.text.arguments = {std::to_string(warning.samples.size()), std::to_string(all)};
    return warning;
}

/// Finds classes such as "dent;scratch" whose parts are classes too.
std::optional<DataWarning> findCombinedClasses(const std::vector<std::string>& classes)
{
    std::set<std::string> keys;
    std::ranges::transform(classes, std::inserter(keys, keys.end()), classKey);
    std::vector<std::string> combined;
    std::ranges::copy_if(classes, std::back_inserter(combined), [&keys](const std::string& name) {
        const std::size_t first = name.find_first_of(";|,+/ ");
        return first != std::string::npos && keys.contains(classKey(name.substr(0, first))) &&
               keys.contains(classKey(name.substr(name.find_last_of(";|,+/ ") + 1)));
    });
    if (combined.empty()) {
        return std::nullopt;
    }
    return DataWarning{DataWarning::Kind::labels,
                       true,
                       {GOSSIP_TEXT("These labels name several classes at once: %1. A sample has one class, so each "
                                    "combination counts as a class of its own; dataset.import.classes can merge them"),
                        {formatNameList(combined)}}};
}

/// Finds classes such as "TBD", which say that nobody has judged the samples yet.
std::optional<DataWarning> findUndecidedClasses(const ImportReport& report)
{
    static constexpr auto kWords = std::to_array<std::string_view>(
        {"tbd", "tbc", "todo", "pending", "unknown", "undecided", "unlabeled", "unlabelled", "??", "???", "未判定",
         "保留", "判定保留", "未定", "不明", "未確認", "未検査"});
    std::vector<std::string> undecided;
    for (const std::string& name : report.classNames) {
        if (std::ranges::count(kWords, classKey(name)) > 0) {
            undecided.push_back(name);
        }
    }
    if (undecided.empty()) {
        return std::nullopt;
    }
    ClassMembers others = classMembersOf(report);
    for (const std::string& name : undecided) {
        others.erase(name);
    }
    return withAnswers({DataWarning::Kind::labels,
                        true,
                        {GOSSIP_TEXT("These classes probably hold samples that have no label yet: %1. They are learned "
                                     "like any other class. Label them, or leave them out with %2"),
                         {formatNameList(undecided)}}},
                       {{{GOSSIP_TEXT("Leave out"), {}}, {classesSetting(others)}}});
}

/// Returns true for names such as 0, B or true, which do not say what they stand for.
bool isClassCode(const std::string& name)
{
    static constexpr auto kWords =
        std::to_array<std::string_view>({"-1", "true", "false", "yes", "no", "positive", "negative", "pos", "neg"});
    const std::string key = classKey(name);
    return key.size() == 1 || std::ranges::count(kWords, key) > 0;
}

DataWarning unknownGoodClassWarning(const ImportReport& report)
{
    const std::vector<std::string>& names = report.classNames;
    std::size_t candidates = 0;
    const ClassReport* largest = nullptr;
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (const ClassReport& each = report.classes[i]; meaningOfClassName(names[i]) != ClassMeaning::defect) {
            ++candidates;
            largest = largest == nullptr || each.training > largest->training ? &each : largest;
        }
    }
    // Many data sets have no good class, so this is serious only if the names suggest a pass or fail decision.
    const bool isInspection = candidates == 1 || (names.size() == 2 && std::ranges::all_of(names, isClassCode));
    if (!isInspection || largest == nullptr) {
        return {DataWarning::Kind::labels,
                isInspection,
                {GOSSIP_TEXT(
                     "No class is recognized as the good one, so missed defects and false alarms are not measured. If "
                     "one class is free of defects, rename it to OK or name it in dataset.import.good_class"),
                 {}}};
    }
    return withAnswers(
        {DataWarning::Kind::labels,
         true,
         {GOSSIP_TEXT("No class is recognized as the good one, so missed defects and false alarms are not measured. If "
                      "one class is free of defects, name it, for example with %1"),
          {}}},
        {answerThatNamesGoodClass(largest->name)});
}

std::optional<DataWarning> findGoodClassProblem(const ImportReport& report, const ImportSpec& options)
{
    std::vector<std::string> good;
    if (!report.goodClass.empty()) {
        good.push_back(report.goodClass);
    }
    std::ranges::copy_if(report.classNames, std::back_inserter(good), [&report](const std::string& name) {
        const ClassMeaning meaning = meaningOfClassName(name);
        return name != report.goodClass && (meaning == ClassMeaning::good || meaning == ClassMeaning::likelyGood);
    });
    if (good.size() < 2) {
        return good.empty() ? std::optional(unknownGoodClassWarning(report)) : std::nullopt;
    }
    return withAnswers(
        {DataWarning::Kind::labels,
         options.goodClass.empty(),
         {GOSSIP_TEXT("Several classes look like the good one: %1. Only one can be, and the others count "
                      "as defects. To merge them, use %2"),
          {formatNameList(good)}}},
        {answerThatMerges(report, good)});
}

}  // namespace

bool isBlankLabel(std::string_view label)
{
    static constexpr auto kMarkers =
        std::to_array<std::string_view>({"", "na", "n/a", "#n/a", "<na>", "nan", "null", "-", "--", "---", "ー", "―",
                                         "—", "–", "−", "‐", "?", kBlankClass});
    return std::ranges::count(kMarkers, classKey(label)) > 0;
}

std::string blankClassName(const DatasetSpec& spec)
{
    std::vector<std::string> names = classesListedIn(spec);
    names.push_back(spec.import.goodClass);
    const auto found = std::ranges::find_if(names, isBlankLabel);
    return found == names.end() ? std::string() : *found;
}

void unifyClassSpellings(std::vector<SampleReport>& samples, std::vector<std::string>& classes, const DatasetSpec& spec,
                         std::vector<DataWarning>& warnings)
{
    std::map<std::string, std::size_t> counts;
    for (const SampleReport& sample : samples) {
        ++counts[sample.foundClass];
    }
    const std::vector<std::string> listedNames = classesListedIn(spec);
    const std::set<std::string> listed(listedNames.begin(), listedNames.end());
    const auto rankOf = [&](const std::string& name) { return std::pair(listed.contains(name), counts[name]); };
    std::map<std::string, std::string> usual;  // By key.
    for (const std::string& name : classes) {
        std::string& best = usual.try_emplace(classKey(name), name).first->second;
        best = rankOf(name) > rankOf(best) ? name : best;
    }
    std::map<std::string, std::string> renamed;
    std::string changes;
    for (const std::string& name : classes) {
        constexpr std::size_t kShown = 10;
        if (const std::string& best = usual.at(classKey(name)); best != name && !listed.contains(name)) {
            renamed[name] = best;
            changes += renamed.size() <= kShown ? (changes.empty() ? "\"" : ", \"") + name + "\" → \"" + best + '"'
                       : renamed.size() == kShown + 1 ? ", …"
                                                      : "";
        }
    }
    if (renamed.empty()) {
        return;
    }
    for (SampleReport& sample : samples) {
        if (const auto found = renamed.find(sample.foundClass); found != renamed.end()) {
            sample.foundClass = found->second;
        }
    }
    std::erase_if(classes, [&renamed](const std::string& name) { return renamed.contains(name); });
    warnings.push_back({DataWarning::Kind::labels,
                        false,
                        {GOSSIP_TEXT("Labels that differ only by case, width, spaces or number format are one class: "
                                     "%1. To keep them apart, list them in dataset.classes"),
                         {changes}}});
}

std::optional<DataWarning> findBlankLabels(const ImportReport& report)
{
    DataWarning warning = warningAboutExcluded(report, kBlankLabelReason);
    if (warning.samples.empty()) {
        return std::nullopt;
    }
    warning.text.text = GOSSIP_TEXT("Samples that have no class are left out: %1 of %2. Their label is blank, or a "
                                    "marker such as NA or -. If that means no defect, use %3");
    return withAnswers(std::move(warning),
                       {report.goodClass.empty() ? answerThatNamesGoodClass(kBlankClass)
                                                 : answerThatMerges(report, {report.goodClass, kBlankClass})});
}

std::vector<DataWarning> findLabelProblems(const ImportReport& report, const ImportSpec& options)
{
    std::vector<DataWarning> warnings;
    const auto add = [&warnings](std::optional<DataWarning> warning) {
        if (warning) {
            warnings.push_back(std::move(*warning));
        }
    };
    add(findBlankLabels(report));
    if (warnings.empty() || !warnings.front().serious) {  // Otherwise the blank labels are the likely good class.
        add(findGoodClassProblem(report, options));
    }
    if (DataWarning several = warningAboutExcluded(report, kSeveralLabelsReason); !several.samples.empty()) {
        several.text.text = GOSSIP_TEXT("Samples that are marked with several classes are left out: %1 of %2. A sample "
                                        "has one class; multi-label data cannot be learned");
        add(std::move(several));
    }
    if (DataWarning open = warningAboutExcluded(report, kOpenLabelReason); !open.samples.empty()) {
        open.text.text =
            GOSSIP_TEXT("Samples whose label is a question mark are left out: %1 of %2. Label them to use them");
        add(std::move(open));
    }
    add(findUndecidedClasses(report));
    if (options.classes.empty()) {
        add(findCombinedClasses(report.classNames));
    }
    return warnings;
}

}  // namespace gossip::datasets
