// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/tables/table_rows.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Gives each column of a table a role. The settings come first, and these rules propose the rest, in this order:
/// 1. The split column is called "split", or most of its cells are names such as train and test.
/// 2. The site column has a word such as "site" in its name, and 2 to 64 values.
/// 3. The class column has few values. A name such as "result" is preferred, and then the last column.
/// 4. A lot column is called so, however few values it has. It is the part column.
/// 5. The product column is called so, or else its values divide a measurement into separate ranges.
/// 6. Without lots, the part column has ten or more values that repeat, and a name such as "part no" or too many for a
///    category. Or it has five or more names, none of which returns after the next one has begun.
/// 7. Dates, row numbers, identifiers, free text and constant columns are unused, unless they are confirmed.
/// 8. A column with mostly numbers is a number unless its name says that they are names. Any other is a category.
/// The site and the class are asked about unless the whole name says what the column is. The part always is,
/// but without blocking.
/// The question about the class does not block if only one name, such as "Machine failure", ends in a word for it.
/// It is not asked if only one column fits. Without a site column, categories are offered in a question that does not
/// block.
namespace gossip::datasets {

struct ColumnRoles {
    std::vector<Column> columns;
    std::vector<Question> questions = {};
    std::string timeColumn = {};  ///< The first column with dates or rising times; empty if there is none.

    /// Returns the first column with a role.
    [[nodiscard]] std::optional<std::size_t> find(Column::Role role) const;
    /// Returns the inputs, in the order of `options.columns` or else of the table.
    [[nodiscard]] std::vector<std::size_t> features(const ImportSpec& options) const;
};

/// Ignores settings that name no column.
ColumnRoles chooseColumnRoles(const TableRows& rows, const ImportSpec& options);

/// Fails if a setting names no column or one column has two roles, or if there is no class column or no feature.
Result<void> checkColumnRoles(const TableRows& rows, const ColumnRoles& roles, const ImportSpec& options);

/// Return the `--set` assignment of a key under `dataset.import`.
std::string tableSetting(const char* key, const std::string& value);
std::string tableListSetting(const char* key, const std::vector<std::string>& values);

}  // namespace gossip::datasets
