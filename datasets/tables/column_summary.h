// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/table_rows.h"

#include <cstddef>
#include <span>
#include <string_view>

/// Describes a column by its name and by its cells, for the rules in column_roles.h.
namespace gossip::datasets {

/// A group of words that occur in the names of columns. `kind` has other things that a column can name, such as
/// "machine" and "operator". `code` has words such as "code" and "name", and `identifier` has "id" and "no".
enum class ColumnWord { label, site, split, part, lot, product, kind, identifier, code, date, time, remark };
/// How a name contains one of the usual words for a role, from the weakest evidence to the strongest.
enum class WordMatch { none, inside, last, whole };

/// The Column::reason of a column that is named with a ColumnWord::remark.
inline constexpr const char* kRemarksReason = GOSSIP_TEXT("it holds remarks");

/// Compares without regard to case and width, and ignores what follows an opening bracket, such as a unit.
WordMatch matchColumnName(std::string_view name, ColumnWord word);

/// Counts the cells of a column that are not blank.
struct CellSummary {
    std::size_t filled = 0;
    std::size_t distinct = 0;
    std::size_t inCategories = 0;  ///< The cells that have one of the kMaxCategories most frequent values.
    std::size_t numbers = 0;       ///< See CsvTable::number().
    /// The distinct values that are numbers or nearly so, such as "49.7 mm" or ">64".
    std::size_t distinctAmounts = 0;
    std::size_t dates = 0;         ///< Dates and times of day.
    std::size_t numericDates = 0;  ///< The numbers that can be read as a date, such as 19910108.
    std::size_t splitNames = 0;    ///< Counted only if the column has few values.
    std::size_t rises = 0;         ///< The numbers that are greater than the one before.
    std::size_t risesByOne = 0;
    std::size_t runs = 0;  ///< The stretches of equal cells.
    bool hasFractions = false;
    bool hasVerdicts = false;  ///< See holdsBothVerdicts().

    /// Returns true if most cells are numbers, or if the column has many amounts and little else.
    [[nodiscard]] bool isNumeric() const;
    /// Returns true for text whose values hardly repeat, such as serial numbers and comments.
    [[nodiscard]] bool isFreeText() const;
    /// Returns true if most cells are dates. Numbers may look like one by chance, so nearly all of them must.
    [[nodiscard]] bool isDate() const { return 2 * dates > filled || 20 * numericDates > 19 * filled; }
    /// Returns true if nearly every number is the one before it plus 1, or a greater whole number that is new.
    [[nodiscard]] bool isRowCounter() const;
    /// Returns true if more than a tenth of the cells repeat an earlier value.
    [[nodiscard]] bool hasRepeats() const { return 10 * distinct < 9 * filled; }
};

/// Counts the kinds of cells in \p column.
/// \param used  The rows to look at, in ascending order.
CellSummary summarizeCells(const TableRows& rows, std::span<const std::size_t> used, std::size_t column);

/// Returns the variance of the numbers in \p column among the rows that agree in up to two \p groupColumns, or NaN if
/// there are too few such rows to tell. Error codes are skipped.
double varianceWithin(const TableRows& rows, std::span<const std::size_t> used, std::size_t column,
                      const std::vector<std::size_t>& groupColumns);

}  // namespace gossip::datasets
