// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/measurement.h"

#include <cstddef>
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
DetectedFormat detectNumberFormat(const CsvTable& table, std::size_t column);

}  // namespace gossip::datasets
