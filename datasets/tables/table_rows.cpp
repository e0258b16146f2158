// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_rows.h"

#include "datasets/io/file_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <unordered_set>

namespace gossip::datasets {

namespace {

bool isFirstOfItsValue(const CsvTable& table, std::size_t row, std::size_t column)
{
    const std::string_view cell = table.cell(row, column);
    for (std::size_t earlier = 0; earlier < row; ++earlier) {
        if (table.cell(earlier, column) == cell) {
            return false;
        }
    }
    return true;
}

/// Returns true if a cell of the row says that it is a total. Words such as "average" can also be categories, so they
/// count only in the last rows, and only if the column does not have them earlier.
bool isSummaryRow(const CsvTable& table, std::size_t row)
{
    constexpr std::size_t kFooterRows = 10;
    static constexpr auto kTotals =
        std::to_array<std::string_view>({"subtotal", "grand total", "合計", "小計", "総計"});
    static constexpr auto kStatistics = std::to_array<std::string_view>(
        {"total",   "totals", "sum",   "count", "average", "avg",    "mean", "median", "min",    "max",    "minimum",
         "maximum", "std",    "stdev", "計",    "平均",    "平均値", "最小", "最大",   "最小値", "最大値", "標準偏差"});
    const bool isInFooter = row + kFooterRows >= table.rowCount();
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        const std::string_view cell = table.cell(row, column);
        const std::string word = toLowerAscii(cell.substr(0, cell.find(':')));
        if (std::ranges::find(kTotals, word) != kTotals.end()) {
            return true;
        }
        const bool isStatistic = isInFooter && std::ranges::find(kStatistics, word) != kStatistics.end();
        if (isStatistic && isFirstOfItsValue(table, row, column)) {
            return true;
        }
    }
    return false;
}

Result<void> checkRowsFitHeader(const TableFile& file)
{
    const CsvTable& table = file.table;
    if (table.rowCount() == 0) {
        return error(GOSSIP_TEXT("%1 has no rows below its header"), {file.name});
    }
    std::vector<std::size_t> misfits;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        if (!table.problemOf(row).text.empty()) {
            misfits.push_back(row);
        }
    }
    if (2 * misfits.size() > table.rowCount()) {
        const std::size_t misfit = misfits.front();
        return error(
            GOSSIP_TEXT("%1: most rows do not have as many cells as row %2. Row %3 is an example: %4. Add any missing "
                        "name, such as that of a first column with row names, or set the header row "
                        "(dataset.import.header_row) to the row that names all columns"),
            {file.name, std::to_string(table.format.headerRow), std::to_string(table.rowNumber(misfit)),
             table.problemOf(misfit)});
    }
    if (table.columns.size() < 2) {
        return error(GOSSIP_TEXT("%1 has only one column. Save it with commas, semicolons or tabs between the cells"),
                     {file.name});
    }
    return {};
}

Result<void> checkHasColumnsOf(const TableFile& file, const TableFile& other)
{
    for (const std::string& name : other.table.columns) {
        if (!file.table.columnNamed(name)) {
            return error(
                GOSSIP_TEXT(
                    "%1 lacks the column \"%2\", which %3 has. Keep only tables with the same columns in the folder"),
                {file.name, name, other.name});
        }
    }
    return {};
}

}  // namespace

TableRows::TableRows(const TableScan& scan, const ImportSpec& options)
    : m_first(&scan.files.front()),
      m_hasSeveralFiles(scan.files.size() > 1)
{
    const std::unordered_set<std::string> excluded = excludedNames(options);
    for (const TableFile& file : scan.files) {
        if (!excluded.contains(file.name)) {
            addFile(file, excluded, options.only);
        }
    }
}

void TableRows::addFile(const TableFile& file, const std::unordered_set<std::string>& excluded,
                        const std::set<std::string>& only)
{
    const std::size_t rowsBefore = count();
    m_files.push_back(&file);
    for (std::size_t row = 0; row < file.table.rowCount(); ++row) {
        m_rows.push_back({.file = m_files.size() - 1, .inFile = row, .problem = file.table.problemOf(row)});
        const std::string name = nameOf(count() - 1);
        if (!only.empty() && !only.contains(name)) {
            m_rows.pop_back();
        } else if (excluded.contains(name)) {
            m_rows.back().problem = {GOSSIP_TEXT("excluded manually"), {}};
        } else if (isSummaryRow(file.table, row)) {
            m_rows.back().problem = {GOSSIP_TEXT("it is a total or a statistic of other rows"), {}};
        }
    }
    if (!only.empty() && count() == rowsBefore) {
        m_files.pop_back();
        return;
    }
    m_first = m_files.front();
    m_places.emplace_back();
    for (const std::string& name : columns()) {
        m_places.back().push_back(file.table.columnNamed(name));
    }
}

std::string TableRows::numberOf(std::size_t row) const
{
    return std::to_string(tableOf(row).rowNumber(m_rows[row].inFile));
}

std::string TableRows::nameOf(std::size_t row) const
{
    if (m_hasSeveralFiles) {
        return m_files[fileOf(row)]->name + ", row " + numberOf(row);
    }
    return "row " + numberOf(row);
}

std::string_view TableRows::cell(std::size_t row, std::size_t column) const
{
    const std::optional<std::size_t> place = m_places[fileOf(row)][column];
    if (!place || m_blanked.contains({row, column})) {
        return {};
    }
    return tableOf(row).cell(m_rows[row].inFile, *place);
}

std::optional<double> TableRows::number(std::size_t row, std::size_t column) const
{
    return parsePlainNumber(cell(row, column), tableOf(row).format.decimal);
}

Result<void> TableRows::checkHeaders() const
{
    for (const TableFile* file : m_files) {
        GOSSIP_TRY(checkRowsFitHeader(*file));
        GOSSIP_TRY(checkHasColumnsOf(*file, *m_first));
        GOSSIP_TRY(checkHasColumnsOf(*m_first, *file));
    }
    return {};
}

}  // namespace gossip::datasets
