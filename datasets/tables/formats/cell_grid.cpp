// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/cell_grid.h"

#include "datasets/common/label_names.h"
#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"

#include <algorithm>

namespace gossip::datasets {

namespace {

/// Replaces line breaks and tabs with spaces, and other control characters with a visible mark.
void appendAsOneLine(std::string& text, std::string_view cell)
{
    const auto isPrintableAscii = [](unsigned char c) { return c >= ' ' && c < 0x7F; };
    if (std::ranges::all_of(cell, isPrintableAscii)) {
        text += cell;
        return;
    }
    std::string line(cell);
    if (line.find('\n') != std::string::npos) {
        std::erase(line, '\r');  // A Windows line end becomes a single space.
    }
    std::ranges::replace_if(
        line, [](char c) { return c == '\r' || c == '\n' || c == '\t'; }, ' ');
    // With this limit nothing is cut off; the call replaces the control characters.
    text += truncateForDisplay(line, line.size());
}

}  // namespace

Result<void> CellGrid::add(std::span<const std::string> cells, std::size_t number)
{
    std::size_t filled = cells.size();
    while (filled > 0 && trimmed(cells[filled - 1]).empty()) {
        --filled;
    }
    if (filled == 0) {
        return {};
    }
    if (cells.size() > kMaxCsvColumns) {
        return tooManyColumnsError(number);
    }
    if (m_rows.size() == kMaxCsvRows) {
        return tooManyRowsError();
    }
    if (m_ends.size() + filled > kMaxCsvCells) {
        return tooManyCellsError(number);
    }
    m_rows.push_back({.firstCell = std::uint32_t(m_ends.size() - 1),
                      .number = std::uint32_t(number),
                      .filled = std::uint16_t(filled),
                      .written = std::uint16_t(cells.size())});
    for (std::size_t column = 0; column < filled; ++column) {
        if (cells[column].size() > kMaxCsvCellBytes) {
            return error(GOSSIP_TEXT("row %1, column %2 exceeds the limit of %3 bytes for a cell. Shorten it"),
                         {std::to_string(number), std::to_string(column + 1), formatCount(kMaxCsvCellBytes)});
        }
        if (m_text.size() > kMaxCsvBytes) {
            return tooMuchTextError();
        }
        appendAsOneLine(m_text, trimmed(cells[column]));
        m_ends.push_back(std::uint32_t(m_text.size()));
    }
    return {};
}

std::string_view CellGrid::cell(std::size_t row, std::size_t column) const
{
    if (column >= m_rows[row].filled) {
        return {};
    }
    const std::size_t index = m_rows[row].firstCell + column;
    return std::string_view(m_text).substr(m_ends[index], m_ends[index + 1] - m_ends[index]);
}

Error tooManyColumnsError(std::size_t row)
{
    return error(GOSSIP_TEXT("row %1 exceeds the limit of %2 columns. Save a part of the table"),
                 {std::to_string(row), formatCount(kMaxCsvColumns)});
}

Error tooManyRowsError()
{
    return error(GOSSIP_TEXT("the table exceeds the limit of %1 rows. Save a part of it"), {formatCount(kMaxCsvRows)});
}

Error tooManyCellsError(std::size_t row)
{
    return error(GOSSIP_TEXT("by row %1, the table exceeds the limit of %2 cells. Save a part of it"),
                 {std::to_string(row), formatCount(kMaxCsvCells)});
}

Error tooMuchTextError()
{
    return error(GOSSIP_TEXT("the table exceeds the limit of %1 MB of text. Save a part of it"),
                 {formatCount(kMaxCsvBytes >> 20U)});
}

}  // namespace gossip::datasets
