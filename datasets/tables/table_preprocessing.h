// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/measurement.h"

#include <gossip/core/result.h>

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::datasets {

/// An input column and its encoding: one value for a number, or a one-hot vector for a category.
struct FeatureColumn {
    std::string name;
    std::size_t place = 0;                ///< Column index in the imported table.
    std::vector<std::string> categories;  ///< Sorted alphabetically; empty for a numeric column.
    bool hasOthers = false;               ///< True if there is an extra slot for all other categories.
    double usual = 0.0;                   ///< Fill value for empty cells: a number or a category index.
    NumberFormat format;                  ///< Only for a numeric column, like the next two.
    std::string unit;  ///< The unit of `usual` and of the model's input; empty if the numbers have none.
    /// Is subtracted in double precision, because the model's input is a float and would lose small differences between
    /// large numbers. It is 0 for most columns.
    double offset = 0.0;
    bool isPartOfLabel = false;  ///< See ColumnReport::isPartOfLabel.

    [[nodiscard]] std::size_t width() const { return categories.empty() ? 1 : categories.size() + (hasOthers ? 1 : 0); }
    /// Returns the cell's number or category index; an unknown category gives categories.size(). Returns nullopt for an
    /// empty cell and for a cell of a numeric column that has no value.
    [[nodiscard]] std::optional<double> read(std::string_view cell) const;
};

/// Describes how table rows are converted to samples. It is stored as JSON in the run folder and the model file:
///
///     {"kind": "table", "text": {"encoding": "UTF-8", "separator": ",", "decimal": ".", "header": "yes"},
///      "columns": [{"name": "Torque", "place": 6, "units": {"Nm": 1}, "unit": "Nm", "usual": 40.1},
///                  {"name": "Type", "place": 2, "categories": ["H", "L", "M"], "others": false, "usual": 1}]}
///
/// Where they apply, a column also has "decimal" (if it differs from the table's), "offset", "overloads" and
/// "part_of_label".
struct TablePreprocessing {
    /// Format of the training table. What is "auto" is detected in each file, as in models that several sites share.
    TextFormat text;
    std::vector<FeatureColumn> columns;
    bool hasPlaces = true;  ///< If false, the JSON has no "place", and columns are found only by name.

    [[nodiscard]] std::size_t width() const;  ///< Number of values per sample.
    /// Returns the indices of the feature columns in another table. Fails if one is missing.
    [[nodiscard]] Result<std::vector<std::size_t>> columnIndicesIn(const CsvTable& table) const;
    /// Adopts the decimal separators that the cells of \p table prove, since another program may have saved it. Where
    /// they prove nothing, those of the training table stay, unless the ones that the file suggests give numbers nearer
    /// to the usual values. \p places is the result of columnIndicesIn().
    void adaptDecimalsTo(const CsvTable& table, std::span<const std::size_t> places);
    /// Encodes the given rows as rows × width() values. \p places is the result of columnIndicesIn().
    [[nodiscard]] std::vector<float> encodeRows(const CsvTable& table, std::span<const std::size_t> places,
                                                std::span<const std::size_t> rows) const;
};

std::string toJson(const TablePreprocessing& preprocessing);
/// Parses and validates untrusted JSON written by toJson().
Result<TablePreprocessing> parseTablePreprocessing(std::string_view json);

}  // namespace gossip::datasets
