// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_table.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/text_encoding.h"
#include "datasets/tables/formats/text_grid.h"
#include "datasets/tables/formats/workbook.h"
#include "engine/core/inflate.h"
#include "engine/core/list_search.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

namespace gossip::datasets {

namespace {

std::vector<std::string> columnNamesIn(const CellGrid& grid, std::size_t header)
{
    // Spreadsheets leave trailing separators, so an unnamed last column counts only if it has cells.
    std::size_t widest = 0;
    for (std::size_t row = header; row < grid.rowCount(); ++row) {
        widest = std::max(widest, grid.filledCount(row));
    }
    std::vector<std::string> names;
    std::map<std::string, int> uses;
    for (std::size_t column = 0; column < std::min(widest, grid.writtenCount(header)); ++column) {
        const std::string_view cell = grid.cell(header, column);
        std::string plain(cell);
        if (plain.empty()) {
            plain = "column " + std::to_string(column + 1);
        }
        std::string name = plain;
        while (uses.contains(name)) {
            const int copy = ++uses[plain];
            name = plain + " (" + std::to_string(copy) + ")";
        }
        uses[name] = 1;
        names.push_back(std::move(name));
    }
    return names;
}

std::vector<std::vector<std::string>> previewOfGrid(const CellGrid& grid, int headerRow)
{
    constexpr int kRowsBelowHeader = 30;
    const auto last = std::size_t(std::max(headerRow, 1) + kRowsBelowHeader);
    std::vector<std::vector<std::string>> rows;
    for (std::size_t row = 0; row < grid.rowCount() && grid.number(row) <= last; ++row) {
        rows.resize(grid.number(row));  // The preview has the empty rows too.
        for (std::size_t column = 0; column < grid.filledCount(row); ++column) {
            rows.back().emplace_back(grid.cell(row, column));
        }
    }
    return rows;
}

/// Counts the cells that are numbers with one decimal sign.
struct FractionCount {
    std::size_t all = 0;
    std::size_t likeThousands = 0;  ///< Such as 1,152, but not 0,152 or 1,15.
};

/// Returns true if the decimal sign in a plain number could also be a thousands separator.
bool looksLikeThousands(std::string_view number, std::string_view decimal)
{
    number.remove_prefix(number.find_first_not_of("+-"));
    const std::size_t sign = number.find(decimal);
    const std::string_view before = number.substr(0, sign);
    const std::string_view after = number.substr(sign + 1);
    const bool hasLeadingGroup = !before.empty() && before.size() <= 3 && before.front() != '0';
    return hasLeadingGroup && after.size() == 3 && std::ranges::all_of(after, isAsciiDigit);
}

FractionCount countFractions(const CsvTable& table, std::string_view decimal)
{
    FractionCount count;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            const std::string_view cell = table.cell(row, column);
            if (cell.find(decimal) == std::string_view::npos || !parsePlainNumber(cell, decimal)) {
                continue;
            }
            ++count.all;
            if (looksLikeThousands(cell, decimal)) {
                ++count.likeThousands;
            }
        }
    }
    return count;
}

Result<CsvTable> readSheetTable(std::span<const std::uint8_t> bytes, const std::string& source,
                                const TextFormat& options)
{
    GOSSIP_TRY_ASSIGN(Worksheet sheet, readWorkbook(bytes, source, options.sheet));
    CsvTable table(
        std::move(sheet.cells),
        {.encoding = "UTF-8", .separator = ",", .decimal = ".", .headerRow = options.headerRow, .sheet = sheet.name});
    table.sheets = std::move(sheet.visibleSheets);
    return table;
}

