// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "engine/core/result.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Describes how the cells of a table become a model's inputs, in training and in prediction alike.
namespace gossip::datasets {

inline constexpr std::size_t kMaxProducts = 256;  ///< Takes the place of kMaxCategories for the product column.

/// Returns true if a cell of a number or a category has no value. In a category, a marker such as "-" is a value.
bool isMissingCell(std::string_view cell, Column::Role role);

/// Returns true for the numbers that instruments write instead of a result, such as -9999 and 65535. They can also be
/// real values, so they are distrusted only far from the others.
bool isErrorCode(double number);

/// An input column and its encoding: one value for a number, or a one-hot vector for a category.
struct FeatureColumn {
    std::string name;
    std::vector<std::string> categories = {};  ///< Sorted; empty for a numeric column.
    bool hasOthers = false;                    ///< True if there is an extra slot for all other categories.
    double usual = 0.0;                        ///< Fill value for empty cells: a number or a category index.
    /// The offset is subtracted in double precision, because the model's input is a float and would lose small
    /// differences between large numbers. It is 0 for most columns.
    double offset = 0.0;

    [[nodiscard]] bool isNumeric() const { return categories.empty(); }
    /// Returns the number of model inputs that the column takes.
    [[nodiscard]] std::size_t width() const
    {
        if (isNumeric()) {
            return 1;
        }
        return hasOthers ? categories.size() + 1 : categories.size();
    }
    /// Returns the cell's number or category index; an unknown category gives categories.size(). Returns nullopt for an
    /// empty cell and for a cell of a numeric column that is not a plain number.
    [[nodiscard]] std::optional<double> read(std::string_view cell, std::string_view decimal) const;
    /// Appends width() values for a result of read().
    void encode(std::optional<double> value, std::vector<float>& values) const;
};

/// Describes how table rows are converted to samples. It is stored as JSON in the run folder and the model file:
///
///     {"kind": "table", "decimal": ".", "header_row": 1,
///      "columns": [{"name": "Torque", "usual": 40.1},
///                  {"name": "Type", "categories": ["H", "L", "M"], "others": false, "usual": 1}]}
///
/// Where they apply, a column also has "offset", and the table "site_column", "product_column" and "label_column".
struct TablePreprocessing {
    std::vector<FeatureColumn> columns;
    std::string decimal = ".";       ///< Applies to a new file only if its own decimal sign is ambiguous.
    int headerRow = 1;               ///< Applies to a new file only if its first row does not name the columns.
    std::string siteColumn = {};     ///< Empty if there is none. A new file need not have it.
    std::string productColumn = {};  ///< One of `columns`, or empty.
    std::string labelColumn = {};    ///< A new file that has it can be checked against its classes.

    [[nodiscard]] std::size_t width() const;  ///< Number of values per sample.
};

std::string toJson(const TablePreprocessing& preprocessing);
/// Parses and validates untrusted JSON written by toJson().
Result<TablePreprocessing> parseTablePreprocessing(std::string_view json);

}  // namespace gossip::datasets
