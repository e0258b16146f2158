// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/column_summary.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMinCellsForEvidence = 10;  // Fewer values may differ or rise by chance.

const std::vector<std::string>& usualColumnWords(ColumnWord word)
{
    static const std::map<ColumnWord, std::vector<std::string>> kWords{
        {ColumnWord::label, {"label",   "class",  "result", "verdict", "judgment", "judgement", "outcome",
                             "failure", "defect", "fault",  "ok ng",   "判定",     "判定結果",  "検査結果",
                             "良否",    "合否",   "結果",   "クラス",  "ラベル",   "不良",      "故障"}},
        {ColumnWord::site, {"site", "plant", "factory", "工場", "拠点"}},
        {ColumnWord::split, {"split", "subset", "分割"}},
        {ColumnWord::part,
         {"part", "piece", "workpiece", "sample", "specimen", "wafer", "board", "patient", "ワーク", "個体", "部品",
          "試料"}},
        {ColumnWord::lot, {"lot", "lotno", "lotid", "batch", "ロット", "バッチ"}},
        {ColumnWord::product,
         {"product", "article", "sku", "製品", "品番", "品種", "品名", "品目", "機種", "型番", "型式"}},
        {ColumnWord::kind,
         {"machine", "line", "station", "cavity", "mold", "operator", "supplier", "type",       "model",    "item",
          "recipe",  "号機", "機械",    "設備",   "装置", "ライン",   "金型",     "キャビティ", "スロット", "作業者"}},
        {ColumnWord::code, {"code", "name", "number", "type", "コード", "名"}},
        {ColumnWord::identifier, {"id", "no", "nr", "serial", "serial number", "sn", "番号", "連番", "シリアル"}},
        {ColumnWord::date,
         {"date", "datetime", "timestamp", "日付", "日時", "年月日", "製造日", "生産日", "検査日", "測定日"}},
        {ColumnWord::time, {"time", "t", "date", "datetime", "timestamp", "elapsed", "日時", "日付", "時刻", "時間"}},
        {ColumnWord::remark,
         {"comment", "comments", "remark", "remarks", "note", "notes", "memo", "備考", "摘要", "所見", "特記事項",
          "コメント", "メモ"}}};
    return kWords.at(word);
}

/// Returns the words of a name in lower case, with one space around each. "PartID" has two words.
std::string spacedWordsOf(std::string_view name)
{
    std::string separated;
    for (const char c : name) {
        const bool startsWord =
            isAsciiUpper(c) && !separated.empty() && (isAsciiLower(separated.back()) || !isAscii(separated.back()));
        if (startsWord) {
            separated += ' ';
        }
        separated += c;
    }
    const std::string folded = foldCaseAndWidth(separated);
    const std::string withoutUnit = folded.substr(0, folded.find_first_of("(["));
    std::string words = " ";
    for (const char c : withoutUnit + ' ') {
        if (isAsciiLower(c) || isAsciiDigit(c) || !isAscii(c)) {
            words += c;
        } else if (!words.ends_with(' ')) {
            words += ' ';
        }
    }
    return words;
}

/// Replaces each run of digits with one 0, so that "2026-03-01" becomes "0-0-0".
std::string digitPatternOf(std::string_view cell)
{
    // Folding turns full-width digits into ASCII digits.
    const std::string text = std::ranges::all_of(cell, isAscii) ? std::string(cell) : foldCaseAndWidth(cell);
    std::string pattern;
    for (const char c : text) {
        if (!isAsciiDigit(c)) {
            pattern += c;
        } else if (!pattern.ends_with('0')) {
            pattern += '0';
        }
    }
    return pattern;
}

bool isDatePattern(std::string_view pattern)
{
    const bool hasTime = pattern.find("0:0") != std::string_view::npos;
    return hasTime || pattern.starts_with("0-0-0") || pattern.starts_with("0/0/0") || pattern.starts_with("0年0月");
}

