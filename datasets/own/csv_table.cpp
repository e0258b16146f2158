// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/csv_table.h"

#include "datasets/own/csv_records.h"
#include "datasets/own/gunzip.h"
#include "datasets/own/text_encoding.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kSampled = 200;  ///< first rows, by which separator, header and width are recognised

struct Separator {
    char sign;
    std::string_view name;  ///< as TextFormat has it
};
/// Rare ones in text and numbers first.
constexpr std::array<Separator, 4> kSeparators{{{'\t', "tab"}, {';', ";"}, {'|', "|"}, {',', ","}}};

struct SampledRow {
    CsvRecord cells;
    std::size_t number = 0;
};

/// The first rows that are not empty. A quote without an end ends them; reading all rows then tells where it is.
std::vector<SampledRow> sample(std::string_view text, std::size_t start, char separator)
{
    const std::string nobody;
    CsvRecords records(text, start, separator, nobody);
    std::vector<SampledRow> rows;
    SampledRow row;
    for (Result<bool> more = records.next(row.cells); rows.size() < kSampled && more && *more;
         more = records.next(row.cells)) {
        row.number = records.number();
        if (row.cells.filled() > 0) {
            rows.push_back(row);
        }
    }
    return rows;
}

struct Width {
    std::size_t cells = 0;
    std::size_t rows = 0;  ///< that have so many
};

/// The most frequent width, of equally frequent ones the largest.
template <class Count>
Width commonWidth(std::span<const SampledRow> rows, Count count)
{
    std::map<std::size_t, std::size_t> widths;
    for (const SampledRow& row : rows) {
        ++widths[count(row.cells)];
    }
    Width common;
    for (const auto& [cells, number] : widths) {
        common = number >= common.rows ? Width{cells, number} : common;
    }
    return common;
}

std::size_t allCells(const CsvRecord& row)
{
    return row.size();
}

std::size_t filledCells(const CsvRecord& row)
{
    return row.filled();
}

/// The one that divides most rows alike. Where several do so equally well, the rarest in text and numbers is meant:
/// 1,5;2,5 has two columns.
char likeliestSeparator(std::string_view text, std::size_t start)
{
    char likeliest = ',';
    double best = 0.0;
    for (const Separator& separator : kSeparators) {
        const std::vector<SampledRow> rows = sample(text, start, separator.sign);
        const Width common = commonWidth(rows, allCells);
        const double share = common.cells > 1 ? double(common.rows) / double(rows.size()) : 0.0;
        if (share > best) {
            best = share;
            likeliest = separator.sign;
        }
    }
    return likeliest;
}

struct SeparatorLine {
    char separator = 0;      ///< 0: there is no such line
    std::size_t length = 0;  ///< [bytes] with its end
};

/// Excel's own first line, which names the separator.
SeparatorLine separatorLine(std::string_view text)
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

bool isNumber(std::string_view cell)
{
    return numberIn(cell, '.') || numberIn(cell, ',');
}

/// Whether the first row names the columns: it does where it is text above numbers, and where nothing speaks against
/// it.
bool beginsWithNames(std::span<const SampledRow> rows)
{
    const CsvRecord& first = rows.front().cells;
    int speaksFor = 0;
    int speaksAgainst = 0;
    for (std::size_t column = 0; column < first.size(); ++column) {
        std::size_t filled = 0;
        std::size_t numbers = 0;
        std::size_t equal = 0;
        for (const SampledRow& row : rows.subspan(1)) {
            const std::string_view cell = row.cells[column];
            filled += cell.empty() ? 0 : 1;
            numbers += isNumber(cell) ? 1 : 0;
            equal += cell == first[column] ? 1 : 0;
        }
        if (first[column].empty()) {
            continue;
        }
        const bool saysNumber = isNumber(first[column]);
        const bool isAboveNumbers = numbers * 2 > filled;
        speaksFor += !saysNumber && isAboveNumbers ? 1 : 0;
        speaksAgainst += saysNumber || (!isAboveNumbers && equal > 0) ? 1 : 0;
    }
    return speaksFor > speaksAgainst || speaksAgainst == 0;
}

