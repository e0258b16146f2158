// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/number_format_detection.h"
#include "datasets/tables/target_leakage.h"

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace gossip::datasets {

/// Returns a warning for each kind of cell in a numeric column that is not a plain measurement, with examples and row
/// numbers. It also warns if the decimal separator is ambiguous, or if the cells without a value belong to one class.
std::vector<DataWarning> findOddCells(const LabeledRows& samples, std::size_t column, const DetectedFormat& detected);

/// Returns a serious warning if the text column \p column holds several units, and the numbers in one of \p features
/// change their size with them.
std::optional<DataWarning> findMixedUnits(const LabeledRows& samples, std::size_t column,
                                          std::span<const FeatureColumn> features);

}  // namespace gossip::datasets
