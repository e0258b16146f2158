// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/label_columns.h"
#include "datasets/tables/table_columns.h"
#include "datasets/tables/time_columns.h"

#include <gossip/core/result.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace gossip::datasets {

/// The role of each column of a table.
struct ColumnRoles {
    std::vector<ColumnReport::Role> roles;  ///< One entry per column, like `stats`.
    std::vector<ColumnStats> stats;
    LabelColumns label;
    std::optional<std::size_t> group;
    std::optional<std::size_t> split;
    std::optional<std::size_t> lot;     ///< Rows with the same value in this column stay in the same split.
    std::vector<TimeColumn> times;      ///< The column that the scenario names comes first.
    std::vector<DataWarning> warnings;  ///< Assumptions made and columns excluded.

    [[nodiscard]] std::vector<std::size_t> featureColumns() const;  ///< Indices of the numeric and categorical columns.
};

/// Applies the column roles that the scenario specifies and detects the others from column names and content. Fails if
/// a named column does not exist, no column can be the class, or no feature column remains.
/// \param source  Name of the table in error messages.
Result<ColumnRoles> chooseColumnRoles(const CsvTable& table, const std::string& source, const DatasetSpec& spec);

}  // namespace gossip::datasets
