// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/io/file_tree.h"
#include "datasets/tables/column_roles.h"
#include "engine/core/result.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/data/dataset.h"

#include <span>
#include <string>
#include <vector>

/// Reads tables as training data: each row is a sample, one column holds its class, and the others are features.
/// column_roles.h has the rules that propose the roles.
/// Threading: a scan is immutable, so any thread may use it.
namespace gossip::datasets {

/// The rows of a scan with the roles of their columns. The scan must outlive it.
struct AnalyzedTable {
    TableRows rows;  ///< Without the error codes.
    ColumnRoles roles;
    std::vector<DataWarning> errorCodes;  ///< See blankErrorCodes().
};

/// Reads the .csv, .tsv and .xlsx files of \p tree. A single file is read whatever its name. Succeeds wherever there is
/// something to preview.
Result<TableScan> scanTables(const FileTree& tree, const TextFormat& format, const LoadProgress& progress);

/// Gives the columns their roles. Settings that name no column are ignored. Fails only if it is canceled.
Result<AnalyzedTable> analyzeTable(const TableScan& scan, const ImportSpec& options, const LoadProgress& progress);

/// Returns the preview of the first file and the roles of the columns.
Layout layoutOf(const AnalyzedTable& table);

/// Returns one sample per row, called "row 17", or "osaka.csv, row 17" if there are several files. Names are cleaned
/// and their spellings unified, and the rows and files in `import.exclude` are unusable. Asks about the class column,
/// sites, the part, time order, leaks and an ambiguous format. Fails, with the row and a remedy, if the files have
/// different columns, if a numeric column has other cells than numbers, or if there is no class column, feature or
/// usable row.
Result<Manifest> manifestOf(const AnalyzedTable& table, const DatasetSpec& spec, const LoadProgress& progress);

/// Sets the shape, the values, `preprocessing`, `labelColumn`, `isImputed` and `products` of \p data. The values of
/// each split are in the order of Sample::indexInSplit. Fill values and categories that \p spec does not give are
/// fitted to the training rows only, except that the products also come from the test rows. Fails if one of those rows
/// has a category that is not among those listed for its column.
/// \param samples  Those of manifestOf(), after the split.
Result<void> encodeTable(Dataset& data, const AnalyzedTable& table, const DatasetSpec& spec,
                         std::span<const Sample> samples, const LoadProgress& progress);

}  // namespace gossip::datasets
