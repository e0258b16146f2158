// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/row_profile.h"

#include "datasets/tables/csv_table.h"
#include "datasets/tables/formats/row_words.h"

#include <algorithm>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kProfiledRows = 300;

bool isCodeCell(std::string_view cell)
{
    const std::size_t dot = cell.find('.');
    return cell.find_first_of("0123456789") != std::string_view::npos ||
           (dot != std::string_view::npos && dot + 1 < cell.size() && cell[dot + 1] != ' ');
}

/// Returns rows from all over the range, without obvious comments. Equal rows count once, so that a repeated header
/// does not become typical.
std::vector<std::size_t> sampleDistinctRows(const CellGrid& grid, RowRange range)
{
    constexpr std::size_t kPrime = 7919;  // Varies the stride, which could otherwise match the period of the file.
    const std::size_t size = range.end - range.begin;
    const std::size_t count = std::min(size, kProfiledRows);
    std::vector<std::size_t> rows;
    std::unordered_set<std::string> seen;
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t row = range.begin + i * size / count + i * kPrime % (size / count);
        const std::string_view first = grid.cell(row, 0);
        if (startsWithCommentSign(first) && (grid.filledCount(row) == 1 || first.find(' ') <= 2)) {
            continue;
        }
        std::string text;
        for (std::size_t column = 0; column < grid.filledCount(row); ++column) {
            text.append(grid.cell(row, column)).push_back('\n');
        }
        if (seen.insert(std::move(text)).second) {
            rows.push_back(row);
        }
    }
    return rows;
}

std::size_t heaviestKey(const std::map<std::size_t, std::size_t>& weights)
{
    const auto found = std::ranges::max_element(weights, {}, [](const auto& each) { return each.second; });
    return found == weights.end() ? 1 : found->first;
}

}  // namespace

bool isNumericCell(std::string_view cell)
{
    return parseCellNumber(cell, '.') || parseCellNumber(cell, ',');
}

RowProfile::RowProfile(const CellGrid& grid, RowRange range) : m_grid(grid)
{
    std::vector<std::size_t> rows = sampleDistinctRows(grid, range);
    std::map<std::size_t, std::size_t> cellsByWidth;
    std::map<std::size_t, std::size_t> steps;
    for (const std::size_t row : rows) {
        cellsByWidth[grid.filledCount(row)] += grid.filledCount(row);
        ++steps[row == 0 ? 1 : grid.number(row) - grid.number(row - 1)];
    }
    m_width = heaviestKey(cellsByWidth);
    m_lineStep = heaviestKey(steps);
    std::erase_if(rows, [&](std::size_t row) { return grid.filledCount(row) < m_width; });
    // Where most rows have values, a word that recurs in rows of names does not become a category.
    const auto isMereWords = [&grid](std::size_t row) {
        std::size_t column = 0;
        while (column < grid.filledCount(row) && !isCodeCell(grid.cell(row, column))) {
            ++column;
        }
        return column == grid.filledCount(row);
    };
    if (std::size_t(std::ranges::count_if(rows, isMereWords)) * 2 < rows.size()) {
        std::erase_if(rows, isMereWords);
    }
    const std::size_t widest = cellsByWidth.empty() ? 0 : cellsByWidth.rbegin()->first;
    for (std::size_t column = 0; column < widest; ++column) {
        m_columns.push_back(describeColumn(rows, column));
        if (!m_patternColumn && m_columns.back().content <= Content::codes) {
            m_patternColumn = column;
        }
    }
    const auto marked = std::ranges::count_if(rows, [&](auto row) { return startsWithCommentSign(grid.cell(row, 0)); });
    m_valuesHaveCommentSigns = marked > 1 && std::size_t(marked) * 2 > rows.size();
}

