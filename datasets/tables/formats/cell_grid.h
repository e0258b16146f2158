// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/preprocessing.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::datasets {

/// Limits on the size of a table. Larger tables are rejected.
inline constexpr std::size_t kMaxCsvBytes = std::size_t{1} << 30U;
inline constexpr std::size_t kMaxCsvCells = 100'000'000;
inline constexpr std::size_t kMaxCsvCellBytes = 65536;

/// The non-empty rows of a text file or a worksheet. Cells are trimmed and have no control characters.
class CellGrid {
public:
    /// Appends a row unless it is empty. Fails with the row and the limit that it would exceed.
    /// \param number  The one-based row number that a spreadsheet shows.
    Result<void> add(std::span<const std::string> cells, std::size_t number);

    [[nodiscard]] std::size_t rowCount() const { return m_rows.size(); }
    /// Cells past the end of a row are empty.
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const;
    /// Returns the one-based row number that a spreadsheet shows.
    [[nodiscard]] std::size_t number(std::size_t row) const { return m_rows[row].number; }
    /// Returns the number of cells up to the last non-empty one.
    [[nodiscard]] std::size_t filledCount(std::size_t row) const { return m_rows[row].filled; }
    /// Returns the number of cells including the empty ones that trailing separators leave.
    [[nodiscard]] std::size_t writtenCount(std::size_t row) const { return m_rows[row].written; }

private:
    struct Row {
        std::uint32_t firstCell = 0;  ///< Index into m_ends.
        std::uint32_t number = 0;
        std::uint16_t filled = 0;
        std::uint16_t written = 0;
    };
    std::string m_text;                    ///< All cells, concatenated.
    std::vector<std::uint32_t> m_ends{0};  ///< Cell i lies between the entries i and i + 1.
    std::vector<Row> m_rows;
};

/// These return the errors for the limits. Like those of CellGrid, they do not name the file.
Error tooManyColumnsError(std::size_t row);
Error tooManyRowsError();
Error tooManyCellsError(std::size_t row);
Error tooMuchTextError();

}  // namespace gossip::datasets
