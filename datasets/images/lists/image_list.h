// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/images/lists/file_finder.h"
#include "datasets/tables/csv_table.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Takes the classes of images from a table with one row per image.
namespace gossip::datasets {

/// A table that may name images.
struct ImageList {
    std::string name;  ///< The path in the source.
    CsvTable table;
    std::shared_ptr<const FileFinder> finder;
};

/// Returns the column that names the most images, if it does so in at least a tenth of the rows.
/// A column whose names have extensions is preferred, even if it names fewer. At most 500 evenly spaced rows are tried.
std::optional<std::size_t> findFileColumn(const ImageList& list);

/// Gives the columns of a list their roles. The settings come first, and the rest is proposed:
/// 1. The file is the column that names the most images, and the split is one with cells such as "train" and "test".
/// 2. The class, the site and the part are the columns with such names.
///    A column such as "camera" is the view, if another column names the part that has each view once.
/// 3. Other columns whose values repeat are asked about, unless the only one has to be the class.
class ListColumns {
public:
    /// Both arguments must outlive this object.
    ListColumns(const ImageList& list, const ImportSpec& options);

    [[nodiscard]] const std::vector<Column>& columns() const { return m_columns; }
    [[nodiscard]] const std::vector<Question>& questions() const { return m_questions; }
    /// Sets the class, site, part and split of the listed images and the reason of the others, and appends an unusable
    /// sample for each row that names no image. Fails if a column is missing.
    /// \param samples  One per image.
    Result<void> applyTo(std::vector<Sample>& samples) const;

private:
    using Role = Column::Role;
    struct ViewColumns {
        std::size_t view = 0;  ///< The column of Sample::view.
        std::size_t part = 0;  ///< The column of Sample::viewOf.
    };

    void assignGivenRole(Role role, const std::string& columnName);
    [[nodiscard]] std::optional<std::size_t> columnOf(Role role) const;
    [[nodiscard]] std::vector<std::size_t> repeatingColumns(std::size_t minValues, std::size_t maxValues) const;
    void proposeByNameAndCells();
    [[nodiscard]] std::optional<std::size_t> findPartColumnFor(std::size_t view) const;
    void proposeViews();
    void useViewColumns(ViewColumns views);
    void proposeClass();
    void ask(Question question, const char* key, const std::vector<std::size_t>& candidates);
    [[nodiscard]] Sample readRow(std::size_t row) const;
    [[nodiscard]] const char* reasonForUnlisted(const Sample& sample) const;
    Result<void> checkRoles() const;

    const ImageList& m_list;
    const ImportSpec& m_options;
    std::vector<Column> m_columns;
    std::vector<std::size_t> m_distinct;  ///< The number of distinct values in each column.
    std::optional<ViewColumns> m_views;
    std::vector<Question> m_questions;
    Result<void> m_status;  ///< Why the roles cannot be applied, if they cannot.
};

}  // namespace gossip::datasets