/// Returns true for YYYYMMDD, which the time of day may follow as hhmm or hhmmss.
bool isNumericDate(double number)
{
    if (number != std::floor(number) || number < 1e7 || number >= 1e14) {
        return false;
    }
    const std::string digits = std::to_string(std::int64_t(number));
    if (digits.size() != 8 && digits.size() != 12 && digits.size() != 14) {
        return false;
    }
    const auto hasBetween = [&digits](std::size_t start, std::string_view first, std::string_view last) {
        const std::string_view field = std::string_view(digits).substr(start, first.size());
        return first <= field && field <= last;
    };
    return hasBetween(0, "1950", "2099") && hasBetween(4, "01", "12") && hasBetween(6, "01", "31");
}

/// Returns true for one number with at most a sign or currency before it and a short unit after it.
bool isAmountPattern(std::string_view pattern)
{
    // In UTF-8, these limits allow one sign such as € before the number, and three Japanese characters after it.
    constexpr std::size_t kMaxPrefixBytes = 3;
    constexpr std::size_t kMaxUnitBytes = 9;
    // The pattern is a result of digitPatternOf(), so "0" stands for any run of digits.
    const std::size_t first = pattern.find('0');
    if (first > kMaxPrefixBytes) {
        return false;
    }
    const auto isLetter = [](char c) { return isAsciiLower(c) || isAsciiUpper(c) || c == '#'; };
    const std::string_view unit = pattern.substr(std::min(pattern.find_first_not_of("0.,' ", first), pattern.size()));
    const bool hasLetterInPrefix = std::ranges::any_of(pattern.substr(0, first), isLetter);
    if (hasLetterInPrefix || unit.size() > kMaxUnitBytes) {
        return false;
    }
    const bool hasFraction = pattern.find("0.0") == first || pattern.find("0,0") == first;
    // Without a fraction, 12A3 is a code rather than an amount with a unit such as mm2.
    const bool isPlainUnit = unit.find('0') == std::string_view::npos && !unit.starts_with('-');
    return hasFraction || isPlainUnit;
}

/// Counts a cell that holds a number.
/// \param previous  The number before it in the column, or NaN if it is the first.
void countNumberCell(CellSummary& summary, double number, double previous)
{
    ++summary.numbers;
    if (isNumericDate(number)) {
        ++summary.numericDates;
    }
    if (number > previous) {
        ++summary.rises;
    }
    if (number - previous == 1.0) {
        ++summary.risesByOne;
    }
    if (number != std::floor(number)) {
        summary.hasFractions = true;
    }
}

/// One distinct value of a column.
struct CountedValue {
    std::string_view text;
    std::size_t count = 0;
    bool isBlank = false;
    bool isDate = false;
};

/// Examines a value at its first cell.
CountedValue examineValue(CellSummary& summary, std::string_view cell, bool isNumber)
{
    CountedValue value{.text = cell, .isBlank = !isNumber && isBlank(cell)};
    if (isNumber) {
        ++summary.distinctAmounts;
    } else if (!value.isBlank) {
        const std::string pattern = digitPatternOf(cell);
        value.isDate = isDatePattern(pattern);
        summary.distinctAmounts += std::size_t(!value.isDate && isAmountPattern(pattern));
    }
    return value;
}

/// \param values  Those that occur and are not blank.
void countDistinctValues(CellSummary& summary, std::vector<CountedValue> values)
{
    summary.distinct = values.size();
    const std::size_t frequent = std::min(values.size(), kMaxCategories);
    std::ranges::nth_element(values, values.begin() + std::ptrdiff_t(frequent), std::greater(), &CountedValue::count);
    std::set<std::string_view> texts;
    for (const CountedValue& value : std::span(values).first(frequent)) {
        summary.inCategories += value.count;
        if (values.size() <= kMaxCategories) {
            summary.splitNames += splitFromName(value.text) ? value.count : 0;
            texts.insert(value.text);
        }
    }
    summary.hasVerdicts = holdsBothVerdicts(texts);
}

}  // namespace