/// A column's name on one line.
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

/// '.' or ',', by the numbers that can be read in one way only: 12,5 but not 1,234.
char decimalOf(const CsvTable& table)
{
    constexpr std::size_t kLooked = 200'000;  // cells
    std::size_t points = 0;
    std::size_t commas = 0;
    std::size_t undecided = 0;  // with a comma
    const std::size_t rows = std::min(table.rowCount(), 1 + kLooked / std::max<std::size_t>(1, table.columns.size()));
    for (std::size_t row = 0; row < rows; ++row) {
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            const std::string_view cell = table.cell(row, column);
            if (cell.find_first_of(".,") == std::string_view::npos) {
                continue;
            }
            const bool withPoint = numberIn(cell, '.').has_value();
            const bool withComma = numberIn(cell, ',').has_value();
            points += withPoint && !withComma ? 1 : 0;
            commas += withComma && !withPoint ? 1 : 0;
            undecided += withComma && withPoint && cell.find(',') != std::string_view::npos ? 1 : 0;
        }
    }
    // Where commas separate cells, those inside a number are of thousands.
    return commas > points || (commas + points == 0 && undecided > 0 && table.separator != ',') ? ',' : '.';
}

std::string_view startOf(std::span<const std::uint8_t> bytes)
{
    return {reinterpret_cast<const char*>(bytes.data()), std::min<std::size_t>(bytes.size(), 4)};
}

/// What is no text says so in its first bytes.
Result<void> refusePacked(std::span<const std::uint8_t> bytes, const std::string& source)
{
    const std::string_view start = startOf(bytes);
    if (start == "PK\x03\x04" || start == "\xD0\xCF\x11\xE0") {
        return error(GOSSIP_TEXT("%1 is a workbook or an archive, no text; open it in the spreadsheet program and save "
                                 "the table as CSV"),
                     {source});
    }
    if (bytes.size() > kLargestCsv) {
        return error(GOSSIP_TEXT("%1 is larger than %2 MB; save a part of the table"),
                     {source, std::to_string(kLargestCsv >> 20U)});
    }
    return {};
}

}  // namespace

/// Puts a table together. One use each.
class CsvBuilder {
public:
    CsvBuilder(std::string_view text, const std::string& source, const TextFormat& how)
        : m_text(text),
          m_source(source),
          m_how(how)
    {}

    Result<CsvTable> build();

private:
    Result<void> findHead();
    Result<void> addRows();
    void add(const CsvRecord& record, std::size_t number);

    std::string_view m_text;
    const std::string& m_source;
    const TextFormat& m_how;
    std::size_t m_start = 0;  ///< behind the line that names the separator
    CsvTable m_table;
    std::size_t m_firstRow = 1;  ///< number of the first that holds data
};

/// Where the table begins, and how wide it is. Machines write their settings above it, people a title: rows that fill
/// less than half of the width.
Result<void> CsvBuilder::findHead()
{
    const std::vector<SampledRow> rows = sample(m_text, m_start, m_table.separator);
    if (rows.empty()) {
        // An unclosed quote in the first row, or nothing at all.
        CsvRecord record;
        const Result<bool> first = CsvRecords(m_text, m_start, m_table.separator, m_source).next(record);
        return first ? error(GOSSIP_TEXT("%1 is empty"), {m_source}) : first.error();
    }
    const std::size_t filled = commonWidth(rows, filledCells).cells;
    const auto begin =
        std::find_if(rows.begin(), rows.end(), [&](const SampledRow& row) { return row.cells.filled() * 2 >= filled; });
    const std::span<const SampledRow> table(begin, rows.end());
    m_table.rowsAbove = table.front().number - 1;
    m_table.hasHeader = m_how.header == "auto" ? beginsWithNames(table) : m_how.header == "yes";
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
    m_table.columns = columnNames(&header, std::max(header.filled(), filled));
    return {};
}

