// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/csv_record_reader.h"

#include "datasets/io/text_encoding.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/formats/row_words.h"

#include <gossip/core/utf8.h>

#include <algorithm>
#include <array>

namespace gossip::datasets {

namespace {

constexpr std::array<std::string_view, 6> kBlanks{" ", "\t", "\r", "\n", "\xC2\xA0", "\xE3\x80\x80"};

bool isLineEnd(char c)
{
    return c == '\n' || c == '\r';
}

/// Returns true if the byte can start a control character in UTF-8. A few other characters also match.
bool mayBeControl(unsigned char c)
{
    return c < ' ' || c == 0x7F || c == 0xC2 || c == 0xE2;
}

/// Returns true if the text of a record has several lines, most of which have enough separators for all its \p cells.
bool consistsOfRows(std::string_view text, char separator, std::size_t cells)
{
    const auto isSeparator = [separator](char c) { return c == separator || (separator == ' ' && c == '\t'); };
    std::size_t lines = 0;
    std::size_t rows = 0;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
        const auto separators = std::size_t(std::ranges::count_if(line, isSeparator));
        lines += line.empty() ? 0 : 1;
        rows += separators > 0 && separators + 1 >= cells ? 1 : 0;
        text.remove_prefix(std::min(line.size() + 1, text.size()));
    }
    return lines > 1 && rows * 2 > lines;
}

}  // namespace

std::string_view trimmed(std::string_view text)
{
    const auto isPlain = [](unsigned char c) { return c > ' ' && c < 0x80; };
    if (!text.empty() && isPlain(text.front()) && isPlain(text.back())) {
        return text;  // Fast path for most cells; no byte of a multi-byte space is printable ASCII.
    }
    const auto cut = [&text](std::string_view blank) {
        if (text.starts_with(blank)) {
            text.remove_prefix(blank.size());
            return true;
        }
        if (text.ends_with(blank)) {
            text.remove_suffix(blank.size());
            return true;
        }
        return false;
    };
    while (std::any_of(kBlanks.begin(), kBlanks.end(), cut)) {}
    return text;
}

std::string_view CsvRecord::operator[](std::size_t cell) const
{
    if (cell >= m_ends.size()) {
        return {};
    }
    const std::size_t start = cell == 0 ? 0 : m_ends[cell - 1];
    return std::string_view(m_text).substr(start, m_ends[cell] - start);
}

void CsvRecord::clear()
{
    m_text.clear();
    m_ends.clear();
    m_filled = 0;
}

void CsvRecord::add(std::string_view cell)
{
    cell = trimmed(cell);
    if (std::none_of(cell.begin(), cell.end(), mayBeControl)) {
        m_text += cell;
    } else {
        std::string line(cell);
        std::replace_if(line.begin(), line.end(), isLineEnd, ' ');
        m_text += truncateForDisplay(line, line.size());
    }
    m_filled = m_text.size() > (m_ends.empty() ? 0 : m_ends.back()) ? m_ends.size() + 1 : m_filled;
    m_ends.push_back(m_text.size());
}

CsvRecordReader::CsvRecordReader(std::string_view text, std::size_t start, char separator, const std::string& source)
    : m_text(text),
      m_separator(separator),
      m_source(source),
      m_position(start)
{}

bool CsvRecordReader::isAtRecordEnd() const
{
    return m_position == m_text.size() || isLineEnd(m_text[m_position]);
}

void CsvRecordReader::skipBlanks()
{
    m_position = std::min(m_text.find_first_not_of(m_separator == ' ' ? " \t" : " ", m_position), m_text.size());
}

CsvCell CsvRecordReader::readCell(bool isFirst)
{
    const std::string_view rest = m_text.substr(m_position);
    const auto cellUpTo = [&](std::string_view ends, std::size_t from) {
        const std::string_view text = rest.substr(0, rest.find_first_of(ends, from));
        return CsvCell{text, m_position + text.size()};
    };
    if (isFirst && startsWithCommentSign(rest) && rest.front() != m_separator) {
        // A stray quote in a comment must not swallow the lines after it.
        if (const CsvCell line = cellUpTo("\r\n", 0); std::ranges::count(line.text, '"') % 2 == 1) {
            return line;
        }
        if (m_separator == ' ') {  // The sign is not a cell of its own, so "# x y" names two columns.
            return cellUpTo(" \t\r\n", rest.find_first_not_of("#;/ \t"));
        }
    }
    if (m_separator == ' ' && !rest.starts_with('"')) {
        return cellUpTo(" \t\r\n", 0);
    }
    return readCsvCell(m_text, m_position, m_separator, m_unquoted, 2 * kMaxCsvCellBytes);
}

bool CsvRecordReader::mayHaveJoinedRows(const CsvRecord& record) const
{
    const std::string_view text = m_text.substr(m_recordStart, m_position - m_recordStart);
    return text.find('"') != std::string_view::npos && consistsOfRows(text, m_separator, record.size());
}

Result<bool> CsvRecordReader::next(CsvRecord& record)
{
    record.clear();
    if (m_position == m_text.size()) {
        return false;
    }
    ++m_recordNumber;
    m_recordStart = m_position;
    for (;;) {
        const std::size_t start = m_position;
        skipBlanks();
        const CsvCell cell = readCell(record.size() == 0);
        if (cell.quotes == CsvCell::Quotes::unclosed) {
            return error(GOSSIP_TEXT("%1, line %2: a quoted cell has no closing quote"),
                         {m_source, lineNumberAfter(m_text.substr(0, start))});
        }
        if (cell.text.size() > kMaxCsvCellBytes || record.size() == kMaxCsvColumns) {
            return error(
                GOSSIP_TEXT(
                    "%1, line %2 exceeds the limit of %3 columns or %4 bytes per cell; check that the file is a table"),
                {m_source, lineNumberAfter(m_text.substr(0, start)), std::to_string(kMaxCsvColumns),
                 std::to_string(kMaxCsvCellBytes)});
        }
        record.add(cell.text);
        m_position = cell.end;
        if (m_separator == ' ') {
            skipBlanks();
        }
        if (isAtRecordEnd()) {
            break;
        }
        m_position += m_separator == ' ' ? 0 : 1;
    }
    // A line end may be \n, \r\n or, from old programs, \r.
    if (m_text.substr(m_position).starts_with("\r\n")) {
        ++m_position;
    }
    m_position += m_position < m_text.size() ? 1 : 0;
    return true;
}

}  // namespace gossip::datasets
