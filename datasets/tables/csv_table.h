// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/tables/formats/cell_grid.h"
#include "datasets/tables/table_column.h"
#include "datasets/tables/table_header.h"
#include "engine/core/result.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Reads a table from a CSV file (RFC 4180) or an Excel workbook, for training, prediction and lists of images alike.
namespace gossip::datasets {

/// Why a row is no sample, if it has a CsvTable::summaryCellOf().
inline constexpr const char* kSummaryReason = GOSSIP_TEXT("it is a total, a statistic or a heading of other rows");

/// The cells of a table. Rows are counted from 0 below the header, without the empty ones. Columns that have neither a
/// name nor a cell are left out, and a ditto mark such as 〃 or 同上 is replaced by the value above it.
class CsvTable {
public:
    /// Takes the cells below \p header, and reads their numbers.
    /// \param format  Its decimal sign may be "auto".
    /// \param usualDecimal  If it is not empty, it is the decimal sign where the cells leave that open.
    static Result<CsvTable> fromGrid(const CellGrid& grid, const TableHeader& header, TextFormat format,
                                     const std::string& usualDecimal, const LoadProgress& progress);

    TextFormat format;  ///< With everything resolved that was left open.
    /// Unique names. An unnamed column is called "column 3", and a repeated name becomes "width (2)".
    std::vector<std::string> columns;
    std::vector<std::vector<std::string>> preview;  ///< See Layout::preview.
    std::vector<std::string> sheets;                ///< The visible sheets; empty unless the file is a workbook.
    std::vector<std::string> likelySheets;          ///< Those that may hold the table. The first one was read.
    std::string ambiguousNumber;  ///< One such as 1,152, if nothing settles the decimal sign; otherwise empty.
    std::uint64_t fileBytes = 0;  ///< The size of the file, before any decompression.

    [[nodiscard]] std::size_t rowCount() const { return m_rows.size(); }
    [[nodiscard]] const TableColumn& column(std::size_t index) const { return m_columns[index]; }
    /// Returns a cell without surrounding whitespace. The view is valid until the table is destroyed.
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const
    {
        return m_columns[column].text(m_columns[column].codeOf(row));
    }
    /// Returns nullopt if the cell is no number, or if it isAmbiguous().
    [[nodiscard]] std::optional<double> number(std::size_t row, std::size_t column) const
    {
        return m_columns[column].numberAt(row);
    }
    /// Returns true if \p cell, which has no number(), lacks it only because its column suggests another decimal sign.
    [[nodiscard]] bool isAmbiguous(std::string_view cell) const;
    /// Returns the row number that a spreadsheet shows: one-based, counting the header and empty rows.
    [[nodiscard]] std::size_t rowNumber(std::size_t row) const { return m_rows[row].number; }
    /// Returns why the cells of a row cannot be assigned to the columns, or an empty text if they can.
    [[nodiscard]] LocalizedText problemOf(std::size_t row) const;
    /// Returns the column whose cell says that the row is a total or a statistic, or that it repeats the header.
    [[nodiscard]] std::optional<std::size_t> summaryCellOf(std::size_t row) const;
    /// Returns the index of the column with this name, or nullopt if there is none.
    [[nodiscard]] std::optional<std::size_t> columnNamed(std::string_view name) const;

private:
    struct Row {
        std::uint32_t number = 0;
        std::uint16_t written = 0;  ///< See CellGrid::writtenCount().
        std::uint16_t filled = 0;
    };

    void findSummaryRows();
    void replaceDittoMarks(TableColumn& column) const;
    Result<void> readNumbers(const std::string& usualDecimal, const LoadProgress& progress);
    void makePreview(const CellGrid& grid, std::size_t header);

    std::vector<Row> m_rows;
    std::vector<TableColumn> m_columns;
    std::size_t m_width = 0;  ///< The number of columns in the file, including those that are left out.
    std::map<std::size_t, std::size_t> m_summaryCells;  ///< By row.
};

/// Reads a text file or workbook, which may be gzipped. The input is untrusted. What \p options leaves open is proposed
/// by decodeText(), proposeSeparator(), findHeader() and DecimalEvidence. The sheet is the first one that holds a
/// table. Fails on invalid text or quotes (with the row), if a limit in cell_grid.h is exceeded, or if the format is
/// not read. \param source  Name of the table in error messages, e.g. the file name. \param trained  If set, its
/// columns tell the sheet and the header, and its decimal sign settles a doubt.
Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& options = {},
                         const LoadProgress& progress = {}, const TablePreprocessing* trained = nullptr);

}  // namespace gossip::datasets
