// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_preprocessing.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace gossip::datasets {

/// The usable rows of a table with their labels, as input to findTargetLeakage().
struct LabeledRows {
    const CsvTable& table;
    std::span<const std::size_t> rows;
    std::span<const std::uint16_t> labels;  ///< One label per entry of `rows`.
    const std::vector<std::string>& classNames;
    std::size_t columns = 1;  ///< Number of columns tested, used to correct for multiple comparisons.
};

/// Returns a warning if a single column predicts the class of nearly all rows, or if one of its values identifies many
/// rows of one class.
/// Such a column is often filled in after the class is known (target leakage), which makes the model useless in
/// production. The test uses leave-one-out prediction and ignores what chance could produce in a small table.
std::optional<DataWarning> findTargetLeakage(const LabeledRows& samples, const FeatureColumn& column);

}  // namespace gossip::datasets
