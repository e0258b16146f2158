// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_table.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/text_encoding.h"
#include "datasets/tables/formats/table_choice.h"
#include "datasets/tables/formats/text_grid.h"
#include "datasets/tables/number_format_detection.h"

#include <gossip/core/inflate.h>
#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

/// Returns the most frequent value of \p count among the leading rows; ties go to the larger one.
std::size_t commonWidth(const CellGrid& grid, std::span<const std::uint32_t> rows,
                        std::size_t (CellGrid::*count)(std::size_t) const)
{
    constexpr std::size_t kCountedRows = 200;
    std::map<std::size_t, std::size_t> widths;
    for (const std::uint32_t row : rows.first(std::min(rows.size(), kCountedRows))) {
        ++widths[(grid.*count)(row)];
    }
    std::size_t common = 0;
    std::size_t most = 0;
    for (const auto& [cells, number] : widths) {
        common = number >= most ? cells : common;
        most = std::max(most, number);
    }
    return common;
}

/// Returns a column's name with whitespace collapsed, or "column N" if the cell is empty.
std::string columnName(std::string_view cell, std::size_t column)
{
    std::string name;
    for (const char c : cell) {
        const bool isBlank = c == '\n' || c == '\r' || c == '\t' || c == ' ';
        if (!isBlank) {
            name += c;
        } else if (!name.ends_with(' ')) {
            name += ' ';
        }
    }
    return name.empty() ? "column " + std::to_string(column + 1) : name;
}

/// \param repeated  Receives the names that several columns have.
std::vector<std::string> columnNames(std::span<const std::string> header, std::size_t columns,
                                     std::vector<std::string>& repeated)
{
    std::vector<std::string> names;
    std::map<std::string, int> uses;
    for (std::size_t column = 0; column < columns; ++column) {
        const std::string plain = columnName(column < header.size() ? header[column] : "", column);
        int& count = uses[plain];
        if (count == 1) {
            repeated.push_back(plain);
        }
        std::string name = plain;
        while (++count > 1) {
            name = plain + " (" + std::to_string(count) + ")";
            if (uses.emplace(name, 1).second) {
                break;
            }
        }
        names.push_back(std::move(name));
    }
    return names;
}

/// Returns true if nearly all names of \p header are repeated. One table repeats only some, such as "min" and "max".
bool looksLikeTablesSideBySide(std::span<const std::string> header, std::size_t repeatedCount)
{
    std::set<std::string_view> distinct(header.begin(), header.end());
    distinct.erase(std::string_view());
    return repeatedCount >= 2 && repeatedCount * 4 > distinct.size() * 3;
}

std::string quotedRow(const CellGrid& grid, std::size_t row)
{
    constexpr std::size_t kShownCharacters = 40;
    std::string text;
    for (std::size_t column = grid.firstFilled(row); column < grid.filledCount(row); ++column) {
        text.append(text.empty() ? "" : ", ").append(grid.cell(row, column));
    }
    return truncateForDisplay(text, kShownCharacters);
}

/// Formats the numbers of ascending rows as in "2-4, 17".
std::string formatRowNumbers(const CellGrid& grid, std::span<const std::size_t> rows)
{
    constexpr std::size_t kShownRanges = 20;
    std::string text;
    for (std::size_t shown = 0; shown < kShownRanges && !rows.empty(); ++shown) {
        std::size_t count = 1;
        while (count < rows.size() && rows[count] == rows[0] + count) {
            ++count;
        }
        text += (shown == 0 ? "" : ", ") + std::to_string(grid.number(rows[0])) +
                (count == 1 ? "" : '-' + std::to_string(grid.number(rows[count - 1])));
        rows = rows.subspan(count);
    }
    return rows.empty() ? text : text + ", …";
}

std::string_view magicBytesOf(std::span<const std::uint8_t> bytes)
{
    return {reinterpret_cast<const char*>(bytes.data()), std::min<std::size_t>(bytes.size(), 4)};
}

/// Rejects formats that are not read, which their first bytes identify, and oversized input.
Result<void> checkCsvInput(std::span<const std::uint8_t> bytes, const std::string& source)
{
    if (const std::optional<Error> refusal = refusalOfContent(bytes, source)) {
        return *refusal;
    }
    if (bytes.size() > kMaxCsvBytes) {
        return error(GOSSIP_TEXT("%1 is larger than %2 MB; save a part of the table"),
                     {source, std::to_string(kMaxCsvBytes >> 20U)});
    }
    return {};
}

}  // namespace

