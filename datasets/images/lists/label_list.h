// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/lists/file_finder.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/label_columns.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Reads one file that assigns classes to images.
namespace gossip::datasets {

/// One row of a list.
struct ListRow {
    std::string reference;  ///< The file as the list names it.
    FileMatch match;
    RowLabel label;
    std::string group;
    std::string lot;
    std::optional<Split> split;  ///< From the split column.
};

/// A list whose rows have been matched to files.
struct LabelList {
    std::string name;            ///< Path in the source.
    std::optional<Split> split;  ///< The split after which the list or its folder is named.
    std::vector<ListRow> rows;
    std::vector<ColumnReport> columns;
    TextFormat text;
    bool isEvident = false;  ///< True if its labels are known by more than having few distinct values.
    std::vector<DataWarning> warnings;
    /// Why the list gives no classes although it names images; empty if it is usable.
    LocalizedText problem;
};

/// Returns nullopt if the file does not name images. Fails if it cannot be read as a table.
Result<std::optional<LabelList>> readLabelList(std::span<const std::uint8_t> bytes, const std::string& name,
                                               const FileFinder& finder, const DatasetSpec& spec);

/// Returns true if the cells or the header of \p table show, without a look at any file, that it lists images.
bool looksLikeImageList(const CsvTable& table);

}  // namespace gossip::datasets
