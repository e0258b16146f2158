// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/column_roles.h"
#include "engine/core/spec/import_spec.h"

/// Checks the rows of a table once the roles are known. The manifest has one sample per row.
namespace gossip::datasets {

/// Empties the cells of unconfirmed numeric columns that hold a code such as -9999, and returns a warning per column.
std::vector<DataWarning> blankErrorCodes(TableRows& rows, const ColumnRoles& roles, const ImportSpec& options);

/// Fails with the row and a remedy if no row is usable, if the header is missing, if the class column holds
/// quantities, or if a numeric column has a cell that is neither missing nor a number.
Result<void> checkTableCells(const TableRows& rows, const ColumnRoles& roles, const Manifest& manifest);

/// Adds the questions about the format, time order and leaks, and the warnings about cells and columns. Fails only if
/// it is canceled.
Result<void> reviewTable(Manifest& manifest, const TableRows& rows, const ColumnRoles& roles, const DatasetSpec& spec,
                         const LoadProgress& progress);

}  // namespace gossip::datasets
