// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/tables/csv_table.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Finds and reads the labels of a table or an image list.
namespace gossip::datasets {

inline constexpr std::size_t kMaxTableClasses = 1000;

/// One column of class names, or adjacent one-hot columns, each of which is named after its class.
struct LabelColumns {
    std::size_t first = 0;
    std::size_t last = 0;

    [[nodiscard]] bool isOneHot() const { return last > first; }
    [[nodiscard]] bool contains(std::size_t column) const { return column >= first && column <= last; }
};

/// Returns the value of `dataset.import.label_column` that selects \p columns: a name, or "first..last".
std::string labelColumnsName(const CsvTable& table, LabelColumns columns);
/// Returns the same for the columns of a report, or an empty string if none holds the classes.
std::string labelColumnsName(const std::vector<ColumnReport>& columns);
/// The inverse of labelColumnsName(). Returns nullopt if the table has no such columns.
std::optional<LabelColumns> findLabelColumns(const CsvTable& table, const std::string& name);

/// The result of detectLabelColumns().
struct LabelChoice {
    LabelColumns columns;
    bool isEvident = false;  ///< True if names or values suggest labels, and not only the number of distinct values.
    std::optional<DataWarning> ambiguity = {};  ///< Present if other columns are as plausible.
};

/// Chooses the likeliest label columns. Among equals that is the last one of a table and the first one of a list.
/// Returns nullopt if no column can hold classes.
/// \param taken  True for each column that has another role.
std::optional<LabelChoice> detectLabelColumns(const CsvTable& table, const std::vector<bool>& taken, SourceKind kind);

/// The class of a row, or the reason why it has none.
struct RowLabel {
    std::string name;
    const char* problem = nullptr;  ///< One of the reasons in labels.h if `name` is empty.
};

/// \param blankClass  See blankClassName().
RowLabel readRowLabel(const CsvTable& table, std::size_t row, LabelColumns columns, const std::string& blankClass);

}  // namespace gossip::datasets
