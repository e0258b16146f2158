// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/label_columns.h"

#include "datasets/common/warning_answers.h"
#include "datasets/io/unicode_normalization.h"
#include "datasets/tables/labels.h"
#include "datasets/tables/table_columns.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>

namespace gossip::datasets {
namespace {

constexpr std::string_view kColumnRangeSign = "..";

/// How strongly a column suggests that it holds the labels.
enum class LabelEvidence { fewValues, hint, name };

struct LabelCandidate {
    LabelColumns columns;
    LabelEvidence evidence = LabelEvidence::fewValues;
    int score = 0;  ///< Orders candidates with the same evidence.
    bool isNumber = false;
};

/// Returns true for a name that means nothing but the label, unlike "category", "target" or "y".
bool isPlainLabelName(const std::string& name)
{
    static constexpr auto kNames = std::to_array<std::string_view>(
        {"label", "labels",   "class",    "result",   "verdict", "judgement", "judgment", "outcome", "choice", "ok/ng",
         "判定",  "判定結果", "検査結果", "総合判定", "良否",    "合否",      "結果",     "クラス",  "ラベル", "正解"});
    return std::ranges::count(kNames, classKey(name)) > 0;
}

/// Reads a cell of a one-hot column. Returns nullopt if it is neither set nor clear.
std::optional<bool> readOneHotCell(std::string_view cell)
{
    if (cell == "0" || cell == "1") {  // Nearly all cells are these, and classKey() is slow.
        return cell == "1";
    }
    const std::string key = classKey(cell);
    if (key == "1" || key == "true" || key == "○") {
        return true;
    }
    return key == "0" || key == "false" || key == "×" || isBlankLabel(cell) ? std::optional(false) : std::nullopt;
}

bool canBeOneHot(const CsvTable& table, std::size_t column)
{
    bool isFilled = false;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        if (!readOneHotCell(table.cell(row, column))) {
            return false;
        }
        isFilled = isFilled || !table.cell(row, column).empty();
    }
    return isFilled && !isPlainLabelName(table.columns[column]);
}

bool saysGood(std::string_view name)
{
    return meaningOfClassName(name) == ClassMeaning::good;
}

/// Returns the one-hot columns that end at \p last, if there are any. They extend to the left for as long as they
/// mostly exclude each other and some row still has no class.
std::optional<LabelCandidate> oneHotCandidate(const CsvTable& table, const std::vector<bool>& isFlag, std::size_t last,
                                              SourceKind kind)
{
    std::vector<int> marks(table.rowCount(), 0);
    const auto countRows = [](const std::vector<int>& all, int least) {
        return std::size_t(std::ranges::count_if(all, [least](int count) { return count >= least; }));
    };
    std::size_t first = last + 1;
    std::size_t usedColumns = 0;
    while (first > 0 && isFlag[first - 1]) {
        std::vector<int> next = marks;
        for (std::size_t row = 0; row < table.rowCount(); ++row) {
            next[row] += readOneHotCell(table.cell(row, first - 1)) == true ? 1 : 0;
        }
        const bool isUsed = next != marks;
        if (isUsed && (countRows(marks, 1) == marks.size() || countRows(next, 2) * 4 > countRows(next, 1))) {
            break;
        }
        usedColumns += isUsed ? 1 : 0;
        marks = std::move(next);
        --first;
    }
    std::size_t named = 0;
    bool hasGood = false;
    for (std::size_t column = first; column <= last; ++column) {
        named += keywordScore(table.columns[column], ColumnKeyword::label) > 0 ? 1 : 0;
        hasGood = hasGood || saysGood(table.columns[column]);
    }
    const bool isComplete = countRows(marks, 1) * 5 >= marks.size() * 4;
    const bool isCompleteList = isComplete && kind == SourceKind::list;  // The list of one split may have one class.
    // One flag with the name of a label, such as "defect", stands for itself.
    if (first >= last || (usedColumns < 2 && !isCompleteList) || (!isComplete && named == 1)) {
        return std::nullopt;
    }
    const bool isHinted = isCompleteList || hasGood || named > 0;
    return LabelCandidate{{first, last}, isHinted ? LabelEvidence::hint : LabelEvidence::fewValues};
}

std::optional<LabelCandidate> singleColumnCandidate(const CsvTable& table, std::size_t column, SourceKind kind)
{
    constexpr std::size_t kMaxGuessedClasses = 20;  // For a table's column that is numeric or has no telling name.
    constexpr std::size_t kMinRowsToJudge = 10;     // With fewer rows, all values may differ by chance.
    const bool isPlain = isPlainLabelName(table.columns[column]);
    const int fit = isPlain ? 2 : keywordScore(table.columns[column], ColumnKeyword::label);
    std::unordered_set<std::string_view> cells;
    for (std::size_t row = 0; row < table.rowCount() && cells.size() <= 2 * kMaxTableClasses; ++row) {
        cells.insert(table.cell(row, column));
    }
    std::set<std::string> classes;
    bool hasBlank = false;
    std::size_t numbers = 0;
    for (const std::string_view cell : cells) {
        if (isBlankLabel(cell)) {
            hasBlank = true;
        } else if (classes.insert(classKey(cell)).second) {
            numbers += parseCellNumber(cell, table.decimal) ? 1 : 0;
        }
    }
    const bool isNumber = numbers * 2 > classes.size();
    const bool repeats = classes.size() * 2 <= table.rowCount() || table.rowCount() < kMinRowsToJudge;
    const bool varies = classes.size() + (hasBlank && (fit > 0 || kind == SourceKind::list) ? 1 : 0) >= 2;
    const bool mayHaveMany = kind == SourceKind::list || (fit > 0 && !isNumber);
    const bool hasFew = classes.size() <= (mayHaveMany ? kMaxTableClasses : kMaxGuessedClasses);
    // A list may hold one class only, or few images of each, since other lists can complete it.
    const bool isCertain = kind == SourceKind::list && !classes.empty() &&
                           (fit == 2 ? isPlain || !isNumber : table.columns.size() == 2 && classes.size() == 1);
    if (!isCertain && !(varies && hasFew && (repeats || (isNumber && kind == SourceKind::table)))) {
        return std::nullopt;
    }
    const bool hasGood = !isNumber && std::ranges::any_of(cells, saysGood);
    const LabelEvidence evidence = isPlain              ? LabelEvidence::name
                                   : fit > 0 || hasGood ? LabelEvidence::hint
                                                        : LabelEvidence::fewValues;
    const bool mayNameParts = kind == SourceKind::list && evidence == LabelEvidence::fewValues &&
                              (keywordScore(table.columns[column], ColumnKeyword::identifier) > 0 ||
                               keywordScore(table.columns[column], ColumnKeyword::part) > 0 ||
                               (classes.size() > kMaxGuessedClasses && table.rowCount() <= 10 * classes.size()));
    return LabelCandidate{{column, column}, evidence, mayNameParts ? -1 : 2 * fit + (hasGood ? 1 : 0), isNumber};
}

/// Returns true if two candidates divide the rows alike, as a class number and a class name do.
bool divideRowsAlike(const CsvTable& table, LabelColumns a, LabelColumns b)
{
    std::unordered_map<std::string, std::string> forward;
    std::unordered_map<std::string, std::string> backward;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const std::string one = classKey(readRowLabel(table, row, a, {}).name);
        const std::string other = classKey(readRowLabel(table, row, b, {}).name);
        if (forward.try_emplace(one, other).first->second != other ||
            backward.try_emplace(other, one).first->second != one) {
            return false;
        }
    }
    return true;
}

