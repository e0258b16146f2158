// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <span>
#include <vector>

/// The statistics of a table's columns that a PC may tell the others, and their pooling.
namespace gossip::remote {

/// Summarizes the numbers of a column. Exact statistics would give cells away: the mean of a constant column is a cell,
/// and so is the difference between two runs whose training rows differ by one. Therefore the mean and the deviation
/// are rounded to between an eighth and a quarter of the deviation. If fewer than ten numbers differ from the most
/// frequent one, only their order of magnitude is given.
ColumnSummary summarizeColumn(std::vector<double> numbers);

/// Returns the summary of all PCs' numbers together. If there are none, the mean is 0 and the deviation 1.
ColumnSummary poolColumn(std::span<const ColumnSummary> all);

/// Returns the number that replaces missing cells on all PCs: the pooled mean, preferably of the precise summaries.
double pooledFill(std::span<const ColumnSummary> all);

}  // namespace gossip::remote