/// Builds a CsvTable from the cells of a table that was found in a file. Each object can be used once.
class CsvBuilder {
public:
    CsvBuilder(ChosenTable chosen, char separator, const std::string& source)
        : m_grid(chosen.sheet->cells),
          m_found(std::move(chosen.table)),
          m_source(source)
    {
        m_table.separator = separator;
        m_table.sheet = chosen.sheet->name;
        m_table.warnings = std::move(chosen.warnings);
    }

    /// \param header  As in TextFormat.
    Result<CsvTable> build(const std::string& header);

private:
    void overrideHeader(const std::string& header);
    Result<void> nameColumns();
    void add(std::size_t row);
    void warnAboutSkippedRows();
    void warnAboutShiftedCells();

    const CellGrid& m_grid;
    FoundTable m_found;
    const std::string& m_source;
    CsvTable m_table;
    std::size_t m_margin = 0;  ///< The number of empty columns to the left of the table.
};

void CsvBuilder::overrideHeader(const std::string& header)
{
    if (header == "no" && m_found.header) {
        for (std::size_t row = 0; row < m_grid.rowCount(); ++row) {
            if (m_grid.areEqual(row, *m_found.header)) {
                m_found.rows.push_back(std::uint32_t(row));
            }
        }
        std::ranges::sort(m_found.rows);
        m_found.header = m_found.groupHeader = std::nullopt;
    } else if (header == "yes" && !m_found.header) {
        m_found.header = m_found.rows.front();
        m_found.rows.erase(m_found.rows.begin());
    }
}

Result<void> CsvBuilder::nameColumns()
{
    if (!m_found.header) {
        m_table.columns =
            columnNames({}, commonWidth(m_grid, m_found.rows, &CellGrid::writtenCount), m_table.repeatedNames);
        return {};
    }
    const std::vector<std::string> names = headerNames(m_grid, m_found);
    const std::size_t filled = commonWidth(m_grid, m_found.rows, &CellGrid::filledCount);
    const std::size_t named = std::max(names.size(), m_grid.writtenCount(*m_found.header));
    const std::vector<TextArgument> arguments{m_source, std::to_string(m_grid.number(*m_found.header)),
                                              std::to_string(named), std::to_string(filled)};
    // Workbooks do not store the empty cells at the end of a row.
    if (named < filled && m_table.sheet.empty()) {
        return error(GOSSIP_TEXT("%1, row %2 names %3 columns, but most rows below it have %4; name every column"),
                     arguments);
    }
    const auto isShorter = [&](std::uint32_t row) { return m_grid.filledCount(row) < named; };
    if (m_table.separator == ' ' && filled > 0 && std::ranges::all_of(m_found.rows, isShorter)) {
        return error(GOSSIP_TEXT("%1, row %2 has %3 words, but the rows below it have %4; put quotes around column "
                                 "names that contain spaces, or save the table as CSV"),
                     arguments);
    }
    m_margin = std::min(m_grid.firstFilled(*m_found.header),
                        m_grid.firstFilled(m_found.groupHeader.value_or(*m_found.header)));
    for (const std::uint32_t row : m_found.rows) {
        m_margin = std::min(m_margin, m_grid.firstFilled(row));
    }
    m_table.columns = columnNames(names, std::max(names.size(), filled), m_table.repeatedNames);
    if (looksLikeTablesSideBySide(names, m_table.repeatedNames.size())) {
        m_table.warnings.push_back(
            {DataWarning::Kind::ambiguous,
             true,
             {GOSSIP_TEXT("Column names are repeated: %1. If these are tables side by side, put the blocks below each "
                          "other under one header; otherwise give each column its own name"),
              {formatNameList(m_table.repeatedNames)}}});
    } else if (!m_table.repeatedNames.empty()) {
        m_table.warnings.push_back({DataWarning::Kind::assumed,
                                    false,
                                    {GOSSIP_TEXT("Columns with the same name are told apart by their order: %1"),
                                     {formatNameList(m_table.repeatedNames)}}});
    }
    m_table.columns.erase(m_table.columns.begin(), m_table.columns.begin() + std::ptrdiff_t(m_margin));
    return {};
}

void CsvBuilder::add(std::size_t row)
{
    for (std::size_t column = 0; column < m_table.columns.size(); ++column) {
        m_table.m_text += m_grid.cell(row, m_margin + column);
        m_table.m_ends.push_back(std::uint32_t(m_table.m_text.size()));
    }
    m_table.m_rowNumbers.push_back(std::uint32_t(m_grid.number(row)));
    m_table.m_cellsInFile.push_back(std::uint32_t(m_grid.filledCount(row) - m_margin));
    m_table.m_isShort.push_back(m_table.sheet.empty() && m_grid.writtenCount(row) < m_margin + m_table.columns.size());
}

