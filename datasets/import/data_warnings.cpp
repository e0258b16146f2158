// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/data_warnings.h"

#include "datasets/import/image_shrinking.h"
#include "datasets/import/import.h"
#include "datasets/import/shortcut_detection.h"
#include "datasets/io/file_names.h"

#include <gossip/core/format.h>
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <cmath>
#include <span>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

/// With fewer test samples, the metrics of a class are unreliable.
constexpr std::size_t kMinReliableTestSamples = 30;
constexpr std::size_t kMaxReportedPairs = 1000;  ///< Per warning.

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

void appendWarning(ImportReport& report, DataWarning::Kind kind, bool serious, LocalizedText text,
                   std::vector<std::size_t> samples = {})
{
    report.warnings.push_back({kind, serious, std::move(text), std::move(samples)});
}

void addDuplicateWarnings(ImportReport& report)
{
    std::size_t copies = 0;
    std::size_t conflicts = 0;
    std::vector<std::size_t> equal;
    std::vector<std::size_t> different;
    // Keyed by the first duplicate, which may itself be excluded.
    std::unordered_map<std::size_t, std::size_t> firstUsed;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        const SampleReport& sample = report.samples[i];
        if (sample.label < 0) {
            continue;
        }
        const std::size_t first = sample.copyOf < 0 ? i : std::size_t(sample.copyOf);
        const std::size_t other = firstUsed.emplace(first, i).first->second;
        if (other == i) {
            continue;
        }
        const bool same = sample.label == report.samples[other].label;
        ++(same ? copies : conflicts);
        std::vector<std::size_t>& pairs = same ? equal : different;
        if (pairs.size() < 2 * kMaxReportedPairs) {
            pairs.insert(pairs.end(), {other, i});
        }
    }
    if (conflicts > 0) {
        appendWarning(report, DataWarning::Kind::conflict, true,
                      {GOSSIP_TEXT("Identical samples in two classes: %1. One of the labels must be wrong"),
                       {std::to_string(conflicts)}},
                      std::move(different));
    }
    if (copies > 0) {
        appendWarning(report, DataWarning::Kind::copies, false,
                      {GOSSIP_TEXT("Samples that are exact copies of another: %1. Each stays with its original, so "
                                   "that none is in both training and test"),
                       {std::to_string(copies)}},
                      std::move(equal));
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
    appendWarning(
        report, DataWarning::Kind::tooFewSamples, true,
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

void addClassWarnings(ImportReport& report)
{
    const bool warnedOfDefects = addDefectCountWarning(report);
    std::size_t largest = 0;
    for (const ClassReport& counts : report.classes) {
        largest = std::max(largest, counts.training);
    }
    std::vector<ClassReport> tooFew;
    std::vector<std::string> empty;
    std::vector<std::string> untrained;
    std::vector<std::string> untested;
    std::vector<std::string> few;
    for (std::size_t c = 0; c < report.classes.size(); ++c) {
        const ClassReport& counts = report.classes[c];
        const bool isRare = report.goodClass.empty() && counts.training * kRareClassRatio <= largest;
        if (c >= report.classNames.size()) {
            empty.push_back(counts.name);
        } else if (counts.training == 0) {
            untrained.push_back(counts.name);
        } else if (counts.test == 0) {
            untested.push_back(counts.name);
        } else if (warnedOfDefects && counts.name != report.goodClass) {
            continue;
        } else if (!(isRare ? kDefectMinimum : kClassMinimum).isMetBy(counts)) {
            tooFew.push_back(counts);
        } else if (counts.test < kMinReliableTestSamples) {
            few.push_back(counts.name);
        }
    }
    if (!untrained.empty()) {
        appendWarning(report, DataWarning::Kind::smallClass, true,
                      {GOSSIP_TEXT("Classes with no training samples: %1. The model cannot learn to recognize them"),
                       {formatNameList(untrained)}});
    }
    if (!untested.empty()) {
        appendWarning(report, DataWarning::Kind::smallClass, true,
                      {GOSSIP_TEXT("Classes with no test samples: %1. Their recall cannot be measured"),
                       {formatNameList(untested)}});
    }
    if (!tooFew.empty()) {
        appendWarning(report, DataWarning::Kind::tooFewSamples, true,
                      {GOSSIP_TEXT("Classes with too few samples (training / test): %1. They cannot be learned or "
                                   "measured reliably, and accuracy can look high even if they are always missed. "
                                   "Collect more, ideally %2 or more each for training and testing, or merge similar "
                                   "classes"),
                       {classCountsText(tooFew), std::to_string(kMinReliableTestSamples)}});
    }
    if (!few.empty()) {
        appendWarning(
            report, DataWarning::Kind::smallClass, false,
            {GOSSIP_TEXT(
                 "Classes with few test samples: %1. With fewer than 30, the results of a class are unreliable"),
             {formatNameList(few)}});
    }
    if (!empty.empty()) {
        appendWarning(report, DataWarning::Kind::emptyClass, false,
                      {GOSSIP_TEXT("Classes with no images: %1"), {formatNameList(empty)}});
    }
}

/// Codes such as 0, 1 and 2 or True and False do not say which split they stand for, so they are not guessed.
void addUnusedSplitWarning(ImportReport& report)
{
    using Role = ColumnReport::Role;
    constexpr std::size_t kMaxFolds = 10;
    const auto givesSplit = [](const ColumnReport& column) {
        return column.role == Role::split && std::ranges::any_of(column.examples, [](const std::string& cell) {
                   return cell.empty() || splitFromName(cell).has_value();
               });
    };
    if (std::ranges::any_of(report.columns, givesSplit)) {
        return;
    }
    for (const ColumnReport& column : report.columns) {
        if (column.role != Role::label && column.role != Role::group && column.distinct > 1 &&
            column.distinct <= kMaxFolds && looksLikeSplitColumn(column.name)) {
            appendWarning(
                report, DataWarning::Kind::ignoredData, true,
                {GOSSIP_TEXT(
                     "The column \"%1\" is named like a split, but is not used as one. To use it, name it \"split\" "
                     "and write train, val or test in its cells. If it means something else, rename it"),
                 {column.name}});
            return;
        }
    }
}

}  // namespace

void addDataWarnings(LoadedData& loaded, ImportFit fit)
{
    ImportReport& report = loaded.report;
    const std::span<const ImageTraits> traits = loaded.traits;
    addDuplicateWarnings(report);
    addClassWarnings(report);
    addUnusedSplitWarning(report);
    if (!traits.empty()) {
        if (const std::optional<ShortcutFinding> shortcut = findShortcut(report, traits)) {
            const auto percent = [](double share) { return std::to_string(std::lround(100.0 * share)); };
            // Real defects change brightness and sharpness too, so a partial success is only worth a note.
            constexpr double kSeriousShareOfGap = 0.75;
            const bool isSerious =
                shortcut->balancedAccuracy - shortcut->chance >= kSeriousShareOfGap * (1.0 - shortcut->chance);
            appendWarning(report, DataWarning::Kind::shortcut, isSerious,
                          {shortcut->text, {percent(shortcut->balancedAccuracy), percent(shortcut->chance)}});
        }
        report.shrinking = findShrinking(report, traits, loaded.data.shape, fit);
        if (report.shrinking) {
            appendWarning(report, DataWarning::Kind::shrunkImages, true,
                          describeShrinking(*report.shrinking, loaded.data.shape));
        }
    }
    std::stable_sort(report.warnings.begin(), report.warnings.end(),
                     [](const DataWarning& a, const DataWarning& b) { return a.serious && !b.serious; });
}

}  // namespace gossip::datasets
