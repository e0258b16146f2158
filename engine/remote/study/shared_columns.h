// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

#include <span>
#include <vector>

/// The statistics of a table's columns that a PC may tell the others, and their pooling.
namespace gossip::remote {

/// The numbers in one column of one PC's training rows, rounded so that no cell can be recovered from them.
struct ColumnSummary {
    std::uint64_t count = 0;  ///< Cells that hold a number.
    double mean = 0.0;
    double deviation = 0.0;
    bool isCoarse = false;  ///< True if `mean` and `deviation` give only the order of magnitude.

    void serialize(Archive& archive) { archive(count, mean, deviation, isCoarse); }
};

/// Summarizes the numbers of a column. Exact statistics would give cells away: the mean of a constant column is a cell,
/// and so is the difference between two runs whose training rows differ by one. Therefore the mean and the deviation
/// are rounded to between an eighth and a quarter of the deviation. If fewer than ten numbers differ from the most
/// frequent one, only their order of magnitude is given.
ColumnSummary summarizeColumn(std::vector<double> numbers);

/// Returns the summary of all PCs' numbers together. If there are none, the mean is 0 and the deviation 1.
ColumnSummary poolColumn(std::span<const ColumnSummary> all);

}  // namespace gossip::remote