Result<CsvTable> readTextTable(std::span<const std::uint8_t> bytes, const std::string& source, TextFormat format)
{
    const std::string_view raw(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    if (raw.find('\0') != std::string_view::npos) {
        return error(GOSSIP_TEXT("%1 is not text in UTF-8 or CP932. Save the table as \"CSV UTF-8\""), {source});
    }
    if (format.encoding == "auto") {
        const bool isUtf8 = raw.starts_with(kByteOrderMark) || validUtf8Length(raw) == raw.size();
        format.encoding = isUtf8 ? "UTF-8" : "CP932";
        if (!isUtf8 && scoreAsJapanese(bytes) < 0) {
            return error(
                GOSSIP_TEXT("%1 is not UTF-8 and does not look like Japanese in CP932. Save it as \"CSV UTF-8\", or "
                            "set dataset.import.encoding to CP932 if it is Japanese"),
                {source});
        }
    }
    GOSSIP_TRY_ASSIGN(const std::string text, decodeText(bytes, format.encoding, source));
    if (format.separator == "auto") {
        format.separator = proposeSeparator(text, format.headerRow);
    }
    GOSSIP_TRY_ASSIGN(CellGrid grid, splitIntoCells(text, format.separator, source));
    format.sheet.clear();
    CsvTable table(std::move(grid), format);
    if (format.decimal == "auto") {
        const bool hasMoreCommas = countFractions(table, ",").all > countFractions(table, ".").all;
        table.format.decimal = hasMoreCommas ? "," : ".";
    }
    return table;
}

Result<CsvTable> readUnpackedTable(std::span<const std::uint8_t> bytes, const std::string& source,
                                   const TextFormat& options)
{
    if (const std::optional<Error> refusal = refusalOfContent(bytes, source)) {
        return *refusal;
    }
    if (bytes.size() > kMaxCsvBytes) {
        return tableTooLargeError(source);
    }
    const bool isZip =
        std::string_view(reinterpret_cast<const char*>(bytes.data()), bytes.size()).starts_with("PK\3\4");
    if (isZip) {
        return readSheetTable(bytes, source, options);
    }
    return readTextTable(bytes, source, options);
}

Result<CsvTable> readPossiblyGzippedTable(std::span<const std::uint8_t> bytes, const std::string& source,
                                          const TextFormat& options)
{
    const bool isGzip = bytes.size() > 1 && bytes[0] == 0x1F && bytes[1] == 0x8B;
    if (!isGzip) {
        return readUnpackedTable(bytes, source, options);
    }
    const auto unpacked = inflateAll(bytes, kMaxCsvBytes);
    if (!unpacked) {
        return error(GOSSIP_TEXT("%1: its gzip data is damaged or truncated, or holds more than %2 MB"),
                     {source, std::to_string(kMaxCsvBytes >> 20U)});
    }
    return readUnpackedTable(*unpacked, source, options);
}

}  // namespace

CsvTable::CsvTable(CellGrid grid, TextFormat textFormat) : format(std::move(textFormat)), m_grid(std::move(grid))
{
    preview = previewOfGrid(m_grid, format.headerRow);
    while (m_firstRow < m_grid.rowCount() && std::cmp_less(m_grid.number(m_firstRow), format.headerRow)) {
        ++m_firstRow;
    }
    if (m_firstRow < m_grid.rowCount()) {
        format.headerRow = int(m_grid.number(m_firstRow));
        columns = columnNamesIn(m_grid, m_firstRow);
        ++m_firstRow;
    }
}

std::string_view CsvTable::cell(std::size_t row, std::size_t column) const
{
    return m_grid.cell(m_firstRow + row, column);
}

LocalizedText CsvTable::problemOf(std::size_t row) const
{
    const std::size_t written = m_grid.writtenCount(m_firstRow + row);
    // Workbooks do not store the empty cells at the end of a row.
    const bool isShort = sheets.empty() && written < columns.size();
    const bool isLong = m_grid.filledCount(m_firstRow + row) > columns.size();
    if (!isShort && !isLong) {
        return {};
    }
    return {GOSSIP_TEXT("it has %1 cells, but the table has %2 columns"),
            {std::to_string(written), std::to_string(columns.size())}};
}

std::optional<std::size_t> CsvTable::columnNamed(std::string_view name) const
{
    return findIndex(columns, name);
}

Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& options)
{
    GOSSIP_TRY_ASSIGN(CsvTable table, readPossiblyGzippedTable(bytes, source, options));
    if (table.rowCount() * table.columns.size() > kMaxCsvCells) {
        return tableTooLargeError(source);
    }
    table.fileBytes = bytes.size();
    return table;
}

std::optional<double> parsePlainNumber(std::string_view cell, std::string_view decimal)
{
    constexpr double kOverload = 1e30;
    if (cell.starts_with('+') && !cell.starts_with("+-")) {
        cell.remove_prefix(1);
    }
    std::string text(cell);
    if (decimal == ",") {
        std::ranges::replace(text, '.', '?');  // A point makes the number invalid.
        std::ranges::replace(text, ',', '.');
    }
    const std::optional<double> number = parseCsvNumber(text);
    if (number && std::abs(*number) < kOverload) {
        return number;
    }
    return std::nullopt;
}

bool isDecimalSignAmbiguous(const CsvTable& table)
{
    const bool isWorkbook = !table.sheets.empty();
    // Spreadsheets separate cells with semicolons where the comma is the decimal sign. There, 1.152 can mean 1152.
    const bool isUsualPoint = table.format.decimal == "." && table.format.separator != ";";
    if (isWorkbook || isUsualPoint) {
        return false;
    }
    const FractionCount count = countFractions(table, table.format.decimal);
    return count.all > 0 && count.likeThousands == count.all;
}

}  // namespace gossip::datasets
