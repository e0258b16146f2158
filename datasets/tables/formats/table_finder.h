// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// Finds the tables among the rows of a file: below preambles, above footers, and between comments.
namespace gossip::datasets {

/// The place of a table in a CellGrid.
struct FoundTable {
    std::optional<std::size_t> header;       ///< The row that names the columns.
    std::optional<std::size_t> groupHeader;  ///< In a header of two rows, the upper one.
    std::vector<std::uint32_t> rows;         ///< The data rows, ascending.
    std::size_t width = 0;                   ///< The number of cells of the typical row.
    bool isInterrupted = false;  ///< True if it ends at another header, below which the rows look like its own.
};

/// Returns the tables of a grid. They may have no data rows. Parts that repeat the same header, as in concatenated
/// logs, are one table.
///
/// \param inputs  For prediction, the columns of the model. They identify the header. A doubtful row then stays in the
/// table, so that it is answered with an error instead of being passed over.
std::vector<FoundTable> findTables(const CellGrid& grid, std::span<const std::string> inputs);

/// Returns the names in a table's header, which may be empty or equal; none if there is no header. In a header of two
/// rows, the upper row supplies missing names and tells equal ones apart.
std::vector<std::string> headerNames(const CellGrid& grid, const FoundTable& table);

}  // namespace gossip::datasets