RowProfile::Column RowProfile::describeColumn(const std::vector<std::size_t>& rows, std::size_t column) const
{
    constexpr std::size_t kRareAmongCodes = 20;
    std::unordered_map<std::string_view, std::size_t> counts;
    std::size_t filled = 0;
    std::size_t numbers = 0;
    std::size_t codes = 0;
    for (const std::size_t row : rows) {
        if (const std::string_view cell = m_grid.cell(row, column); !cell.empty()) {
            ++filled;
            ++counts[cell];
            numbers += isNumericCell(cell) ? 1 : 0;
            codes += isCodeCell(cell) ? 1 : 0;
        }
    }
    Column described;
    described.isUsuallyFilled = filled * 5 >= rows.size() * 4;
    if (numbers > 0 && numbers * 2 >= filled) {
        described.content = Content::numbers;
        return described;
    }
    const bool holdsCodes = codes > 1 && codes * 3 >= filled * 2;
    std::size_t recurring = 0;
    for (const auto& [cell, count] : counts) {
        if (count > 1 && (!holdsCodes || count * kRareAmongCodes >= filled)) {
            described.recurring.insert(cell);
            recurring += count;
        }
    }
    described.content = holdsCodes                                 ? Content::codes
                        : recurring > 0 && recurring * 2 >= filled ? Content::categories
                                                                   : Content::anything;
    return described;
}

RowProfile::Content RowProfile::contentOf(std::size_t column) const
{
    return column < m_columns.size() ? m_columns[column].content : Content::anything;
}

bool RowProfile::isUsuallyFilled(std::size_t column) const
{
    return column < m_columns.size() && m_columns[column].isUsuallyFilled;
}

bool RowProfile::isTypical(std::size_t row, std::size_t column) const
{
    const std::string_view cell = m_grid.cell(row, column);
    const Content content = contentOf(column);
    if (content == Content::numbers) {
        return isNumericCell(cell);
    }
    return (content == Content::codes && isCodeCell(cell)) ||
           (content != Content::anything && m_columns[column].recurring.contains(cell));
}

RowMatch RowProfile::match(std::size_t row) const
{
    RowMatch match;
    const std::size_t cells = m_grid.filledCount(row);
    match.hasHoles = cells < m_width;
    for (std::size_t column = 0; column < cells; ++column) {
        const std::string_view cell = m_grid.cell(row, column);
        if (cell.empty()) {
            match.hasHoles = match.hasHoles || isUsuallyFilled(column);
            continue;
        }
        ++match.filled;
        if (isTypical(row, column)) {
            ++match.typical;
        } else if (standsForValue(cell)) {
            ++match.placeholders;
        } else if (contentOf(column) != Content::anything) {
            ++match.foreign;
            match.breaksPattern = match.breaksPattern || contentOf(column) <= Content::codes;
        }
    }
    return match;
}

bool RowProfile::mayBeText(std::size_t row) const
{
    return m_patternColumn && (!isTypical(row, *m_patternColumn) || m_grid.filledCount(row) < m_width);
}

bool RowProfile::followsGap(std::size_t row) const
{
    return row > 0 && m_grid.number(row) - m_grid.number(row - 1) > m_lineStep;
}

bool RowProfile::isComment(std::size_t row) const
{
    const std::string_view first = m_grid.cell(row, 0);
    if (!startsWithCommentSign(first)) {
        return false;
    }
    const std::size_t cells = m_grid.filledCount(row);
    if (standsForValue(first) && first.find_first_not_of("#-=*. ") != std::string_view::npos) {
        return false;
    }
    if (cells == 1 && m_width > 1) {
        return true;
    }
    const bool isOverflow = first.size() > 2 && first.find_first_not_of('#') == std::string_view::npos;
    const bool isNumbering = first.size() > 1 && first.find_first_not_of("0123456789", 1) == std::string_view::npos &&
                             contentOf(0) != Content::numbers;
    const bool recurs = !m_columns.empty() && m_columns.front().recurring.contains(first);
    const bool mayBeValue = isOverflow || isNumbering || recurs || m_valuesHaveCommentSigns;
    return !mayBeValue || cells * 2 < m_width || match(row).typical == 0;
}

}  // namespace gossip::datasets
