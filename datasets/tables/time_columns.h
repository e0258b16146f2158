// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"

#include <cstddef>
#include <optional>
#include <vector>

/// Reads dates and times, only as exactly as is needed to put rows in order.
namespace gossip::datasets {

/// A column that tells when each row was recorded.
struct TimeColumn {
    std::size_t column = 0;
    bool hasDate = false;   ///< Also true for a number, which needs no other column.
    bool hasClock = false;  ///< True if the cells have a time of day.
    /// One value per row: seconds, or the number in the cell. A cell that cannot be read repeats the one above it.
    std::vector<double> times;
};

/// Reads a column of dates, times of day or both. Year, month and day may be in any usual order; if several orders fit,
/// the one that gives the shortest period is taken. A column of numbers counts only if its name speaks of time and it
/// either runs in one direction or holds timestamps, because "cycle time" is a measurement.
/// \param isChosen  True if the user has named the column, in which case any numbers count.
std::optional<TimeColumn> readTimeColumn(const CsvTable& table, std::size_t column, bool isChosen);

/// Returns true for cells such as 01:02.5 that have no date and jump up and down from row to row, unless the column's
/// name says that they are times of day.
bool looksLikeDuration(const CsvTable& table, const TimeColumn& time);

}  // namespace gossip::datasets
