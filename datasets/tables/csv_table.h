// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/formats/cell_grid.h"
#include "engine/core/result.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Reads a table with one header row from a CSV file (RFC 4180) or a sheet of an Excel workbook.
namespace gossip::datasets {

/// All cells of a table as text. Rows are counted from 0 below the header, without the empty ones.
class CsvTable {
public:
    CsvTable() = default;
    /// Takes the names of the columns from the first non-empty row at or after `textFormat.headerRow`.
    CsvTable(CellGrid grid, TextFormat textFormat);

    TextFormat format;  ///< With every "auto" resolved.
    /// Unique names. An unnamed column is called "column 3", and a repeated name becomes "width (2)".
    std::vector<std::string> columns;
    std::vector<std::vector<std::string>> preview;  ///< See Layout::preview.
    std::vector<std::string> sheets;                ///< The visible sheets; empty unless the file is a workbook.
    std::uint64_t fileBytes = 0;                    ///< The size of the file, before any decompression.

    [[nodiscard]] std::size_t rowCount() const { return m_grid.rowCount() - m_firstRow; }
    /// Returns a cell without surrounding whitespace. The view is valid until the table is moved or destroyed.
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const;
    /// Returns the row number that a spreadsheet shows: one-based, counting the header and empty rows.
    [[nodiscard]] std::size_t rowNumber(std::size_t row) const { return m_grid.number(m_firstRow + row); }
    /// Returns why the cells of a row cannot be assigned to the columns, or an empty text if they can.
    [[nodiscard]] LocalizedText problemOf(std::size_t row) const;
    /// Returns the index of the column with this name, or nullopt if there is none.
    [[nodiscard]] std::optional<std::size_t> columnNamed(std::string_view name) const;

private:
    CellGrid m_grid;
    std::size_t m_firstRow = 0;  ///< The row of the grid that follows the header.
};

/// Reads a text file or workbook, which may be gzipped. The input is untrusted. What \p options leaves on "auto" is
/// proposed as follows:
/// - The encoding is UTF-8 if the bytes are valid as such, and otherwise CP932, unless they do not look Japanese.
/// - The separator is whichever of tab, semicolon and comma the header row has most often.
/// - The decimal sign is the comma if more cells are numbers with a comma than with a point, and otherwise the point.
/// Fails on invalid text or quotes (with the row), if a limit in cell_grid.h is exceeded, or if the format is not read.
/// \param source  Name of the table in error messages, e.g. the file name.
Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source,
                         const TextFormat& options = {});

/// Parses a plain number: an optional sign, digits with an optional decimal sign, and an optional exponent. Returns
/// nullopt for anything else, and for magnitudes of 1e30 or more, which instruments write for an overload.
/// engine/learning/model_files/predict.py repeats this for exported models, so the two must be changed together.
/// \param decimal  "." or ",".
std::optional<double> parsePlainNumber(std::string_view cell, std::string_view decimal);

/// Returns true if the table has numbers with its decimal sign, and in all of them the sign could also separate
/// thousands, as in 1,152. A point is ambiguous only if the cell separator is the semicolon, and a workbook never is.
bool isDecimalSignAmbiguous(const CsvTable& table);

}  // namespace gossip::datasets
