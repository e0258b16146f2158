// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"
#include "engine/learning/data/preprocessing.h"

#include <cstddef>
#include <string_view>
#include <vector>

/// Finds the row that names the columns, below titles and notes.
namespace gossip::datasets {

struct TableHeader {
    std::size_t row = 0;  ///< In the grid. It is past the end if the grid has no header.
    std::vector<std::string_view> headings =
        {};                        ///< One for each cell of the row. They point into the grid or the model.
    std::size_t knownColumns = 0;  ///< How many of the model's inputs it has.
};

/// Returns the first non-empty row at or after the one that a spreadsheet shows as \p number.
TableHeader headerAt(const CellGrid& grid, std::size_t number);

/// Returns the row with most inputs of \p trained, whose spelling its headings then take. If that is null or no row has
/// any, returns the row that names most columns before the data begin. In a header of two rows, the upper one names the
/// columns that the lower one leaves empty.
TableHeader findHeader(const CellGrid& grid, const TablePreprocessing* trained);

}  // namespace gossip::datasets
