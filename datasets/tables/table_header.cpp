// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_header.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/cell_numbers.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

namespace gossip::datasets {

namespace {

constexpr std::size_t kSearchedRows = 200;

bool isAnyNumber(std::string_view cell)
{
    return parseShownNumber(cell, '.') || parseShownNumber(cell, ',');
}

bool hasAnyDigit(std::string_view cell)
{
    return std::ranges::any_of(cell, isAsciiDigit);
}

std::vector<std::string_view> writtenCellsOf(const CellGrid& grid, std::size_t row)
{
    std::vector<std::string_view> cells;
    for (std::size_t column = 0; column < grid.writtenCount(row); ++column) {
        cells.push_back(grid.cell(row, column));
    }
    return cells;
}

std::size_t countFilledCells(const CellGrid& grid, std::size_t row)
{
    return grid.writtenCount(row) - std::size_t(std::ranges::count(writtenCellsOf(grid, row), ""));
}

/// A heading that spans several columns leaves a gap to its right, which the row below fills with their names. A title
/// does so too, but it is alone in its row.
std::vector<std::string_view> headingsOf(const CellGrid& grid, std::size_t row)
{
    std::vector<std::string_view> headings = writtenCellsOf(grid, row);
    if (row == 0 || grid.number(row - 1) + 1 != grid.number(row) || countFilledCells(grid, row - 1) < 2) {
        return headings;
    }
    bool fillsGap = false;
    for (std::size_t column = 1; column < headings.size(); ++column) {
        const bool isGap = grid.cell(row - 1, column).empty() && !grid.cell(row - 1, column - 1).empty();
        fillsGap = fillsGap || (isGap && !headings[column].empty() && !headings[column - 1].empty());
    }
    headings.resize(std::max(headings.size(), fillsGap ? grid.filledCount(row - 1) : 0));
    for (std::size_t column = 0; fillsGap && column < headings.size(); ++column) {
        if (headings[column].empty()) {
            headings[column] = grid.cell(row - 1, column);
        }
    }
    return headings;
}

/// What the rows of data look like, judged by the second half of the first rows.
class TableBody {
public:
    explicit TableBody(const CellGrid& grid) : m_grid(grid), m_end(std::min(grid.rowCount(), kSearchedRows))
    {
        std::vector<std::size_t> widths;
        for (std::size_t row = m_end / 2; row < m_end; ++row) {
            widths.push_back(countFilledCells(grid, row));
            m_columns = std::max(m_columns, grid.filledCount(row));
        }
        std::ranges::sort(widths);
        m_usualWidth = widths[widths.size() / 2];
        findMarkedColumns();
        if (m_marked.empty()) {  // A list of images has no numbers, but its file names have digits.
            m_isMark = hasAnyDigit;
            findMarkedColumns();
        }
    }

    [[nodiscard]] bool isWide(std::size_t row) const { return 2 * countFilledCells(m_grid, row) > m_usualWidth; }

    [[nodiscard]] bool holdsData(std::size_t row) const
    {
        const auto isMarked = [&](std::size_t column) { return m_isMark(m_grid.cell(row, column)); };
        return m_marked.empty() || 2 * std::size_t(std::ranges::count_if(m_marked, isMarked)) > m_marked.size();
    }

    /// Counts the different names above the data. A text with a colon is the label of a note, such as "Inspector:".
    [[nodiscard]] std::size_t countNames(std::span<const std::string_view> headings) const
    {
        std::set<std::string_view> names;
        for (const std::string_view cell : headings.first(std::min(headings.size(), m_columns))) {
            if (!isBlank(cell) && !isAnyNumber(cell) && !cell.ends_with(':') && !cell.ends_with("：")) {
                names.insert(cell);
            }
        }
        return names.size();
    }

private:
    void findMarkedColumns()
    {
        for (std::size_t column = 0; column < m_columns; ++column) {
            std::size_t marks = 0;
            for (std::size_t row = m_end / 2; row < m_end; ++row) {
                marks += std::size_t(m_isMark(m_grid.cell(row, column)));
            }
            if (marks > 0 && 2 * marks >= m_end - m_end / 2) {
                m_marked.push_back(column);
            }
        }
    }

    const CellGrid& m_grid;
    std::size_t m_end;
    std::size_t m_columns = 0;
    std::size_t m_usualWidth = 0;
    bool (*m_isMark)(std::string_view) = isAnyNumber;  ///< What tells a cell of data from a name.
    std::vector<std::size_t> m_marked;                 ///< The columns in which most cells are such marks.
};

/// Gives the headings that differ from a name of \p trained only by case or width that name.
void respellHeadings(std::vector<std::string_view>& headings, const TablePreprocessing& trained)
{
    const std::set present(headings.begin(), headings.end());
    std::map<std::string, std::string_view> absent;
    const auto add = [&](const std::string& name) {
        if (!name.empty() && !present.contains(name)) {
            absent.emplace(foldCaseAndWidth(name), name);
        }
    };
    std::ranges::for_each(trained.columns, add, &FeatureColumn::name);
    add(trained.siteColumn);
    add(trained.labelColumn);
    for (std::string_view& heading : headings) {
        const auto found = absent.find(foldCaseAndWidth(heading));
        if (found != absent.end() && !std::ranges::contains(trained.columns, heading, &FeatureColumn::name)) {
            heading = found->second;
        }
    }
}

TableHeader findRowWithInputs(const CellGrid& grid, const TablePreprocessing& trained)
{
    TableHeader best;
    const std::size_t end = std::min(grid.rowCount(), kSearchedRows);
    for (std::size_t row = 0; row < end && best.knownColumns < trained.columns.size(); ++row) {
        std::vector<std::string_view> headings = headingsOf(grid, row);
        respellHeadings(headings, trained);
        const auto isPresent = [present = std::set(headings.begin(), headings.end())](const FeatureColumn& input) {
            return present.contains(input.name);
        };
        if (const auto count = std::size_t(std::ranges::count_if(trained.columns, isPresent));
            count > best.knownColumns) {
            best = {.row = row, .headings = std::move(headings), .knownColumns = count};
        }
    }
    return best;
}

}  // namespace

TableHeader headerAt(const CellGrid& grid, std::size_t number)
{
    std::size_t row = 0;
    while (row < grid.rowCount() && grid.number(row) < number) {
        ++row;
    }
    return row < grid.rowCount() ? TableHeader{row, writtenCellsOf(grid, row)} : TableHeader{row};
}

TableHeader findHeader(const CellGrid& grid, const TablePreprocessing* trained)
{
    if (TableHeader header = trained ? findRowWithInputs(grid, *trained) : TableHeader();
        header.knownColumns > 0 || grid.rowCount() == 0) {
        return header;
    }
    const TableBody body(grid);
    std::size_t row = 0;
    while (!body.isWide(row)) {  // This ends, because a row of the usual width is wide.
        ++row;
    }
    TableHeader best{row, headingsOf(grid, row)};
    for (++row; row < std::min(grid.rowCount(), kSearchedRows) && !body.holdsData(row); ++row) {
        if (TableHeader next{row, headingsOf(grid, row)};
            body.countNames(next.headings) > body.countNames(best.headings)) {
            best = std::move(next);
        }
    }
    return best;
}

}  // namespace gossip::datasets
