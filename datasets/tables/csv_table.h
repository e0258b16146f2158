// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <gossip/core/result.h>
#include <gossip/spec/dataset_spec.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Reads tables as spreadsheets and measuring equipment save them: CSV (RFC 4180 and Excel's dialects), text
/// with tabs or blanks, and Excel workbooks.
namespace gossip::datasets {

/// The decimal separator of one column, and how certain it is.
struct ColumnDecimal {
    enum class Basis { proven, assumed, ambiguous };  ///< It is proven by cells such as 12,5, but not by 1,234.
    char separator = '.';
    Basis basis = Basis::assumed;
};

/// All cells of a table as text. Every row has one cell per column; missing cells are empty.
class CsvTable {
public:
    std::string encoding;               ///< Original encoding (DecodedText::encoding).
    bool encodingAssumed = false;       ///< True if other encodings would also fit.
    char separator = ',';               ///< Comma, semicolon, vertical bar, tab, or a space for runs of blanks.
    char decimal = '.';                 ///< Decimal separator: point or comma.
    std::string sheet;                  ///< The sheet of a workbook; empty for a text file.
    std::vector<DataWarning> warnings;  ///< What was skipped in the file, and doubts about that.
    bool hasHeader = true;              ///< True if the first row names the columns.
    std::size_t rowsAbove = 0;          ///< Rows skipped above the table, such as a title or equipment settings.
    std::vector<std::string> columns;   ///< Unique column names; an unnamed column is called e.g. "column 3".
    std::uint64_t fileBytes = 0;        ///< The size of the file, before any decompression.

    /// The names that the header has more than once. The later columns are called e.g. "width (2)".
    std::vector<std::string> repeatedNames;

    /// One entry per column if the decimal separators were detected; otherwise all columns have `decimal`.
    std::vector<ColumnDecimal> columnDecimals;
    [[nodiscard]] ColumnDecimal decimalOf(std::size_t column) const
    {
        return columnDecimals.empty() ? ColumnDecimal{decimal} : columnDecimals[column];
    }

    [[nodiscard]] std::size_t rowCount() const { return m_rowNumbers.size(); }
    /// Returns a cell without surrounding whitespace. The view is valid for the lifetime of the table.
    [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const;
    /// Returns the row number that a spreadsheet shows: one-based, counting the header and empty rows.
    [[nodiscard]] std::size_t rowNumber(std::size_t row) const { return m_rowNumbers[row]; }
    /// Returns the number of cells that the row has in the file. If it exceeds the number of columns, the row's
    /// separators or quotes are wrong and its cells cannot be assigned.
    [[nodiscard]] std::size_t cellsInFile(std::size_t row) const { return m_cellsInFile[row]; }
    /// Returns true if the row ends in the file before its last column, as when a cell was lost or the row was cut off.
    [[nodiscard]] bool isShort(std::size_t row) const { return m_isShort[row]; }
    /// Returns the index of the column with this name, or nullopt if there is none.
    [[nodiscard]] std::optional<std::size_t> columnNamed(std::string_view name) const;

private:
    friend class CsvBuilder;
    std::string m_text;                        ///< All cells, concatenated.
    std::vector<std::uint32_t> m_ends;         ///< End offset of each cell in m_text.
    std::vector<std::uint32_t> m_rowNumbers;   ///< One entry per row.
    std::vector<std::uint32_t> m_cellsInFile;  ///< One entry per row.
    std::vector<bool> m_isShort;               ///< One entry per row.
};

/// Limits on the size of a table. Larger tables are rejected.
inline constexpr std::size_t kMaxCsvBytes = std::size_t{1} << 30U;
inline constexpr std::size_t kMaxCsvRows = 1'048'576;  ///< The row limit of spreadsheets.
inline constexpr std::size_t kMaxCsvColumns = 4096;
inline constexpr std::size_t kMaxCsvCells = 100'000'000;
inline constexpr std::size_t kMaxCsvCellBytes = 65536;

/// Reads the table in a text file or workbook, which may be gzipped. Quotes, line ends, the rows that belong to the
/// table and all settings that \p options leaves on "auto" are detected.
/// Fails on an unclosed quote (with the line number), if a limit is exceeded, or if the format is not read.
/// \param source  Name of the table in error messages, e.g. the file name.
/// \param inputs  For prediction, the names of the model's columns; see chooseTable() and findTables().
Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& options = {},
                         std::span<const std::string> inputs = {});

/// Returns the format in which the table was read, with every "auto" resolved.
TextFormat formatOf(const CsvTable& table);

/// Parses a whole cell as a number, like parseMeasurement(). A percent sign is ignored. Returns nullopt for other
/// units, for limits and for text.
std::optional<double> parseCellNumber(std::string_view cell, char decimal);

/// Sorts numbers first, in numeric order, followed by text in alphabetical order.
void sortClasses(std::vector<std::string>& names, char decimal = '.');

}  // namespace gossip::datasets
