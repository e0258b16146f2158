// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_table.h"

#include "datasets/tables/cell_numbers.h"
#include "datasets/tables/decimal_sign.h"
#include "engine/core/list_search.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace gossip::datasets {

namespace {

/// \param uses  Counts how often each name has been asked for.
std::string uniqueColumnName(std::string_view heading, std::size_t column, std::map<std::string, int>& uses)
{
    const std::string plain = heading.empty() ? "column " + std::to_string(column + 1) : std::string(heading);
    std::string name = plain;
    while (uses.contains(name)) {
        const int copy = ++uses[plain];
        name = plain + " (" + std::to_string(copy) + ")";
    }
    uses[name] = 1;
    return name;
}

/// Words such as "average" can also be categories, so they are only a `statistic`.
enum class SummaryWord { none, statistic, total };

SummaryWord summaryWordIn(std::string_view cell)
{
    constexpr std::size_t kMaxBytes = 100;
    static constexpr auto kTotals = std::to_array<std::string_view>({"subtotal", "grandtotal", "合計", "小計", "総計"});
    static constexpr auto kStatistics = std::to_array<std::string_view>(
        {"total",   "totals", "sum",   "count", "average", "avg",    "mean", "median", "min",    "max",    "minimum",
         "maximum", "std",    "stdev", "計",    "平均",    "平均値", "最小", "最大",   "最小値", "最大値", "標準偏差"});
    if (cell.empty() || cell.size() > kMaxBytes || (isAsciiDigit(cell.back()) && !cell.contains(':'))) {
        return SummaryWord::none;
    }
    std::string word = foldCaseAndWidth(cell);
    word.erase(std::min(word.find(':'), word.size()));
    std::erase(word, ' ');  // Japanese headings are spaced out, as in 合 計.
    if (std::ranges::any_of(kTotals, [&word](std::string_view total) { return word.ends_with(total); })) {
        return SummaryWord::total;
    }
    return std::ranges::contains(kStatistics, word) ? SummaryWord::statistic : SummaryWord::none;
}

bool isDittoMark(std::string_view cell)
{
    static constexpr auto kMarks = std::to_array<std::string_view>(
        {"〃", "同上", "上に同じ", "々", "仝", "\"", "”", "“", "″", "＂", "''", "ditto", "Ditto"});
    return !cell.empty() && !isAsciiDigit(cell.front()) && std::ranges::contains(kMarks, cell);
}

}  // namespace

Result<CsvTable> CsvTable::fromGrid(const CellGrid& grid, const TableHeader& header, TextFormat format,
                                    const std::string& usualDecimal, const LoadProgress& progress)
{
    CsvTable table;
    table.format = std::move(format);
    if (header.row < grid.rowCount()) {
        table.format.headerRow = int(grid.number(header.row));
    }
    table.format.headerRow = std::max(table.format.headerRow, 1);
    for (std::size_t row = header.row + 1; row < grid.rowCount(); ++row) {
        table.m_rows.push_back({.number = std::uint32_t(grid.number(row)),
                                .written = std::uint16_t(grid.writtenCount(row)),
                                .filled = std::uint16_t(grid.filledCount(row))});
    }
    if (table.rowCount() * header.headings.size() > kMaxCsvCells) {
        return tooManyCellsError(table.rowNumber(kMaxCsvCells / header.headings.size()));
    }
    std::map<std::string, int> uses;
    std::vector<std::string_view> cells(table.rowCount());
    for (std::size_t column = 0; column < header.headings.size(); ++column) {
        GOSSIP_TRY(reportProgress(progress, 0.5 * double(column) / double(header.headings.size())));
        for (std::size_t row = 0; row < cells.size(); ++row) {
            cells[row] = grid.cell(header.row + 1 + row, column);
        }
        TableColumn values(cells);
        if (values.codeCount() > 1 || !header.headings[column].empty()) {
            table.columns.push_back(uniqueColumnName(header.headings[column], column, uses));
            table.m_columns.push_back(std::move(values));
            table.m_width = column + 1;
        }
    }
    table.findSummaryRows();
    for (TableColumn& column : table.m_columns) {
        table.replaceDittoMarks(column);
    }
    GOSSIP_TRY(table.readNumbers(usualDecimal, progressSubrange(progress, 0.5, 1.0)));
    table.makePreview(grid, header.row);
    return table;
}

/// A statistic counts only in the last rows, and only if its column does not have the word earlier. A printed record
/// repeats its header on every page.
void CsvTable::findSummaryRows()
{
    constexpr std::size_t kFooterRows = 10;
    for (const auto& [index, column] : std::views::enumerate(m_columns)) {
        std::vector<SummaryWord> words;
        for (TableColumn::Code code = 0; code < column.codeCount(); ++code) {
            words.push_back(summaryWordIn(column.text(code)));
        }
        for (std::size_t row = 0; row < rowCount(); ++row) {
            SummaryWord& word = words[column.codeOf(row)];
            const bool isInFooter = row + kFooterRows >= rowCount();
            if (word == SummaryWord::total ||
                (std::exchange(word, SummaryWord::none) != SummaryWord::none && isInFooter)) {
                m_summaryCells.emplace(row, index);
            }
        }
    }
    for (std::size_t row = 0; row < rowCount() && columns.size() > 1; ++row) {
        const auto hasItsName = [&](std::size_t index) { return cell(row, index) == columns[index]; };
        const auto all = std::views::iota(0UZ, columns.size());
        if (std::ranges::all_of(all, hasItsName) && !parseShownNumber(columns.front(), '.')) {
            m_summaryCells.emplace(row, 0);
        }
    }
}

