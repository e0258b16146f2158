// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"

#include <cstddef>
#include <optional>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace gossip::datasets {

/// How the cells of one row compare with those of the typical row.
struct RowMatch {
    std::size_t filled = 0;
    std::size_t typical = 0;
    std::size_t foreign = 0;       ///< Cells that are unlike the rest of their column.
    std::size_t placeholders = 0;  ///< Cells such as "N/A", which are neither typical nor foreign.
    bool breaksPattern = false;    ///< True if a foreign cell is in a column of numbers or codes.
    bool hasHoles = false;         ///< True if a cell is empty that nearly all rows fill.

    [[nodiscard]] bool isData() const { return typical > foreign; }
    /// True for headers, titles, units and other rows of words.
    [[nodiscard]] bool isText() const { return breaksPattern && foreign > 3 * typical; }
};

/// Describes the typical row of a part of a file, from a sample of its rows. Headers, preambles and footers are found
/// by how they differ from it.
class RowProfile {
public:
    enum class Content {
        numbers,
        codes,       ///< Text with digits or dots: dates, serial numbers and file names.
        categories,  ///< Words that recur.
        anything
    };

    /// \param grid  Must outlive the profile.
    RowProfile(const CellGrid& grid, RowRange range);

    /// The number of cells of the typical row, up to the last filled one.
    [[nodiscard]] std::size_t width() const { return m_width; }
    [[nodiscard]] Content contentOf(std::size_t column) const;
    [[nodiscard]] bool isUsuallyFilled(std::size_t column) const;
    [[nodiscard]] bool isTypical(std::size_t row, std::size_t column) const;
    [[nodiscard]] RowMatch match(std::size_t row) const;
    /// Returns false for most data rows, at the cost of examining one cell.
    [[nodiscard]] bool mayBeText(std::size_t row) const;
    /// Returns true if more empty lines precede the row than is usual in this file.
    [[nodiscard]] bool followsGap(std::size_t row) const;
    /// Returns true if the row begins with a comment sign that is not part of a value, as it is in #DIV/0! or "#12".
    [[nodiscard]] bool isComment(std::size_t row) const;

private:
    struct Column {
        Content content = Content::anything;
        bool isUsuallyFilled = false;
        std::unordered_set<std::string_view> recurring;
    };
    [[nodiscard]] Column describeColumn(const std::vector<std::size_t>& rows, std::size_t column) const;

    const CellGrid& m_grid;
    std::size_t m_width = 0;
    std::size_t m_lineStep = 1;  ///< 2 if every other line is empty.
    std::vector<Column> m_columns;
    std::optional<std::size_t> m_patternColumn;  ///< The first column of numbers or codes.
    bool m_valuesHaveCommentSigns = false;
};

/// Returns true if the cell is a number with either decimal separator.
bool isNumericCell(std::string_view cell);

}  // namespace gossip::datasets
