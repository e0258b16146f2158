// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
    CellGrid cells;                          ///< Of merged cells, only the first has the value.
    std::vector<std::string> visibleSheets;  ///< The names in the whole workbook. They include `name`.
};

/// Reads the sheet called \p sheet, or the first visible one if that is empty. Fails if the results of its formulas
/// were not saved. The input is untrusted: memory and time are bounded by the limits for tables, whatever the file
/// claims.
/// \param source  Name of the workbook in error messages.
Result<Worksheet> readWorkbook(std::span<const std::uint8_t> bytes, const std::string& source,
                               const std::string& sheet);

}  // namespace gossip::datasets