/// Returns the candidates from the last column to the first.
std::vector<LabelCandidate> findLabelCandidates(const CsvTable& table, const std::vector<bool>& taken, SourceKind kind)
{
    std::vector<bool> isFlag(taken.size());
    for (std::size_t column = 0; column < taken.size(); ++column) {
        isFlag[column] = !taken[column] && canBeOneHot(table, column);
    }
    std::vector<LabelCandidate> candidates;
    for (std::size_t end = taken.size(); end > 0;) {
        const std::size_t column = end - 1;
        const bool endsFlags = isFlag[column] && (end == taken.size() || !isFlag[end]);
        std::optional<LabelCandidate> found = endsFlags ? oneHotCandidate(table, isFlag, column, kind) : std::nullopt;
        if (!found && !taken[column]) {
            found = singleColumnCandidate(table, column, kind);
        }
        if (found) {
            candidates.push_back(*found);
        }
        end = found ? found->columns.first : column;
    }
    return candidates;
}

}  // namespace

std::string labelColumnsName(const CsvTable& table, LabelColumns columns)
{
    const std::string& first = table.columns[columns.first];
    return columns.isOneHot() ? first + std::string(kColumnRangeSign) + table.columns[columns.last] : first;
}

std::string labelColumnsName(const std::vector<ColumnReport>& columns)
{
    std::string first;
    std::string rest;
    for (const ColumnReport& column : columns) {
        if (column.role == ColumnReport::Role::label && first.empty()) {
            first = column.name;
        } else if (column.role == ColumnReport::Role::label) {
            rest = std::string(kColumnRangeSign) + column.name;
        }
    }
    // A list's column that was chosen for both the files and the classes is reported as that of the files.
    const auto file = std::ranges::find(columns, ColumnReport::Role::file, &ColumnReport::role);
    return first.empty() && file != columns.end() ? file->name : first + rest;
}

