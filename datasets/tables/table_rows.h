// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/csv_table.h"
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

struct TableFile {
    std::string name;  ///< Relative to the source.
    CsvTable table;
};

/// The cells of all tables of a source.
struct TableScan {
    std::vector<TableFile> files;  ///< At least one, sorted by name.
};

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
    /// Returns a number below codeCount() that is equal for equal cells. It is TableColumn::kEmpty for an empty cell,
    /// and if the row's file lacks the column.
    [[nodiscard]] TableColumn::Code code(std::size_t row, std::size_t column) const
    {
        const Place& place = m_places[column][fileOf(row)];
        const TableColumn::Code own = place.cells ? place.cells->codeOf(m_rows[row].inFile) : TableColumn::kEmpty;
        return place.codes.empty() ? own : place.codes[own];
    }
    [[nodiscard]] std::size_t codeCount(std::size_t column) const { return m_codeCounts[column]; }
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const
    {
        const TableColumn* cells = filledColumn(row, column);
        return cells ? cells->text(cells->codeOf(m_rows[row].inFile)) : std::string_view();
    }
    /// See CsvTable::number(). As a call, returning its result would cost more than finding it.
    [[nodiscard, gnu::always_inline]] std::optional<double> number(std::size_t row, std::size_t column) const
    {
        const TableColumn* cells = filledColumn(row, column);
        return cells ? cells->numberAt(m_rows[row].inFile) : std::nullopt;
    }
    /// Returns why a row is not a sample, whatever the roles: it is excluded, has the wrong number of cells, or is a
    /// total or a statistic. The text is empty for all other rows.
    [[nodiscard]] const LocalizedText& problemOf(std::size_t row) const { return m_problems[m_rows[row].problem]; }
    [[nodiscard]] bool hasProblem(std::size_t row) const { return m_rows[row].problem != 0; }

    /// Makes a cell empty, and with it all that equal it in its column and file.
    void blank(std::size_t row, std::size_t column);

    /// Fails with a remedy if a file has no rows, if most of its rows do not fit its header, or if the columns differ.
    [[nodiscard]] Result<void> checkHeaders() const;

private:
    struct Row {
        std::uint32_t file = 0;     ///< Index into m_files.
        std::uint32_t inFile = 0;   ///< The row in that file's table.
        std::uint32_t problem = 0;  ///< Index into m_problems.
    };
    /// One column of one file.
    struct Place {
        const TableColumn* cells = nullptr;  ///< Null if the file lacks the column.
        std::vector<TableColumn::Code> codes =
            {};  ///< The code() for each of its own codes; empty if they are the same.
    };

    void addFile(const TableFile& file, const std::unordered_set<std::string>& excluded,
                 const std::set<std::string>& only);
    void addColumn(const std::string& name);
    /// Returns null if the cell is empty.
    [[nodiscard]] const TableColumn* filledColumn(std::size_t row, std::size_t column) const
    {
        return code(row, column) == TableColumn::kEmpty ? nullptr : m_places[column][fileOf(row)].cells;
    }

    const TableFile* m_first;
    bool m_hasSeveralFiles;
    std::vector<const TableFile*> m_files;
    std::vector<std::vector<Place>> m_places;  ///< By column and file.
    std::vector<std::size_t> m_codeCounts;
    std::vector<Row> m_rows;
    std::vector<LocalizedText> m_problems{LocalizedText()};
};

}  // namespace gossip::datasets
