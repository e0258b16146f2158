// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_roles.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Finds rows that are not independent of each other: repeated measurements of one part, and neighbors in time. Both
/// show in numeric columns that differ much less between such rows than between distant rows of the same class and
/// site. So a table that is merely sorted by class, by site or by one of its columns has no such rows.
namespace gossip::datasets {

/// Returns the column that names parts with several rows that are alike, if there is one.
std::optional<std::size_t> findPartColumn(const CsvTable& table, const ColumnRoles& roles);

/// Returns a serious warning if identifiers such as S07_3 show that several rows belong to one part.
std::optional<DataWarning> findPartsInIdentifiers(const CsvTable& table, const ColumnRoles& roles);

/// Returns a serious warning if many rows of a class are almost equal to a few others, as after oversampling.
std::optional<DataWarning> findNearDuplicateRows(const CsvTable& table, const ColumnRoles& roles);

/// The order of a table's rows in time.
struct RowOrder {
    std::vector<std::size_t> ranks;  ///< One entry per row; all differ, and the earliest row has 0.
    std::string column;              ///< The time column; empty if the order is that of the file.
    bool isSeries = false;           ///< True if neighbors in this order are alike.
};

/// Orders the rows by ColumnRoles::times or, if only that shows a time series or there are no times, as in the file.
/// \param isChosen  True if the user has named the time column, whose order then holds in any case.
RowOrder findRowOrder(const CsvTable& table, const ColumnRoles& roles, bool isChosen);

}  // namespace gossip::datasets
