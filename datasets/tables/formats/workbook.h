// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/tables/formats/cell_grid.h"
#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

/// Reads the cell values of an Excel workbook (.xlsx, .xlsm), as ECMA-376 Part 1, chapter 18 defines it. Formulas,
/// macros and links are never evaluated.
namespace gossip::datasets {

struct Worksheet {
    std::string name;
    CellGrid cells = {};        ///< A cell that is merged over several rows has its value in each of them.
    bool lacksResults = false;  ///< True if the results of its formulas were not saved.
};

struct Workbook {
    std::vector<Worksheet> sheets;           ///< Those that were read. There is at least one.
    std::vector<std::string> visibleSheets;  ///< The names in the whole workbook. They include those of `sheets`.
};

/// Reads the sheet called \p sheet, or all visible ones if that is empty. The input is untrusted: memory and time are
/// bounded by the limits for tables, whatever the file claims.
/// \param source  Name of the workbook in error messages.
Result<Workbook> readWorkbook(std::span<const std::uint8_t> bytes, const std::string& source, const std::string& sheet,
                              const LoadProgress& progress);

}  // namespace gossip::datasets