WordMatch matchColumnName(std::string_view name, ColumnWord word)
{
    const std::string words = spacedWordsOf(name);
    WordMatch best = WordMatch::none;
    for (const std::string& each : usualColumnWords(word)) {
        const std::string space = isAscii(each.front()) ? " " : "";  // Japanese has no spaces between words.
        if (words == ' ' + each + ' ') {
            return WordMatch::whole;
        }
        if (words.ends_with(space + each + ' ')) {
            best = WordMatch::last;
        } else if (words.find(space + each + space) != std::string::npos) {
            best = std::max(best, WordMatch::inside);
        }
    }
    return best;
}

bool CellSummary::isNumeric() const
{
    return 2 * numbers > filled || (distinctAmounts > kMinCellsForEvidence && 2 * distinctAmounts > distinct);
}

bool CellSummary::isFreeText() const
{
    // Either most cells bring a new value, or most would end up in the shared category for all other values.
    return !isNumeric() && filled >= kMinCellsForEvidence && (2 * distinct > filled || 2 * inCategories < filled);
}

bool CellSummary::isRowCounter() const
{
    const auto isNearlyAll = [this](std::size_t steps) { return 20 * steps >= 19 * (filled - 1); };
    // A counter has gaps where rows were filtered out. A tool's wear keeps rising too, but repeats with the next tool.
    const bool countsWithGaps = isNearlyAll(rises) && !hasFractions && !hasRepeats();
    return numbers >= kMinCellsForEvidence && (isNearlyAll(risesByOne) || countsWithGaps);
}

CellSummary summarizeCells(const TableRows& rows, std::span<const std::size_t> used, std::size_t column)
{
    CellSummary summary;
    std::vector<CountedValue> values(rows.codeCount(column));
    double previous = std::nan("");
    const CountedValue* previousValue = nullptr;
    for (const std::size_t row : used) {
        CountedValue& value = values[rows.code(row, column)];
        const std::optional<double> number = rows.number(row, column);
        if (value.count == 0) {
            value = examineValue(summary, rows.cell(row, column), number.has_value());
        }
        ++value.count;
        if (value.isBlank) {
            continue;
        }
        ++summary.filled;
        summary.runs += std::size_t(std::exchange(previousValue, &value) != &value);
        summary.dates += std::size_t(value.isDate);
        if (number) {
            countNumberCell(summary, *number, std::exchange(previous, *number));
        }
    }
    std::erase_if(values, [](const CountedValue& value) { return value.count == 0 || value.isBlank; });
    countDistinctValues(summary, std::move(values));
    return summary;
}

double varianceWithin(const TableRows& rows, std::span<const std::size_t> used, std::size_t column,
                      const std::vector<std::size_t>& groupColumns)
{
    constexpr double kMinDegreesOfFreedom = 30.0;
    struct Group {
        double count = 0.0;
        double mean = 0.0;
    };
    std::unordered_map<std::size_t, Group> groups;
    double sumOfSquares = 0.0;
    double degreesOfFreedom = 0.0;
    for (const std::size_t row : used) {
        const std::optional<double> number = rows.number(row, column);
        if (!number || isErrorCode(*number)) {
            continue;
        }
        std::size_t key = 0;
        for (const std::size_t each : groupColumns) {
            key = key * rows.codeCount(each) + rows.code(row, each);
        }
        // This is Welford's update. The first row of each group only determines its mean.
        Group& group = groups[key];
        group.count += 1.0;
        if (group.count > 1.0) {
            degreesOfFreedom += 1.0;
        }
        sumOfSquares += std::pow(*number - group.mean, 2) * (group.count - 1.0) / group.count;
        group.mean += (*number - group.mean) / group.count;
    }
    if (degreesOfFreedom < kMinDegreesOfFreedom) {
        return std::nan("");
    }
    return sumOfSquares / degreesOfFreedom;
}

}  // namespace gossip::datasets
