// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/common/load_progress.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/row_dependence.h"
#include "datasets/tables/table_preprocessing.h"

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// Reads tables as training data: each row is a sample, one column holds its class, and the others are features.
namespace gossip::datasets {

/// The rows of a table before splitting. Feature values are computed later, because the encoding is fitted to the
/// training split.
struct TableSamples {
    std::vector<std::string> foundClasses;  ///< Numbers in numeric order, then text in alphabetical order.
    std::vector<std::string> groupNames;
    std::vector<FeatureColumn> features;  ///< Fitted to all rows; see encodeTableFeatures().

    // One entry per usable row:
    std::vector<std::size_t> sample;      ///< Index into `samples`.
    std::vector<std::string> splitNames;  ///< Value of the split column; empty if there is none.
    std::vector<std::string> lots;        ///< Rows of one lot stay in the same split; empty if there is none.
    /// Equal for duplicates, except in tables where rows can be equal by chance.
    std::vector<std::uint64_t> contentHashes;

    RowOrder order;  ///< Of all rows, like `samples`.

    // For the report:
    std::vector<ColumnReport> columns;
    /// One report per table row, named by its spreadsheet number ("row 17"), with its class, its group and any reason
    /// for excluding it.
    std::vector<SampleReport> samples;
    std::vector<DataWarning> warnings;
};

/// Reads a text file or workbook, which may be gzipped.
Result<CsvTable> readTable(const std::string& path, const TextFormat& options, const LoadProgress& progress = {});

/// Assigns a role to each column and determines which rows are usable. Classes are returned as found, without merging.
/// `spec.import` names columns, excludes columns and sets the handling of empty cells. For a split by group,
/// `spec.split.pattern` names the lot column; if it is empty, the group column is used. Fails if there is no class
/// column or no feature column.
/// \param source  Name of the table in error messages.
Result<TableSamples> analyzeTable(const CsvTable& table, const std::string& source, const DatasetSpec& spec);

}  // namespace gossip::datasets
