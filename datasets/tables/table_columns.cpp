// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_columns.h"

#include "datasets/io/ascii.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {

namespace {

/// Returns true for digits with a leading zero, such as 007, which may be a code rather than a number.
bool isZeroPaddedCode(std::string_view cell)
{
    return cell.size() > 1 && cell[0] == '0' && cell.find_first_not_of("0123456789") == std::string_view::npos;
}

using ValueCounts = std::unordered_map<std::string_view, std::size_t>;

/// Returns up to kMaxCategories values by descending frequency; ties are broken alphabetically.
std::vector<std::pair<std::string_view, std::size_t>> mostFrequent(const ValueCounts& counts)
{
    std::vector<std::pair<std::string_view, std::size_t>> ranked(counts.begin(), counts.end());
    const auto kept = std::min(ranked.size(), kMaxCategories);
    std::partial_sort(
        ranked.begin(), ranked.begin() + std::ptrdiff_t(kept), ranked.end(),
        [](const auto& a, const auto& b) { return a.second != b.second ? a.second > b.second : a.first < b.first; });
    ranked.resize(kept);
    return ranked;
}

/// Whether a column goes up by one from nearly every row to the next.
bool isRowCounter(const std::vector<double>& numbers)
{
    constexpr std::size_t kMin = 5;
    std::size_t steps = 0;
    for (std::size_t i = 1; i < numbers.size(); ++i) {
        steps += numbers[i] - numbers[i - 1] == 1.0 ? 1 : 0;
    }
    return numbers.size() >= kMin && steps * 20 >= (numbers.size() - 1) * 19;
}

double medianOf(std::vector<double>& numbers)
{
    if (numbers.empty()) {
        return 0.0;
    }
    const auto middle = numbers.begin() + std::ptrdiff_t(numbers.size() / 2);
    std::nth_element(numbers.begin(), middle, numbers.end());
    if (numbers.size() % 2 == 1) {
        return *middle;
    }
    return *middle / 2.0 + *std::max_element(numbers.begin(), middle) / 2.0;
}

/// Counts the cells of a column by their form, to tell measurements from text and codes.
struct CellCensus {
    std::size_t numbers = 0;  ///< With any unit, and including limits.
    std::size_t texts = 0;    ///< Without the markers of missing values.
    std::size_t formulaErrors = 0;
    std::size_t zeroPadded = 0;
    bool hasFractions = false;
    bool hasZeroOrOne = false;
    std::unordered_set<std::string_view> distinctTexts;  ///< Up to kMaxDistinctValues.
    std::map<std::string, std::size_t> units;
};

CellCensus takeCellCensus(const CsvTable& table, std::size_t column, std::span<const Measurement> parsed)
{
    CellCensus census;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const std::string_view cell = table.cell(row, column);
        const Measurement& read = parsed[row];
        if (read.hasValue()) {
            ++census.numbers;
            ++census.units[read.unit];
            census.zeroPadded += isZeroPaddedCode(cell) ? 1 : 0;
            census.hasFractions = census.hasFractions || read.value != std::floor(read.value);
            census.hasZeroOrOne = census.hasZeroOrOne || read.value == 0.0 || read.value == 1.0;
        } else if (read.kind == Measurement::Kind::text) {
            ++census.texts;
            census.formulaErrors += cell.starts_with('#') ? 1 : 0;
            if (census.distinctTexts.size() < kMaxDistinctValues) {
                census.distinctTexts.insert(cell);
            }
        }
    }
    return census;
}

