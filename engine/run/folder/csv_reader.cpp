// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/csv_reader.h"

#include "engine/core/text/csv_splitter.h"
#include "engine/core/text/formula_guard.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/text_encoding.h"

#include <charconv>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

template <class Integer>
bool parseWholeInteger(const std::string& field, Integer& value)
{
    const auto [end, code] = std::from_chars(field.data(), field.data() + field.size(), value);
    return code == std::errc() && end == field.data() + field.size();
}

/// Returns true if \p line ends within a quoted cell. A quote in the middle of an unquoted cell opens none.
bool endsInQuotes(std::string_view line, bool beginsInQuotes)
{
    bool isInQuotes = beginsInQuotes;
    bool mayOpen = true;
    for (const char c : line) {
        if (c == '"' && (isInQuotes || mayOpen)) {
            isInQuotes = !isInQuotes;
            mayOpen = true;  // Two quotes stand for one.
        } else {
            mayOpen = c == ',';
        }
    }
    return isInQuotes;
}

}  // namespace

CsvReader::CsvReader(const std::string& path) : m_file(path, std::ios::binary), m_buffer(kMaxLineBytes) {}

bool CsvReader::next()
{
    if (m_malformed || !m_file.is_open()) {
        return false;
    }
    std::size_t size = 0;
    bool isInQuotes = false;
    do {
        char* const line = m_buffer.data() + size;
        m_file.getline(line, std::streamsize(m_buffer.size() - size));
        if (m_file.eof() && size == 0) {
            return false;  // End of file, or a truncated last line.
        }
        m_line += size == 0 ? 1 : 0;
        if (!m_file.good()) {  // The row is too long, cannot be read, or lacks a closing quote.
            m_malformed = true;
            return false;
        }
        size += std::size_t(m_file.gcount());
        m_buffer[size - 1] = '\n';
        isInQuotes = endsInQuotes({line, std::size_t(m_file.gcount())}, isInQuotes);
    } while (isInQuotes);                                                         // A name may hold a line break.
    const Result<DecodedText> decoded = decodeText({m_buffer.data(), size - 1});  // Without the line feed.
    if (!decoded) {
        m_malformed = true;
        return false;
    }
    std::string_view text = decoded->text;
    if (text.ends_with('\r')) {
        text.remove_suffix(1);
    }
    CsvLine line = splitCsvLine(text);
    m_fields = std::move(line.cells);
    for (std::string& field : m_fields) {
        field = unguardedText(std::move(field));
    }
    m_malformed = !line.wellFormed;
    return !m_malformed;
}

bool parseCsvField(const std::string& field, std::string& value)
{
    value = field;
    return true;
}

bool parseCsvField(const std::string& field, double& value)
{
    const std::optional<double> number = parseCsvNumber(field);
    value = number.value_or(0.0);
    return number && std::isfinite(value);
}

bool parseCsvField(const std::string& field, std::optional<double>& value)
{
    if (field.empty()) {
        value.reset();
        return true;
    }
    value = parseCsvNumber(field);
    return value.has_value();
}

bool parseCsvField(const std::string& field, std::uint64_t& value)
{
    return parseWholeInteger(field, value);
}

bool parseCsvField(const std::string& field, int& value)
{
    constexpr int kMaxValue = 1'000'000;
    return parseWholeInteger(field, value) && value >= 0 && value <= kMaxValue;
}

bool parseCsvField(const std::string& field, bool& value)
{
    value = field == "1";
    return field == "1" || field == "0";
}

}  // namespace gossip
