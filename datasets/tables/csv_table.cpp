// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_table.h"

#include "datasets/io/text_encoding.h"
#include "datasets/tables/csv_record_reader.h"
#include "datasets/tables/number_format_detection.h"

#include <gossip/core/inflate.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kSniffedRowCount = 200;  ///< Leading rows used to detect separator, header and width.

struct CsvSeparator {
    char character;
    std::string_view name;  ///< As written in TextFormat.
};
/// Ordered so that the characters that are rarest in text and numbers come first.
constexpr std::array<CsvSeparator, 4> kSeparators{{{'\t', "tab"}, {';', ";"}, {'|', "|"}, {',', ","}}};

struct SampledRow {
    CsvRecord cells;
    std::size_t number = 0;
};

/// Returns the first non-empty rows. It stops at an unclosed quote, which the full pass reports later.
std::vector<SampledRow> sampleLeadingRows(std::string_view text, std::size_t start, char separator)
{
    const std::string noSourceName;
    CsvRecordReader records(text, start, separator, noSourceName);
    std::vector<SampledRow> rows;
    SampledRow row;
    for (Result<bool> more = records.next(row.cells); rows.size() < kSniffedRowCount && more && *more;
         more = records.next(row.cells)) {
        row.number = records.recordNumber();
        if (row.cells.filledCount() > 0) {
            rows.push_back(row);
        }
    }
    return rows;
}

struct RowWidth {
    std::size_t cells = 0;
    std::size_t rows = 0;  ///< Number of rows with this many cells.
};

/// Returns the most frequent row width; ties go to the larger width.
template <class Count>
RowWidth commonWidth(std::span<const SampledRow> rows, Count count)
{
    std::map<std::size_t, std::size_t> widths;
    for (const SampledRow& row : rows) {
        ++widths[count(row.cells)];
    }
    RowWidth common;
    for (const auto& [cells, number] : widths) {
        common = number >= common.rows ? RowWidth{cells, number} : common;
    }
    return common;
}

std::size_t allCells(const CsvRecord& row)
{
    return row.size();
}

std::size_t filledCells(const CsvRecord& row)
{
    return row.filledCount();
}

/// Returns the separator that splits the most rows into the same number of cells. Ties go to the character that is
/// rarest in text and numbers, so 1,5;2,5 has two columns.
char detectSeparator(std::string_view text, std::size_t start)
{
    char likeliest = ',';
    double best = 0.0;
    for (const CsvSeparator& separator : kSeparators) {
        const std::vector<SampledRow> rows = sampleLeadingRows(text, start, separator.character);
        const RowWidth common = commonWidth(rows, allCells);
        const double share = common.cells > 1 ? double(common.rows) / double(rows.size()) : 0.0;
        if (share > best) {
            best = share;
            likeliest = separator.character;
        }
    }
    return likeliest;
}

struct SeparatorLine {
    char separator = 0;      ///< 0 if there is no such line.
    std::size_t length = 0;  ///< In bytes, including the line end.
};

/// Parses Excel's optional first line "sep=x", which names the separator.
SeparatorLine parseSeparatorLine(std::string_view text)
{
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    std::string_view line = text.substr(0, end);
    if (line.size() > 2 && line.front() == '"' && line.back() == '"') {
        line = line.substr(1, line.size() - 2);
    }
    if (line.size() != 5 || !(line.starts_with("sep=") || line.starts_with("SEP="))) {
        return {};
    }
    const std::size_t lineEnd = text.substr(end).starts_with("\r\n") ? 2 : 1;
    return {line.back(), std::min(end + lineEnd, text.size())};
}

bool isNumericCell(std::string_view cell)
{
    return parseCellNumber(cell, '.') || parseCellNumber(cell, ',');
}

