// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/cell_grid.h"

#include "datasets/tables/csv_table.h"

namespace gossip::datasets {

bool CellGrid::add(const CsvRecord& record, std::size_t number)
{
    const std::size_t filled = record.filledCount();
    if (filled == 0) {
        if (record.size() > 1 && m_emptyRowNumbers.size() < kMaxCsvRows) {
            m_emptyRowNumbers.push_back(std::uint32_t(number));
        }
        return true;
    }
    if (m_rows.size() > kMaxCsvRows || record.size() > kMaxCsvColumns || m_ends.size() + filled > kMaxCsvCells) {
        return false;
    }
    m_rows.push_back(
        {std::uint32_t(m_ends.size()), std::uint32_t(number), std::uint16_t(filled), std::uint16_t(record.size())});
    for (std::size_t column = 0; column < filled; ++column) {
        m_text += record[column];
        m_ends.push_back(std::uint32_t(m_text.size()));
    }
    return true;
}

std::string_view CellGrid::cell(std::size_t row, std::size_t column) const
{
    if (column >= m_rows[row].filled) {
        return {};
    }
    const std::size_t place = m_rows[row].firstCell + column;
    const std::size_t start = place == 0 ? 0 : m_ends[place - 1];
    return std::string_view(m_text).substr(start, m_ends[place] - start);
}

std::size_t CellGrid::firstFilled(std::size_t row) const
{
    std::size_t column = 0;
    while (cell(row, column).empty()) {
        ++column;
    }
    return column;
}

bool CellGrid::areEqual(std::size_t row, std::size_t other) const
{
    bool equal = filledCount(row) == filledCount(other);
    for (std::size_t column = 0; equal && column < filledCount(row); ++column) {
        equal = cell(row, column) == cell(other, column);
    }
    return equal;
}

Error tableTooLargeError(const std::string& source)
{
    return error(GOSSIP_TEXT("%1 has more than %2 rows or %3 cells; save a part of the table"),
                 {source, std::to_string(kMaxCsvRows), std::to_string(kMaxCsvCells)});
}

}  // namespace gossip::datasets