bool holdsMeasurements(const CellCensus& census, const ColumnStats& stats, std::string_view name)
{
    constexpr std::size_t kMaxGrades = 10;
    constexpr std::size_t kMinSerialRows = 100;  // Fewer measurements may all differ by chance.
    const std::size_t texts = census.distinctTexts.size();
    // An instrument that fails more often than not still writes only a few different words.
    const bool hasManyValues = stats.distinct > kMaxGrades + 2 * texts;
    if (census.numbers <= census.texts && !hasManyValues) {
        return false;
    }
    if (census.hasFractions) {
        return true;
    }
    // Whole numbers may be codes: 1, 2 and A; 1A and 1B; 007.
    const auto isFrequent = [&census](std::size_t count) { return count * 20 > census.numbers; };
    const auto& [unit, count] =
        *std::ranges::max_element(census.units, {}, [](const auto& each) { return each.second; });
    const std::map<std::string, double> related = unitsConvertibleTo(unit);
    std::size_t withOtherLetters = 0;
    for (const auto& [other, cells] : census.units) {
        withOtherLetters += other.empty() || related.contains(other) ? 0 : cells;
    }
    const bool hasGrades = stats.distinct <= kMaxGrades;
    const bool hasFewValues = stats.distinct <= kMaxCategories;
    const bool isSerial = (stats.distinct == stats.filled && stats.filled >= kMinSerialRows) ||
                          keywordScore(name, ColumnKeyword::identifier) > 0;
    const bool areWordsCodes = isFrequent(census.texts) && hasGrades;
    const bool areLettersCodes =
        (isFrequent(withOtherLetters) && (hasFewValues || isSerial)) || count * 4 <= census.numbers;
    const bool arePaddedCodes =
        isFrequent(census.zeroPadded) && (hasGrades || isSerial || (hasFewValues && census.hasZeroOrOne));
    return !areWordsCodes && !areLettersCodes && !arePaddedCodes;
}

void addNumericStats(ColumnStats& stats, const CsvTable& table, std::size_t column)
{
    const char decimal = table.decimalOf(column).separator;
    std::vector<Measurement> parsed;
    parsed.reserve(table.rowCount());
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        parsed.push_back(parseMeasurement(table.cell(row, column), decimal));
    }
    const CellCensus census = takeCellCensus(table, column, parsed);
    stats.isBlank = census.numbers == 0 && census.texts == census.formulaErrors;
    stats.isNumber = census.numbers > 0 && holdsMeasurements(census, stats, table.columns[column]);
    stats.numbers.format.decimal = decimal;
    if (!stats.isNumber) {
        return;
    }
    stats.numbers = detectNumberFormat(parsed, decimal);
    std::vector<double> numbers;
    for (Measurement& each : parsed) {
        if (const Measurement cell = stats.numbers.format.convert(std::move(each)); cell.hasValue()) {
            numbers.push_back(cell.value);
        }
    }
    stats.missing = table.rowCount() - numbers.size();
    stats.isInteger = !census.hasFractions && stats.numbers.unit.empty();
    stats.isCounter = isRowCounter(numbers);
}

/// Returns true if \p numbers differ so little, relative to their size, that a float could hardly tell them apart.
bool losesDigitsAsFloat(const std::vector<double>& numbers, double median)
{
    constexpr double kMinRelativeSpread = 1e-5;  // About a hundred steps of a float.
    double distances = 0.0;
    for (const double number : numbers) {
        distances += std::abs(number - median);
    }
    return distances > 0.0 && distances < kMinRelativeSpread * std::abs(median) * double(numbers.size());
}

/// Converts a name to lower case, with single spaces between and around its words.
std::string normalizeColumnName(std::string_view name)
{
    std::string plain = " ";
    for (const char c : toLowerAscii(name)) {
        if (isAsciiLower(c) || !isAscii(c) || c == '/') {
            plain += c;
        } else if (!plain.ends_with(' ')) {
            plain += ' ';
        }
    }
    return plain.ends_with(' ') ? plain : plain + ' ';
}

std::span<const std::string_view> keywordsFor(ColumnKeyword word)
{
    static constexpr auto kLabel = std::to_array<std::string_view>(
        {"label", "class",   "target",    "category", "result",    "verdict", "judgement", "judgment", "outcome",
         "y",     "failure", "defect",    "fault",    "ok/ng",     "quality", "species",   "判定",     "良否",
         "合否",  "結果",    "クラス",    "ラベル",   "分類",      "不良",    "故障",      "異常",     "正解",
         "grade", "anomaly", "defective", "defects",  "diagnosis", "欠陥",    "等級"});
    static constexpr auto kGroup = std::to_array<std::string_view>({"plant", "site", "factory", "工場", "拠点"});
    static constexpr auto kSplit = std::to_array<std::string_view>({"split", "subset", "usage", "区分", "用途"});
    static constexpr auto kIdentifier =
        std::to_array<std::string_view>({"id", "no", "nr", "index", "serial", "番号", "連番", "通番", "シリアル", "№"});
    static constexpr auto kPart = std::to_array<std::string_view>(
        {"part",   "piece",  "workpiece", "sample",  "specimen", "unit",     "sn",    "s/n",   "lot",
         "batch",  "wafer",  "subject",   "patient", "partid",   "partno",   "lotid", "lotno", "serialno",
         "ロット", "ワーク", "個体",      "部品",    "試料",     "サンプル", "charge"});
    static constexpr auto kTime =
        std::to_array<std::string_view>({"time", "t", "ts", "elapsed", "sec", "seconds", "epoch", "unixtime", "時間"});
    static constexpr auto kDate = std::to_array<std::string_view>(
        {"date", "datetime", "timestamp", "日時", "日付", "時刻", "年月日", "タイムスタンプ"});
    switch (word) {
    case ColumnKeyword::part:
        return kPart;
    case ColumnKeyword::time:
        return kTime;
    case ColumnKeyword::date:
        return kDate;
    case ColumnKeyword::label:
        return kLabel;
    case ColumnKeyword::group:
        return kGroup;
    case ColumnKeyword::split:
        return kSplit;
    case ColumnKeyword::identifier:
        break;
    }
    return kIdentifier;
}

}  // namespace

