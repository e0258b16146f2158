// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/csv_record_reader.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::datasets {

/// The non-empty rows of a text file or a worksheet, before it is known which of them form a table.
class CellGrid {
public:
    /// Appends a row unless it is empty. Returns false if that would exceed the limits on the size of a table.
    /// \param number  The one-based row number that a spreadsheet shows.
    [[nodiscard]] bool add(const CsvRecord& record, std::size_t number);

    [[nodiscard]] std::size_t rowCount() const { return m_rows.size(); }
    /// Cells past the end of a row are empty.
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const;
    [[nodiscard]] std::size_t number(std::size_t row) const { return m_rows[row].number; }
    /// Returns the number of cells up to the last non-empty one.
    [[nodiscard]] std::size_t filledCount(std::size_t row) const { return m_rows[row].filled; }
    /// Returns the number of cells including the empty ones that trailing separators leave.
    [[nodiscard]] std::size_t writtenCount(std::size_t row) const { return m_rows[row].written; }
    /// Returns the column of a row's first non-empty cell.
    [[nodiscard]] std::size_t firstFilled(std::size_t row) const;
    [[nodiscard]] bool areEqual(std::size_t row, std::size_t other) const;
    /// Returns the numbers of the rows that were not added because they have only separators.
    [[nodiscard]] const std::vector<std::uint32_t>& emptyRowNumbers() const { return m_emptyRowNumbers; }

private:
    struct Row {
        std::uint32_t firstCell = 0;  ///< Index into m_ends.
        std::uint32_t number = 0;
        std::uint16_t filled = 0;
        std::uint16_t written = 0;
    };
    std::string m_text;                 ///< All cells, concatenated.
    std::vector<std::uint32_t> m_ends;  ///< End offset of each cell in m_text.
    std::vector<Row> m_rows;
    std::vector<std::uint32_t> m_emptyRowNumbers;
};

/// Consecutive rows of a CellGrid; `end` is exclusive.
struct RowRange {
    std::size_t begin = 0;
    std::size_t end = 0;
};

/// Returns the error for a table that exceeds the limits on rows or cells.
Error tableTooLargeError(const std::string& source);

}  // namespace gossip::datasets