/// Returns true if the first row looks like a header: it has text above numeric columns, or there is no evidence
/// against it.
bool detectHeaderRow(std::span<const SampledRow> rows)
{
    const CsvRecord& first = rows.front().cells;
    int votesFor = 0;
    int votesAgainst = 0;
    for (std::size_t column = 0; column < first.size(); ++column) {
        std::size_t filled = 0;
        std::size_t numbers = 0;
        std::size_t equal = 0;
        for (const SampledRow& row : rows.subspan(1)) {
            const std::string_view cell = row.cells[column];
            filled += cell.empty() ? 0 : 1;
            numbers += isNumericCell(cell) ? 1 : 0;
            equal += cell == first[column] ? 1 : 0;
        }
        if (first[column].empty()) {
            continue;
        }
        const bool saysNumber = isNumericCell(first[column]);
        const bool isAboveNumbers = numbers * 2 > filled;
        votesFor += !saysNumber && isAboveNumbers ? 1 : 0;
        votesAgainst += saysNumber || (!isAboveNumbers && equal > 0) ? 1 : 0;
    }
    return votesFor > votesAgainst || votesAgainst == 0;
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

std::vector<std::string> columnNames(const CsvRecord* header, std::size_t columns)
{
    std::vector<std::string> names;
    std::set<std::string> taken;
    for (std::size_t column = 0; column < columns; ++column) {
        const std::string plain = columnName(header == nullptr ? "" : (*header)[column], column);
        std::string name = plain;
        for (int again = 2; !taken.insert(name).second; ++again) {
            name = plain + " (" + std::to_string(again) + ")";
        }
        names.push_back(std::move(name));
    }
    return names;
}

std::string_view magicBytesOf(std::span<const std::uint8_t> bytes)
{
    return {reinterpret_cast<const char*>(bytes.data()), std::min<std::size_t>(bytes.size(), 4)};
}

/// Rejects workbooks and archives, which their first bytes identify, and oversized input.
Result<void> checkCsvInput(std::span<const std::uint8_t> bytes, const std::string& source)
{
    const std::string_view start = magicBytesOf(bytes);
    if (start == "PK\x03\x04" || start == "\xD0\xCF\x11\xE0") {
        return error(GOSSIP_TEXT("%1 is a workbook or an archive, no text; open it in the spreadsheet program and save "
                                 "the table as CSV"),
                     {source});
    }
    if (bytes.size() > kMaxCsvBytes) {
        return error(GOSSIP_TEXT("%1 is larger than %2 MB; save a part of the table"),
                     {source, std::to_string(kMaxCsvBytes >> 20U)});
    }
    return {};
}

}  // namespace

/// Builds a CsvTable from decoded text. Each object can be used once.
class CsvBuilder {
public:
    CsvBuilder(std::string_view text, const std::string& source, const TextFormat& options)
        : m_text(text),
          m_source(source),
          m_options(options)
    {}

    Result<CsvTable> build();

private:
    Result<void> findHeader();
    Result<void> addRows();
    void add(const CsvRecord& record, std::size_t number);

    std::string_view m_text;
    const std::string& m_source;
    const TextFormat& m_options;
    std::size_t m_start = 0;  ///< Offset after the "sep=" line, if any.
    CsvTable m_table;
    std::size_t m_firstRow = 1;  ///< Record number of the first data row.
};

/// Finds the first row and the width of the table. Leading rows that fill less than half the width, such as a title or
/// equipment settings, are skipped.
Result<void> CsvBuilder::findHeader()
{
    const std::vector<SampledRow> rows = sampleLeadingRows(m_text, m_start, m_table.separator);
    if (rows.empty()) {
        // An unclosed quote in the first row, or nothing at all.
        CsvRecord record;
        const Result<bool> first = CsvRecordReader(m_text, m_start, m_table.separator, m_source).next(record);
        return first ? error(GOSSIP_TEXT("%1 is empty"), {m_source}) : first.error();
    }
    const std::size_t filled = commonWidth(rows, filledCells).cells;
    const auto begin = std::find_if(rows.begin(), rows.end(),
                                    [&](const SampledRow& row) { return row.cells.filledCount() * 2 >= filled; });
    const std::span<const SampledRow> table(begin, rows.end());
    m_table.rowsAbove = table.front().number - 1;
    m_table.hasHeader = m_options.header == "auto" ? detectHeaderRow(table) : m_options.header == "yes";
    m_firstRow = table.front().number + (m_table.hasHeader ? 1 : 0);
    if (!m_table.hasHeader) {
        m_table.columns = columnNames(nullptr, commonWidth(table, allCells).cells);
        return {};
    }
    const CsvRecord& header = table.front().cells;
    if (header.size() < filled) {
        return error(
            GOSSIP_TEXT("%1, row %2 names %3 columns, but most rows below it have %4; name every column"),
            {m_source, std::to_string(table.front().number), std::to_string(header.size()), std::to_string(filled)});
    }
    m_table.columns = columnNames(&header, std::max(header.filledCount(), filled));
    return {};
}

