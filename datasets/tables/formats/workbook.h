// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"

#include <gossip/core/result.h>

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

/// Reads the cell values of an Excel workbook (.xlsx, .xlsm), as ECMA-376 Part 1, chapter 18 defines it. Formulas,
/// macros and links are never evaluated.
namespace gossip::datasets {

struct Worksheet {
    struct Place {
        std::uint32_t rowNumber = 0;  ///< One-based.
        std::uint32_t column = 0;     ///< Zero-based.
    };
    std::string name;
    bool isHidden = false;
    CellGrid cells;                 ///< A cell that is merged over several rows has its value in each of them.
    std::vector<Place> uncomputed;  ///< Formulas whose result was not saved, in the order of the rows.
    bool hasFractions = false;      ///< True if a number was written with a decimal point.
};

/// Returns the sheets that are not empty, or only the one called \p sheet if that is given. The input is untrusted:
/// memory and time are bounded by the limits for tables, whatever sizes the file claims.
/// \param source  Name of the workbook in error messages.
Result<std::vector<Worksheet>> readWorkbook(std::span<const std::uint8_t> bytes, const std::string& source,
                                            const std::string& sheet);

}  // namespace gossip::datasets
