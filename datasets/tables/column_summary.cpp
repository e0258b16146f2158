// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/column_summary.h"

#include "datasets/common/label_names.h"
#include "datasets/io/ascii.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <functional>
#include <map>
#include <numeric>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMinTellingCount = 10;  // Fewer values may differ or rise by chance.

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
        {ColumnWord::time, {"time", "t", "date", "datetime", "timestamp", "elapsed", "日時", "日付", "時刻", "時間"}}};
    return kWords.at(word);
}

/// Returns the words of a name in lower case, with one space around each. "PartID" has two words.
std::string spacedWordsOf(std::string_view name)
{
    std::string separated;
    for (const char c : name) {
        const bool startsWord =
            isAsciiUpper(c) && !separated.empty() && (isAsciiLower(separated.back()) || !isAscii(separated.back()));
        separated.append(startsWord ? " " : "").push_back(c);
    }
    const std::string folded = foldCaseAndWidth(separated);
    std::string words = " ";
    for (const char c : folded.substr(0, folded.find_first_of("([")) + ' ') {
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
    std::string pattern;
    for (const char c : std::ranges::all_of(cell, isAscii) ? std::string(cell) : foldCaseAndWidth(cell)) {
        if (!isAsciiDigit(c) || !pattern.ends_with('0')) {
            pattern += isAsciiDigit(c) ? '0' : c;
        }
    }
    return pattern;
}

bool isDatePattern(std::string_view pattern)
{
    const auto begins = [pattern](const char* start) { return pattern.starts_with(start); };
    return pattern.find("0:0") != std::string_view::npos ||
           std::ranges::any_of(std::array{"0-0-0", "0/0/0", "0年0月"}, begins);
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
    constexpr std::size_t kMaxPrefixBytes = 3;
    constexpr std::size_t kMaxUnitBytes = 9;
    const std::size_t first = pattern.find('0');
    if (first > kMaxPrefixBytes) {
        return false;
    }
    const auto isLetter = [](char c) { return isAsciiLower(c) || isAsciiUpper(c) || c == '#'; };
    const std::string_view unit = pattern.substr(std::min(pattern.find_first_not_of("0.,' ", first), pattern.size()));
    const bool hasOneNumber =
        unit.substr(0, unit.size() - 1).find('0') == std::string_view::npos && !unit.starts_with('-');
    const bool hasFraction = pattern.find("0.0") == first || pattern.find("0,0") == first;
    // Without a fraction, 12A3 is a code rather than an amount with a unit such as mm2.
    return std::ranges::none_of(pattern.substr(0, first), isLetter) && unit.size() <= kMaxUnitBytes &&
           (hasFraction || (hasOneNumber && !unit.ends_with('0')));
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
    return 2 * numbers > filled || (distinctAmounts > kMinTellingCount && 2 * distinctAmounts > distinct);
}

bool CellSummary::isFreeText() const
{
    return !isNumeric() && filled >= kMinTellingCount && (2 * distinct > filled || 2 * inCategories < filled);
}

bool CellSummary::isRowCounter() const
{
    return numbers >= kMinTellingCount && 20 * risesByOne >= 19 * (filled - 1);
}

CellSummary summarizeCells(const TableRows& rows, std::span<const std::size_t> used, std::size_t column)
{
    CellSummary summary;
    std::unordered_map<std::string_view, std::size_t> counts;
    double previous = std::nan("");
    std::string_view previousCell;
    for (const std::size_t row : used) {
        const std::string_view cell = rows.cell(row, column);
        if (isBlank(cell)) {
            continue;
        }
        ++summary.filled;
        summary.runs += std::exchange(previousCell, cell) == cell ? 0U : 1U;
        const bool isNew = ++counts[cell] == 1;
        if (const std::optional<double> number = rows.number(row, column)) {
            ++summary.numbers;
            summary.numericDates += isNumericDate(*number) ? 1U : 0U;
            summary.distinctAmounts += isNew ? 1U : 0U;
            summary.rises += *number > previous ? 1U : 0U;
            summary.risesByOne += *number - previous == 1.0 ? 1U : 0U;
            summary.hasFractions = summary.hasFractions || *number != std::floor(*number);
            previous = *number;
        } else if (const std::string pattern = digitPatternOf(cell); isDatePattern(pattern)) {
            ++summary.dates;
        } else {
            summary.distinctAmounts += isNew && isAmountPattern(pattern) ? 1U : 0U;
        }
    }
    summary.distinct = counts.size();
    std::vector<std::size_t> sizes;
    for (const auto& [cell, count] : counts) {
        sizes.push_back(count);
        summary.splitNames += counts.size() <= kMaxCategories && splitFromName(cell) ? count : 0;
    }
    std::ranges::sort(sizes, std::greater<>());
    sizes.resize(kMaxCategories);
    summary.inCategories = std::accumulate(sizes.begin(), sizes.end(), std::size_t{0});
    return summary;
}

double varianceWithin(const TableRows& rows, std::span<const std::size_t> used, std::size_t column,
                      const std::vector<std::size_t>& groupColumns)
{
    constexpr double kMinDegreesOfFreedom = 30.0;
    std::unordered_map<std::string, std::array<double, 2>> groups;
    double squares = 0.0;
    double freedom = 0.0;
    for (const std::size_t row : used) {
        if (const std::optional<double> number = rows.number(row, column); number && !isErrorCode(*number)) {
            std::string key;
            for (const std::size_t each : groupColumns) {
                key.append(rows.cell(row, each)).push_back('\n');
            }
            auto& [count, mean] = groups[key];  // This is Welford's update.
            freedom += ++count > 1.0 ? 1.0 : 0.0;
            squares += std::pow(*number - mean, 2) * (count - 1.0) / count;
            mean += (*number - mean) / count;
        }
    }
    return freedom < kMinDegreesOfFreedom ? std::nan("") : squares / freedom;
}

}  // namespace gossip::datasets
