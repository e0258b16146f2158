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
/// For a measurement whose values are spread out, it is only a note.
std::optional<DataWarning> findTargetLeakage(const LabeledRows& samples, const FeatureColumn& column);

/// Columns that are parts of the label, such as one flag for each cause of failure.
struct LabelFlags {
    std::vector<std::size_t> places;  ///< Indices of the table's columns.
    DataWarning warning;
};

/// Finds two or more flags, columns with one usual and one rare value, that each imply a class and together mark
/// most rows of those classes. Flags of the same form right beside them are included, because they were recorded in the
/// same way.
std::optional<LabelFlags> findLabelFlags(const LabeledRows& samples, std::span<const FeatureColumn> columns);

/// Returns the KL divergence in nats between an observed share and chance. For n rows, exp(−n × divergence) bounds the
/// probability of doing as well by chance (Chernoff bound).
double bernoulliDivergence(double right, double chance);

}  // namespace gossip::datasets
