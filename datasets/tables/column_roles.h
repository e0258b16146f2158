// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/tables/table_rows.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Gives each column of a table a role. The settings come first, and these rules propose the rest, in this order:
/// 1. The split column is called "split", or most of its cells are names such as train and test.
/// 2. The site column has a word such as "site" in its name, and 2 to 64 values.
/// 3. The class column has few values. A name such as "result" is preferred, then cells such as OK and NG, then a
///    column with few blanks, and then the last one. Text under a name such as "comments" is unused, and gets no role.
/// 4. A lot column is called so, however few values it has. It is the part column.
/// 5. The product column is called so, or else its values divide a measurement into separate ranges.
/// 6. Without lots, the part column has ten or more values that repeat, and a name such as "part no" or too many for a
///    category. Or it has five or more names, none of which returns after the next one has begun.
/// 7. Dates, row numbers, identifiers, free text and constant columns are unused, unless they are confirmed.
/// 8. A column with mostly numbers is a number unless its name says that they are names. Any other is a category.
///
/// The user is asked to confirm some of these proposals. A question blocks training unless it is Question::isSafe.
/// - The site is asked about unless its whole name is a word for a site. Without a site column, a safe question offers
///   the categories.
/// - The class is asked about unless only one column fits, or exactly one whole name is a word for the class. The
///   question is safe if only one name, such as "Machine failure", ends in such a word, or if none has one and only
///   one column holds verdicts.
/// - The part is always asked about, in a safe question.
namespace gossip::datasets {

/// The role of each column of a table, and the questions about the roles that were only guessed.
struct ColumnRoles {
    std::vector<Column> columns;
    std::vector<Question> questions = {};
    bool hasTimeColumn = false;  ///< True if a column holds dates or rising times.

    /// Returns the first column with a role.
    [[nodiscard]] std::optional<std::size_t> find(Column::Role role) const;
    /// Returns the inputs, in the order of `options.columns` or else of the table.
    [[nodiscard]] std::vector<std::size_t> features(const ImportSpec& options) const;
};

/// Applies the rules above. Settings that name no column of the table are ignored. Fails only if it is canceled.
Result<ColumnRoles> chooseColumnRoles(const TableRows& rows, const ImportSpec& options, const LoadProgress& progress);

/// Fails if a setting names no column or one column has two roles, or if there is no class column or no feature.
Result<void> checkColumnRoles(const TableRows& rows, const ColumnRoles& roles, const ImportSpec& options);

/// Return the `--set` assignment of a key under `dataset.import`.
std::string tableSetting(const char* key, const std::string& value);
std::string tableListSetting(const char* key, const std::vector<std::string>& values);

/// Returns the choices "Yes" and "No" of a question, each with the `--set` assignment that it makes.
std::vector<Question::Choice> yesOrNoChoices(const std::string& settingForYes, const std::string& settingForNo);

}  // namespace gossip::datasets
