// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/measurement.h"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

/// Finds out from the cells of a column how its numbers are written.
namespace gossip::datasets {

/// Sets CsvTable::decimal and CsvTable::columnDecimals.
void detectDecimalSeparators(CsvTable& table);

/// The conventions of a numeric column, as found in all rows of a table.
struct DetectedFormat {
    NumberFormat format;
    std::string unit;  ///< The most frequent unit, to which others are converted; empty if most numbers have none.
    /// Values that are very far from the rest but vary as measurements do, in ascending order. Defects can look so.
    std::vector<double> outliers;
};

/// Finds the unit and the overload values of a column. A value is an overload if it is isolated from the others and
/// either looks like the end of a range, is repeated exactly, or is absurdly distant.
/// \param cells  All cells of the column, parsed with \p decimal.
DetectedFormat detectNumberFormat(std::span<const Measurement> cells, char decimal);

}  // namespace gossip::datasets