/// Reports the rows between and below the data that are left out.
void CsvBuilder::warnAboutSkippedRows()
{
    constexpr std::size_t kFewRows = 10;
    std::vector<std::size_t> skipped;
    auto used = m_found.rows.begin();
    for (std::size_t row = m_found.header ? *m_found.header + 1 : *used; row < m_grid.rowCount(); ++row) {
        if (used != m_found.rows.end() && *used == row) {
            ++used;
        } else {
            skipped.push_back(row);
        }
    }
    if (skipped.empty()) {
        return;
    }
    // Skipping much of a file is more likely a mistake than skipping a few rows.
    m_table.warnings.push_back(
        {DataWarning::Kind::assumed,
         skipped.size() > std::max(m_found.rows.size(), kFewRows),
         {GOSSIP_TEXT("Rows that are not data, such as comments, units, limits, totals and repeated headers, are "
                      "skipped: %1 (row %2). The first is \"%3\""),
          {std::to_string(skipped.size()), formatRowNumbers(m_grid, skipped), quotedRow(m_grid, skipped.front())}}});
}

/// Where blanks separate the cells, an empty cell moves all later ones to the left. A lone first cell is harmless.
void CsvBuilder::warnAboutShiftedCells()
{
    const auto isShifted = [this](std::uint32_t row) {
        return m_grid.filledCount(row) > 1 && m_grid.filledCount(row) < m_found.width;
    };
    if (const auto first = std::ranges::find_if(m_found.rows, isShifted); first != m_found.rows.end()) {
        m_table.warnings.push_back(
            {DataWarning::Kind::ambiguous,
             true,
             {GOSSIP_TEXT(
                  "Rows with too few cells: %1, the first is row %2. With spaces as the separator, their values "
                  "may be in the wrong columns; write NA into empty cells, or save the table as CSV"),
              {std::to_string(std::ranges::count_if(m_found.rows, isShifted)),
               std::to_string(m_grid.number(*first))}}});
    }
}

Result<CsvTable> CsvBuilder::build(const std::string& header)
{
    overrideHeader(header);
    warnAboutSkippedRows();
    m_table.hasHeader = m_found.header.has_value();
    const std::size_t top = m_found.header ? m_found.groupHeader.value_or(*m_found.header) : m_found.rows.front();
    m_table.rowsAbove = m_grid.number(top) - 1;
    if (m_table.rowsAbove > 0) {
        m_table.warnings.push_back({DataWarning::Kind::assumed,
                                    false,
                                    {GOSSIP_TEXT("The table begins in row %1; the rows above it are skipped"),
                                     {std::to_string(m_table.rowsAbove + 1)}}});
    }
    GOSSIP_TRY(nameColumns());
    if (m_found.rows.size() > kMaxCsvRows || m_found.rows.size() * m_table.columns.size() > kMaxCsvCells) {
        return tableTooLargeError(m_source);
    }
    for (const std::uint32_t row : m_found.rows) {
        add(row);
    }
    if (m_table.separator == ' ') {
        warnAboutShiftedCells();
    }
    return std::move(m_table);
}

std::string_view CsvTable::cell(std::size_t row, std::size_t column) const
{
    const std::size_t place = row * columns.size() + column;
    const std::size_t start = place == 0 ? 0 : m_ends[place - 1];
    return std::string_view(m_text).substr(start, m_ends[place] - start);
}

std::optional<std::size_t> CsvTable::columnNamed(std::string_view name) const
{
    const auto found = std::find(columns.begin(), columns.end(), name);
    return found == columns.end() ? std::nullopt : std::optional(std::size_t(found - columns.begin()));
}

TextFormat formatOf(const CsvTable& table)
{
    return {table.encoding, separatorName(table.separator), std::string(1, table.decimal),
            table.hasHeader ? "yes" : "no", table.sheet};
}