std::optional<LabelColumns> findLabelColumns(const CsvTable& table, const std::string& name)
{
    if (const std::optional<std::size_t> column = table.columnNamed(name)) {
        return LabelColumns{*column, *column};
    }
    for (std::size_t at = name.find(kColumnRangeSign); at != std::string::npos;
         at = name.find(kColumnRangeSign, at + 1)) {
        const std::optional<std::size_t> first = table.columnNamed(name.substr(0, at));
        const std::optional<std::size_t> last = table.columnNamed(name.substr(at + kColumnRangeSign.size()));
        if (first && last && *first < *last) {
            return LabelColumns{*first, *last};
        }
    }
    return std::nullopt;
}

std::optional<LabelChoice> detectLabelColumns(const CsvTable& table, const std::vector<bool>& taken, SourceKind kind)
{
    std::vector<LabelCandidate> candidates = findLabelCandidates(table, taken, kind);
    if (candidates.empty()) {
        return std::nullopt;
    }
    if (kind == SourceKind::list) {
        std::ranges::reverse(candidates);
    }
    const LabelCandidate& best = *std::ranges::max_element(
        candidates, {}, [](const LabelCandidate& each) { return std::tuple(each.evidence, each.score); });
    // Text in the last column, after numbers, is the usual form of a table, even if some measurements have few values.
    const bool isUsualTable = kind == SourceKind::table && best.evidence == LabelEvidence::fewValues &&
                              !best.isNumber && best.columns.last + 1 == table.columns.size();
    std::vector<std::string> rivals;
    for (const LabelCandidate& other : candidates) {
        if (&other != &best && other.evidence == best.evidence && !(isUsualTable && other.isNumber) &&
            !divideRowsAlike(table, best.columns, other.columns)) {
            rivals.push_back(labelColumnsName(table, other.columns));
        }
    }
    LabelChoice choice{best.columns, best.evidence != LabelEvidence::fewValues};
    if (!rivals.empty()) {
        const std::string name = labelColumnsName(table, best.columns);
        choice.ambiguity =
            withAnswers({DataWarning::Kind::ambiguous,
                         true,
                         {GOSSIP_TEXT("The classes are taken from the column \"%1\", but they could also be in %2. "
                                      "Confirm the column with %3, or choose another, as with %4"),
                          {name, formatNameList(rivals)}}},
                        {answerThatUses("dataset.import.label_column", name),
                         answerThatUses("dataset.import.label_column", rivals.front())});
    }
    return choice;
}

RowLabel readRowLabel(const CsvTable& table, std::size_t row, LabelColumns columns, const std::string& blankClass)
{
    // Unlike a blank, a question mark never means that there is no defect.
    if (!columns.isOneHot() && classKey(table.cell(row, columns.first)) == "?" && classKey(blankClass) != "?") {
        return {{}, kOpenLabelReason};
    }
    std::string_view label;
    if (!columns.isOneHot() && !isBlankLabel(table.cell(row, columns.first))) {
        label = table.cell(row, columns.first);
    }
    for (std::size_t column = columns.first; columns.isOneHot() && column <= columns.last; ++column) {
        if (readOneHotCell(table.cell(row, column)) == true) {
            if (!label.empty()) {
                return {{}, kSeveralLabelsReason};
            }
            label = table.columns[column];
        }
    }
    if (label.empty()) {
        return {blankClass, blankClass.empty() ? kBlankLabelReason : nullptr};
    }
    return {normalizeNfc(label)};
}

}  // namespace gossip::datasets