bool ColumnStats::isIdentifier() const
{
    constexpr std::size_t kMin = 10;  // With fewer rows, all values may differ by chance.
    return !isNumber && filled >= kMin && (distinct * 2 > filled || inCategories * 2 < filled);
}

ColumnStats computeColumnStats(const CsvTable& table, std::size_t column)
{
    ColumnStats stats;
    ValueCounts counts;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const std::string_view cell = table.cell(row, column);
        stats.filled += cell.empty() ? 0 : 1;
        const auto known = cell.empty() ? counts.end() : counts.find(cell);
        if (known != counts.end()) {
            ++known->second;
        } else if (!cell.empty() && counts.size() < kMaxDistinctValues) {
            counts.emplace(cell, 1);
        }
    }
    stats.distinct = counts.size();
    stats.missing = table.rowCount() - stats.filled;
    addNumericStats(stats, table, column);
    for (const auto& [text, count] : mostFrequent(counts)) {
        stats.inCategories += count;
    }
    return stats;
}

std::vector<std::size_t> allRows(const CsvTable& table)
{
    std::vector<std::size_t> rows(table.rowCount());
    std::iota(rows.begin(), rows.end(), std::size_t{0});
    return rows;
}

void fitNumbers(FeatureColumn& feature, const CsvTable& table, std::span<const std::size_t> rows)
{
    std::vector<double> numbers;
    std::set<double> codes;
    for (const std::size_t row : rows) {
        if (const Measurement cell = feature.format.read(table.cell(row, feature.place)); cell.hasValue()) {
            numbers.push_back(cell.value);
        } else if (cell.kind == Measurement::Kind::overload) {
            codes.insert(cell.value);
        }
    }
    // A value that occurs only in other rows, such as the test rows, must not shape the model.
    std::erase_if(feature.format.overloads,
                  [&](double code) { return !looksLikeOverload(code, 0.0) && !codes.contains(code); });
    feature.usual = medianOf(numbers);
    feature.offset = losesDigitsAsFloat(numbers, feature.usual) ? feature.usual : 0.0;
}

void fitCategories(FeatureColumn& feature, const CsvTable& table, std::span<const std::size_t> rows)
{
    ValueCounts counts;
    for (const std::size_t row : rows) {
        if (const std::string_view cell = table.cell(row, feature.place); !cell.empty()) {
            ++counts[cell];
        }
    }
    const auto frequent = mostFrequent(counts);
    feature.categories.clear();
    for (const auto& [text, count] : frequent) {
        feature.categories.emplace_back(text);
    }
    if (frequent.empty()) {
        // The column is empty in these rows, so the empty string is its only category.
        feature.categories.emplace_back();
    }
    const std::string usual = feature.categories.front();
    std::ranges::sort(feature.categories);
    feature.usual = double(std::ranges::find(feature.categories, usual) - feature.categories.begin());
    feature.hasOthers = counts.size() > frequent.size();
}

int keywordScore(std::string_view name, ColumnKeyword word)
{
    const std::string plain = normalizeColumnName(name);
    int best = 0;
    for (const std::string_view each : keywordsFor(word)) {
        // Japanese has no blanks between words.
        const std::string wanted = isAscii(each.front()) ? " " + std::string(each) + " " : std::string(each);
        const bool isWhole = plain == " " + std::string(each) + " ";
        best = std::max(best, isWhole ? 2 : plain.find(wanted) != std::string::npos ? 1 : 0);
    }
    return best;
}

}  // namespace gossip::datasets