namespace {

void setDecimalSeparator(CsvTable& table, const std::string& wanted)
{
    table.decimal = wanted == "," ? ',' : '.';
    if (wanted == "auto") {
        detectDecimalSeparators(table);
    }
}

/// Names the rows of empty cells, so that no row vanishes from a prediction without a word.
void noteEmptyRows(CsvTable& table, const CellGrid& grid)
{
    constexpr std::ptrdiff_t kShownRows = 20;
    const std::vector<std::uint32_t>& numbers = grid.emptyRowNumbers();
    const auto first = std::ranges::upper_bound(numbers, std::uint32_t(table.rowsAbove));
    const std::ptrdiff_t count = numbers.end() - first;
    std::string list;
    for (std::ptrdiff_t i = 0; i < std::min(count, kShownRows); ++i) {
        list.append(i == 0 ? "" : ", ").append(std::to_string(first[i]));
    }
    if (count > 0) {
        table.warnings.push_back({DataWarning::Kind::assumed,
                                  false,
                                  {GOSSIP_TEXT("Empty rows get no prediction: %1 (row %2)"),
                                   {std::to_string(count), count > kShownRows ? list + ", …" : list}}});
    }
}

Result<CsvTable> readWorkbookTable(std::span<const std::uint8_t> bytes, const std::string& source,
                                   const TextFormat& options, std::span<const std::string> inputs)
{
    const Result<std::vector<Worksheet>> sheets = readWorkbook(bytes, source, options.sheet);
    GOSSIP_TRY(sheets);
    Result<ChosenTable> chosen = chooseTable(*sheets, source, inputs);
    GOSSIP_TRY(chosen);
    // Only numbers that are stored as text can have a decimal comma.
    const std::string decimal = chosen->sheet->hasFractions ? "." : options.decimal;
    Result<CsvTable> table = CsvBuilder(std::move(*chosen), ',', source).build(options.header);
    if (table) {
        table->encoding = "UTF-8";
        setDecimalSeparator(*table, decimal);
    }
    return table;
}

Result<CsvTable> readUncompressedCsv(std::span<const std::uint8_t> bytes, const std::string& source,
                                     const TextFormat& options, std::span<const std::string> inputs)
{
    GOSSIP_TRY(checkCsvInput(bytes, source));
    if (magicBytesOf(bytes) == "PK\x03\x04") {
        return readWorkbookTable(bytes, source, options, inputs);
    }
    const Result<DecodedText> decoded = decodeText(bytes, options.encoding, source);
    GOSSIP_TRY(decoded);
    const std::string_view text = decoded->text;
    if (const std::size_t zero = text.find('\0'); zero != std::string_view::npos) {
        return error(
            GOSSIP_TEXT(
                "%1, line %2 contains a zero byte: the file is not text, or was truncated while it was written"),
            {source, lineNumberAfter(text.substr(0, zero))});
    }
    Result<TextGrid> grid = splitIntoCells(text, options.separator, source);
    GOSSIP_TRY(grid);
    const Worksheet sheet{{}, false, std::move(grid->cells), {}};
    Result<ChosenTable> chosen = chooseTable({&sheet, 1}, source, inputs);
    GOSSIP_TRY(chosen);
    Result<CsvTable> table = CsvBuilder(std::move(*chosen), grid->separator, source).build(options.header);
    if (table) {
        table->encoding = decoded->encoding;
        table->encodingAssumed = decoded->assumed;
        setDecimalSeparator(*table, options.decimal);
        if (grid->joinedRow > 0) {
            table->warnings.push_back({DataWarning::Kind::ambiguous,
                                       true,
                                       {GOSSIP_TEXT("In row %1, quotes join several lines that look like rows into one "
                                                    "cell. If they are rows, remove the quotes"),
                                        {std::to_string(grid->joinedRow)}}});
        }
        if (!inputs.empty()) {
            noteEmptyRows(*table, sheet.cells);
        }
    }
    return table;
}

}  // namespace

Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& options,
                         std::span<const std::string> inputs)
{
    const auto read = [&](std::span<const std::uint8_t> text) {
        Result<CsvTable> table = readUncompressedCsv(text, source, options, inputs);
        if (table) {
            table->fileBytes = bytes.size();
        }
        return table;
    };
    if (!magicBytesOf(bytes).starts_with("\x1F\x8B")) {
        return read(bytes);
    }
    const auto content = inflateAll(bytes, DeflateFormat::gzip, kMaxCsvBytes);
    return content ? read(*content)
                   : error(GOSSIP_TEXT("%1: its gzip data is damaged or truncated, or holds more than %2 MB"),
                           {source, std::to_string(kMaxCsvBytes >> 20U)});
}

void sortClasses(std::vector<std::string>& names, char decimal)
{
    std::sort(names.begin(), names.end(), [decimal](const std::string& a, const std::string& b) {
        const std::optional<double> first = parseCellNumber(a, decimal);
        const std::optional<double> second = parseCellNumber(b, decimal);
        if (first.has_value() != second.has_value()) {
            return first.has_value();
        }
        return first && *first != *second ? *first < *second : a < b;
    });
}

}  // namespace gossip::datasets