/// A mark refers to the last value of a sample, and so passes over a subtotal. One without such a value becomes empty.
void CsvTable::replaceDittoMarks(TableColumn& column) const
{
    std::vector<bool> isMark;
    for (TableColumn::Code code = 0; code < column.codeCount(); ++code) {
        isMark.push_back(isDittoMark(column.text(code)));
    }
    if (!std::ranges::contains(isMark, true)) {
        return;
    }
    TableColumn::Code above = TableColumn::kEmpty;
    for (std::size_t row = 0; row < rowCount(); ++row) {
        const TableColumn::Code code = column.codeOf(row);
        if (isMark[code]) {
            column.setCode(row, above);
        } else if (code != TableColumn::kEmpty && !summaryCellOf(row)) {
            above = code;
        }
    }
}

Result<void> CsvTable::readNumbers(const std::string& usualDecimal, const LoadProgress& progress)
{
    const auto shareOf = [this](std::ptrdiff_t column) { return 0.5 * double(column) / double(columns.size()); };
    DecimalEvidence evidence(format.separator == ";");
    const bool isProposed = format.decimal == "auto";
    if (isProposed) {
        for (const auto& [index, column] : std::views::enumerate(m_columns)) {
            GOSSIP_TRY(reportProgress(progress, shareOf(index)));
            evidence.add(column);
        }
        ambiguousNumber = evidence.ambiguousNumber();
        const bool takesUsualSign = !ambiguousNumber.empty() && !usualDecimal.empty();
        format.decimal = takesUsualSign ? usualDecimal : std::string(1, evidence.sign());
    }
    // A sign that the user has chosen, or will be asked about, holds for every number.
    const bool isGuessed = (isProposed && ambiguousNumber.empty()) || !format.sheet.empty();
    const char sign = format.decimal.front();
    for (const auto& [index, column] : std::views::enumerate(m_columns)) {
        GOSSIP_TRY(reportProgress(progress, 0.5 + shareOf(index)));
        column.setNumbers(isGuessed ? evidence.certainNumbersOf(column, sign)
                                    : DecimalEvidence::numbersOf(column, sign));
    }
    return {};
}

/// The rows above the header do not belong to the columns, so their cells are moved together.
void CsvTable::makePreview(const CellGrid& grid, std::size_t header)
{
    constexpr std::size_t kRowsBelowHeader = 30;
    const std::size_t last = std::size_t(format.headerRow) + kRowsBelowHeader;
    const auto rowWith = [this](std::size_t number) -> std::vector<std::string>& {
        preview.resize(number);  // The preview has the empty rows too.
        return preview.back();
    };
    for (std::size_t row = 0; row < std::min(header, grid.rowCount()); ++row) {
        for (std::size_t column = 0; column < grid.filledCount(row); ++column) {
            if (!grid.cell(row, column).empty()) {
                rowWith(grid.number(row)).emplace_back(grid.cell(row, column));
            }
        }
    }
    if (header < grid.rowCount()) {
        rowWith(grid.number(header)) = columns;
    }
    for (std::size_t row = 0; row < rowCount() && rowNumber(row) <= last; ++row) {
        for (std::size_t column = 0; column < columns.size(); ++column) {
            rowWith(rowNumber(row)).emplace_back(cell(row, column));
        }
        // The cells beyond the header show that it is the wrong row.
        for (std::size_t column = m_width; column < m_rows[row].filled; ++column) {
            rowWith(rowNumber(row)).emplace_back(grid.cell(header + 1 + row, column));
        }
    }
}

bool CsvTable::isAmbiguous(std::string_view cell) const
{
    return parseShownNumber(cell, format.decimal.front()).has_value();
}

LocalizedText CsvTable::problemOf(std::size_t row) const
{
    // Workbooks do not store the empty cells at the end of a row.
    const bool isShort = sheets.empty() && m_rows[row].written < m_width;
    if (!isShort && m_rows[row].filled <= m_width) {
        return {};
    }
    return {GOSSIP_TEXT("it has %1 cells, but the table has %2 columns"),
            {std::to_string(m_rows[row].written), std::to_string(m_width)}};
}

std::optional<std::size_t> CsvTable::summaryCellOf(std::size_t row) const
{
    const auto found = m_summaryCells.find(row);
    return found == m_summaryCells.end() ? std::nullopt : std::optional(found->second);
}

std::optional<std::size_t> CsvTable::columnNamed(std::string_view name) const
{
    return findIndex(columns, name);
}

}  // namespace gossip::datasets
