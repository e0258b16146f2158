// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/row_check.h"

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Converts table cells to network inputs, for both training and prediction.
namespace gossip::datasets {

/// Fills in the feature values and `preprocessing` of a dataset that has already been split. Fill values and categories
/// that \p options does not give are fitted to the training split only. Fails if a training row has a category that is
/// not among those listed for its column.
/// \param columns  See TableSamples::features.
/// \param samples  One report per table row, with its split.
Result<void> encodeTableFeatures(Dataset& data, const CsvTable& table, const std::vector<FeatureColumn>& columns,
                                 const std::vector<SampleReport>& samples, const ImportSpec& options);

/// Table rows encoded for prediction. Each list but the notes has one entry per row.
struct PreparedRows {
    LabeledSamples samples;                 ///< All labels are 0.
    std::vector<std::size_t> rowNumbers;    ///< As in a spreadsheet.
    std::vector<LocalizedText> rejections;  ///< Why the row must get no prediction; empty if it may get one.
    std::vector<LocalizedText> warnings;    ///< Why its prediction may be unreliable; empty if there is no reason.
    std::vector<LocalizedText> notes;  ///< About the whole file, above all which of its rows and sheets are skipped.
};

/// Encodes the rows of another table exactly like the training data, one sample per row and in order, and checks them
/// with checkRow().
/// The text is read in the training table's format unless automatic detection interprets more cells, since another
/// program may have saved it. Columns are matched by name, or by position if there is no header. Empty cells get the
/// fill values.
/// \param preprocessing  See Dataset::preprocessing; untrusted.
/// \param source  Name of the table in error messages.
Result<PreparedRows> applyTablePreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> bytes,
                                             const std::string& source, const InputStatistics& training = {});

}  // namespace gossip::datasets