void CsvBuilder::add(const CsvRecord& record, std::size_t number)
{
    for (std::size_t column = 0; column < m_table.columns.size(); ++column) {
        m_table.m_text += record[column];
        m_table.m_ends.push_back(std::uint32_t(m_table.m_text.size()));
    }
    m_table.m_rowNumbers.push_back(std::uint32_t(number));
    m_table.m_cellsInFile.push_back(std::uint32_t(record.filled()));
}

Result<void> CsvBuilder::addRows()
{
    CsvRecords records(m_text, m_start, m_table.separator, m_source);
    CsvRecord record;
    for (;;) {
        const Result<bool> more = records.next(record);
        if (!more) {
            return more.error();
        }
        if (!*more) {
            return {};
        }
        if (records.number() < m_firstRow || record.filled() == 0) {
            continue;
        }
        if (m_table.rowCount() == kMostCsvRows || m_table.m_ends.size() + m_table.columns.size() > kMostCsvCells) {
            return error(GOSSIP_TEXT("%1 has more than %2 rows or %3 cells; save a part of the table"),
                         {m_source, std::to_string(kMostCsvRows), std::to_string(kMostCsvCells)});
        }
        add(record, records.number());
    }
}

Result<CsvTable> CsvBuilder::build()
{
    const SeparatorLine named = separatorLine(m_text);
    m_start = named.length;
    const auto wanted = std::find_if(kSeparators.begin(), kSeparators.end(),
                                     [this](const Separator& each) { return each.name == m_how.separator; });
    m_table.separator = wanted != kSeparators.end() ? wanted->sign
                        : named.separator != 0      ? named.separator
                                                    : likeliestSeparator(m_text, m_start);
    if (Result<void> found = findHead(); !found) {
        return found.error();
    }
    if (Result<void> added = addRows(); !added) {
        return added.error();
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
    const auto separator = std::find_if(kSeparators.begin(), kSeparators.end(),
                                        [&](const Separator& each) { return each.sign == table.separator; });
    // A file's own first line may name any other sign.
    return {table.encoding,
            separator == kSeparators.end() ? std::string(1, table.separator) : std::string(separator->name),
            std::string(1, table.decimal), table.hasHeader ? "yes" : "no"};
}

namespace {

Result<CsvTable> readPlain(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& how)
{
    if (Result<void> isText = refusePacked(bytes, source); !isText) {
        return isText.error();
    }
    const Result<DecodedText> decoded = decodeText(bytes, how.encoding, source);
    if (!decoded) {
        return decoded.error();
    }
    const std::string_view text = decoded->text;
    if (const std::size_t zero = text.find('\0'); zero != std::string_view::npos) {
        const auto line = 1 + std::count(text.begin(), text.begin() + std::ptrdiff_t(zero), '\n');
        return error(GOSSIP_TEXT("%1, line %2 holds a zero byte: it is no text, or was cut off while it was written"),
                     {source, std::to_string(line)});
    }
    Result<CsvTable> table = CsvBuilder(text, source, how).build();
    if (table) {
        table->encoding = decoded->encoding;
        table->encodingAssumed = decoded->assumed;
        table->decimal = how.decimal == "auto" ? decimalOf(*table) : how.decimal == "," ? ',' : '.';
    }
    return table;
}

}  // namespace

Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& how)
{
    if (!startOf(bytes).starts_with("\x1F\x8B")) {
        return readPlain(bytes, source, how);
    }
    const auto content = gunzipped(bytes, kLargestCsv);
    return content ? readPlain(*content, source, how)
                   : error(GOSSIP_TEXT("%1: its gzip data are damaged or cut off, or hold more than %2 MB"),
                           {source, std::to_string(kLargestCsv >> 20U)});
}

}  // namespace gossip::datasets
