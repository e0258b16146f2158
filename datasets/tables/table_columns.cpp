// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_columns.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <span>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {

namespace {

/// Returns true for digits with a leading zero, such as 007, which are a code rather than a number.
bool isZeroPaddedCode(std::string_view cell)
{
    return cell.size() > 1 && cell[0] == '0' && cell[1] >= '0' && cell[1] <= '9';
}

/// Returns true for an empty cell or a common marker for a missing value.
bool isMissingNumber(std::string_view cell)
{
    static constexpr auto kWords = std::to_array<std::string_view>(
        {"NA", "N/A", "n/a", "NaN", "nan", "NULL", "null", "None", "-", "--", "?", "#N/A", "#DIV/0!", "#VALUE!"});
    return cell.empty() || std::find(kWords.begin(), kWords.end(), cell) != kWords.end();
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

void addNumericStats(ColumnStats& facts, const CsvTable& table, std::size_t column)
{
    const FeatureColumn asNumber;
    std::vector<double> numbers;
    std::size_t malformedCount = 0;
    std::size_t codes = 0;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const std::string_view cell = table.cell(row, column);
        codes += isZeroPaddedCode(cell) ? 1 : 0;
        if (const std::optional<double> number = asNumber.read(cell, table.decimal)) {
            numbers.push_back(*number);
        } else if (!isMissingNumber(cell)) {
            facts.firstMalformedRow = malformedCount++ == 0 ? row : facts.firstMalformedRow;
        }
    }
    facts.isBlank = numbers.empty() && malformedCount == 0;
    // One malformed cell per twenty numbers is tolerated as a typo.
    facts.isNumber = !numbers.empty() && (codes + malformedCount) * 20 <= numbers.size();
    if (facts.isNumber) {
        facts.missing = table.rowCount() - numbers.size();
        facts.malformed = malformedCount;
        facts.isCounter = isRowCounter(numbers);
    }
}

/// Converts a name to lower case, with single spaces between and around its words.
std::string normalizeColumnName(std::string_view name)
{
    std::string plain = " ";
    for (const char c : name) {
        const bool isLetter = (c >= 'a' && c <= 'z') || static_cast<signed char>(c) < 0;
        if (c >= 'A' && c <= 'Z') {
            plain += char(c - 'A' + 'a');
        } else if (isLetter || c == '/') {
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
        {"label", "class",   "target", "category", "result", "verdict", "judgement", "judgment", "outcome",
         "y",     "failure", "defect", "fault",    "ok/ng",  "quality", "species",   "判定",     "良否",
         "合否",  "結果",    "クラス", "ラベル",   "分類",   "不良",    "故障",      "異常",     "正解"});
    static constexpr auto kGroup = std::to_array<std::string_view>({"plant", "site", "factory", "工場", "拠点"});
    static constexpr auto kSplit = std::to_array<std::string_view>({"split", "subset", "usage", "区分", "用途"});
    static constexpr auto kIdentifier =
        std::to_array<std::string_view>({"id", "no", "nr", "index", "serial", "番号", "連番", "通番", "シリアル", "№"});
    static constexpr auto kPart = std::to_array<std::string_view>(
        {"part",  "piece",    "workpiece", "sample",  "specimen", "unit",   "sn",     "s/n",
         "lot",   "batch",    "wafer",     "subject", "patient",  "partid", "partno", "lotid",
         "lotno", "serialno", "ロット",    "ワーク",  "個体",     "部品",   "試料",   "サンプル"});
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
    ColumnStats facts;
    ValueCounts counts;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        const std::string_view cell = table.cell(row, column);
        facts.filled += cell.empty() ? 0 : 1;
        const auto known = cell.empty() ? counts.end() : counts.find(cell);
        if (known != counts.end()) {
            ++known->second;
        } else if (!cell.empty() && counts.size() < kMaxDistinctValues) {
            counts.emplace(cell, 1);
        }
    }
    facts.distinct = counts.size();
    facts.missing = table.rowCount() - facts.filled;
    addNumericStats(facts, table, column);
    for (const auto& [text, count] : mostFrequent(counts)) {
        facts.inCategories += count;
    }
    return facts;
}

std::vector<std::size_t> allRows(const CsvTable& table)
{
    std::vector<std::size_t> rows(table.rowCount());
    std::iota(rows.begin(), rows.end(), std::size_t{0});
    return rows;
}

FeatureColumn fitFeatureColumn(const CsvTable& table, std::size_t column, bool isNumber,
                               std::span<const std::size_t> rows)
{
    FeatureColumn feature;
    feature.name = table.columns[column];
    feature.place = column;
    std::vector<double> numbers;
    ValueCounts counts;
    for (const std::size_t row : rows) {
        const std::string_view cell = table.cell(row, column);
        if (!isNumber && !cell.empty()) {
            ++counts[cell];
        } else if (const std::optional<double> number = isNumber ? feature.read(cell, table.decimal) : std::nullopt) {
            numbers.push_back(*number);
        }
    }
    if (isNumber) {
        feature.usual = medianOf(numbers);
        return feature;
    }
    const auto frequent = mostFrequent(counts);
    for (const auto& [text, count] : frequent) {
        feature.categories.emplace_back(text);
    }
    if (frequent.empty()) {
        // The column is empty in these rows, so the empty string is its only category.
        feature.categories.emplace_back();
    }
    const std::string usual = feature.categories.front();
    std::sort(feature.categories.begin(), feature.categories.end());
    feature.usual = double(std::lower_bound(feature.categories.begin(), feature.categories.end(), usual) -
                           feature.categories.begin());
    feature.hasOthers = counts.size() > frequent.size();
    return feature;
}

int keywordScore(std::string_view name, ColumnKeyword word)
{
    const std::string plain = normalizeColumnName(name);
    int best = 0;
    for (const std::string_view each : keywordsFor(word)) {
        const bool isLatin = static_cast<signed char>(each.front()) > 0;
        // Japanese has no blanks between words.
        const std::string wanted = isLatin ? " " + std::string(each) + " " : std::string(each);
        const bool isWhole = plain == " " + std::string(each) + " ";
        best = std::max(best, isWhole ? 2 : plain.find(wanted) != std::string::npos ? 1 : 0);
    }
    return best;
}

}  // namespace gossip::datasets
