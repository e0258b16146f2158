// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/table_source.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

namespace gossip::datasets {

/// The rows of all files of a scan as one table, whose columns are matched by name. The scan must outlive the object.
class TableRows {
public:
    /// Skips the files in `options.exclude`, and whatever `options.only` leaves out.
    TableRows(const TableScan& scan, const ImportSpec& options);

    [[nodiscard]] const TableFile& firstFile() const { return *m_first; }
    [[nodiscard]] const std::vector<const TableFile*>& files() const { return m_files; }
    [[nodiscard]] const std::vector<std::string>& columns() const { return m_first->table.columns; }
    [[nodiscard]] std::size_t count() const { return m_rows.size(); }
    /// Returns an index into files().
    [[nodiscard]] std::size_t fileOf(std::size_t row) const { return m_rows[row].file; }
    [[nodiscard]] const CsvTable& tableOf(std::size_t row) const { return m_files[fileOf(row)]->table; }
    /// Returns the row number that a spreadsheet shows, as text.
    [[nodiscard]] std::string numberOf(std::size_t row) const;
    [[nodiscard]] std::string nameOf(std::size_t row) const;  ///< See Sample::name.
    /// The cell is empty if the row's file lacks the column.
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const;
    /// Returns the value of a cell, or nullopt if it is not a plain number.
    [[nodiscard]] std::optional<double> number(std::size_t row, std::size_t column) const;
    /// Returns why a row is not a sample, whatever the roles: it is excluded, has the wrong number of cells, or is a
    /// total or a statistic. The text is empty for all other rows.
    [[nodiscard]] const LocalizedText& problemOf(std::size_t row) const { return m_rows[row].problem; }
    [[nodiscard]] bool hasProblem(std::size_t row) const { return !problemOf(row).text.empty(); }

    void blank(std::size_t row, std::size_t column) { m_blanked.emplace(row, column); }  ///< Makes a cell empty.

    /// Fails with a remedy if a file has no rows, if most of its rows do not fit its header, or if the columns differ.
    [[nodiscard]] Result<void> checkHeaders() const;

private:
    struct Row {
        std::size_t file = 0;    ///< Index into m_files.
        std::size_t inFile = 0;  ///< The row in that file's table.
        LocalizedText problem = {};
    };
    void addFile(const TableFile& file, const std::unordered_set<std::string>& excluded,
                 const std::set<std::string>& only);

    const TableFile* m_first;
    bool m_hasSeveralFiles;
    std::vector<const TableFile*> m_files;
    std::vector<std::vector<std::optional<std::size_t>>> m_places;  ///< For each file, where it has each column.
    std::vector<Row> m_rows;
    std::set<std::pair<std::size_t, std::size_t>> m_blanked;  ///< Pairs of a row and a column.
};

}  // namespace gossip::datasets