void CsvBuilder::add(const CsvRecord& record, std::size_t number)
{
    for (std::size_t column = 0; column < m_table.columns.size(); ++column) {
        m_table.m_text += record[column];
        m_table.m_ends.push_back(std::uint32_t(m_table.m_text.size()));
    }
    m_table.m_rowNumbers.push_back(std::uint32_t(number));
    m_table.m_cellsInFile.push_back(std::uint32_t(record.filledCount()));
    m_table.m_isShort.push_back(record.size() < m_table.columns.size());
}

Result<void> CsvBuilder::addRows()
{
    CsvRecordReader records(m_text, m_start, m_table.separator, m_source);
    CsvRecord record;
    for (;;) {
        const Result<bool> more = records.next(record);
        GOSSIP_TRY(more);
        if (!*more) {
            return {};
        }
        if (records.recordNumber() < m_firstRow || record.filledCount() == 0) {
            continue;
        }
        if (m_table.rowCount() == kMaxCsvRows || m_table.m_ends.size() + m_table.columns.size() > kMaxCsvCells) {
            return error(GOSSIP_TEXT("%1 has more than %2 rows or %3 cells; save a part of the table"),
                         {m_source, std::to_string(kMaxCsvRows), std::to_string(kMaxCsvCells)});
        }
        add(record, records.recordNumber());
    }
}

Result<CsvTable> CsvBuilder::build()
{
    const SeparatorLine named = parseSeparatorLine(m_text);
    m_start = named.length;
    const auto wanted = std::find_if(kSeparators.begin(), kSeparators.end(),
                                     [this](const CsvSeparator& each) { return each.name == m_options.separator; });
    m_table.separator = wanted != kSeparators.end() ? wanted->character
                        : named.separator != 0      ? named.separator
                                                    : detectSeparator(m_text, m_start);
    GOSSIP_TRY(findHeader());
    GOSSIP_TRY(addRows());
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
    const auto separator = std::find_if(kSeparators.begin(), kSeparators.end(),
                                        [&](const CsvSeparator& each) { return each.character == table.separator; });
    // A "sep=" line may name any other character.
    return {table.encoding,
            separator == kSeparators.end() ? std::string(1, table.separator) : std::string(separator->name),
            std::string(1, table.decimal), table.hasHeader ? "yes" : "no"};
}

namespace {

Result<CsvTable> readUncompressedCsv(std::span<const std::uint8_t> bytes, const std::string& source,
                                     const TextFormat& options)
{
    GOSSIP_TRY(checkCsvInput(bytes, source));
    const Result<DecodedText> decoded = decodeText(bytes, options.encoding, source);
    GOSSIP_TRY(decoded);
    const std::string_view text = decoded->text;
    if (const std::size_t zero = text.find('\0'); zero != std::string_view::npos) {
        const auto line = 1 + std::count(text.begin(), text.begin() + std::ptrdiff_t(zero), '\n');
        return error(GOSSIP_TEXT("%1, line %2 holds a zero byte: it is no text, or was cut off while it was written"),
                     {source, std::to_string(line)});
    }
    Result<CsvTable> table = CsvBuilder(text, source, options).build();
    if (table) {
        table->encoding = decoded->encoding;
        table->encodingAssumed = decoded->assumed;
        table->decimal = options.decimal == "," ? ',' : '.';
        if (options.decimal == "auto") {
            detectDecimalSeparators(*table);
        }
    }
    return table;
}

}  // namespace

Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& options)
{
    const auto read = [&](std::span<const std::uint8_t> text) {
        Result<CsvTable> table = readUncompressedCsv(text, source, options);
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
                   : error(GOSSIP_TEXT("%1: its gzip data are damaged or cut off, or hold more than %2 MB"),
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
