// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
#include "datasets/tables/number_format_detection.h"
#include "datasets/tables/table_preprocessing.h"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Analyzes the content and the names of a table's columns.
namespace gossip::datasets {

inline constexpr std::size_t kMaxDistinctValues = 100'000;  ///< Distinct values are counted only up to this limit.

/// Statistics of one column, used to choose its role.
struct ColumnStats {
    std::size_t filled = 0;        ///< Number of non-empty cells.
    std::size_t missing = 0;       ///< Empty cells and, in a numeric column, other cells without a value.
    std::size_t distinct = 0;      ///< Number of distinct values, up to kMaxDistinctValues.
    bool isNumber = false;         ///< True if the cells are mostly measurements rather than text or codes such as 007.
    bool isBlank = false;          ///< True if every cell is empty or a marker such as "NA".
    bool isInteger = false;        ///< True for a numeric column of whole numbers without a unit.
    bool isCounter = false;        ///< True if the column only numbers the rows.
    std::size_t inCategories = 0;  ///< Cells that hold one of the kMaxCategories most frequent values.
    DetectedFormat numbers;        ///< Only for a numeric column.

    /// Returns true if nearly every row has its own value, as with serial numbers, times or remarks. Such a column is
    /// useless as a feature.
    [[nodiscard]] bool isIdentifier() const;
};

ColumnStats computeColumnStats(const CsvTable& table, std::size_t column);

std::vector<std::size_t> allRows(const CsvTable& table);

/// Fits a numeric column whose format is known to the given rows: its fill value (the median) and its offset. Overload
/// codes that these rows give no reason for are dropped from the format.
void fitNumbers(FeatureColumn& feature, const CsvTable& table, std::span<const std::size_t> rows);

/// Fits a column's categories and its fill value (the most frequent category) to the given rows.
void fitCategories(FeatureColumn& feature, const CsvTable& table, std::span<const std::size_t> rows);

/// Column roles that can be recognized from keywords in the column name.
enum class ColumnKeyword { label, group, split, part, time, date, identifier };
/// Returns 2 if the name is a keyword for the role, 1 if it contains one, and 0 otherwise.
int keywordScore(std::string_view name, ColumnKeyword word);

}  // namespace gossip::datasets
