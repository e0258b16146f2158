// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/cell_grid.h"

#include "datasets/common/label_names.h"
#include "engine/core/text/utf8.h"

#include <algorithm>

namespace gossip::datasets {

namespace {

/// Replaces line breaks and tabs with spaces, and other control characters with a visible mark.
std::string cellAsOneLine(std::string_view cell)
{
    std::string line(cell);
    const auto isPrintableAscii = [](unsigned char c) { return c >= ' ' && c < 0x7F; };
    if (std::ranges::all_of(line, isPrintableAscii)) {
        return line;
    }
    if (line.find('\n') != std::string::npos) {
        std::erase(line, '\r');  // A Windows line end becomes a single space.
    }
    std::ranges::replace_if(
        line, [](char c) { return c == '\r' || c == '\n' || c == '\t'; }, ' ');
    // With this limit nothing is cut off; the call replaces the control characters.
    return truncateForDisplay(line, line.size());
}

}  // namespace

bool CellGrid::add(std::span<const std::string> cells, std::size_t number)
{
    std::size_t filled = cells.size();
    while (filled > 0 && trimmed(cells[filled - 1]).empty()) {
        --filled;
    }
    if (filled == 0) {
        return true;
    }
    if (cells.size() > kMaxCsvColumns || m_rows.size() == kMaxCsvRows || m_ends.size() + filled > kMaxCsvCells) {
        return false;
    }
    m_rows.push_back({.firstCell = std::uint32_t(m_ends.size() - 1),
                      .number = std::uint32_t(number),
                      .filled = std::uint16_t(filled),
                      .written = std::uint16_t(cells.size())});
    for (const std::string& text : cells.first(filled)) {
        if (text.size() > kMaxCsvCellBytes || m_text.size() > kMaxCsvBytes) {
            return false;
        }
        m_text += cellAsOneLine(trimmed(text));
        m_ends.push_back(std::uint32_t(m_text.size()));
    }
    return true;
}

std::string_view CellGrid::cell(std::size_t row, std::size_t column) const
{
    if (column >= m_rows[row].filled) {
        return {};
    }
    const std::size_t index = m_rows[row].firstCell + column;
    return std::string_view(m_text).substr(m_ends[index], m_ends[index + 1] - m_ends[index]);
}

Error tableTooLargeError(const std::string& source)
{
    return error(GOSSIP_TEXT("%1 is too large. Save a part of the table, with at most %2 rows and %3 columns"),
                 {source, std::to_string(kMaxCsvRows), std::to_string(kMaxCsvColumns)});
}

}  // namespace gossip::datasets
