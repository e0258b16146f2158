// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/csv_reader.h"

#include "engine/core/text/csv_header.h"
#include "engine/core/text/csv_splitter.h"
#include "engine/core/text/string_utils.h"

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

}  // namespace

CsvReader::CsvReader(const std::string& path) : m_file(path, std::ios::binary), m_buffer(kMaxLineBytes) {}

bool CsvReader::next()
{
    if (m_malformed || !m_file.is_open()) {
        return false;
    }
    m_file.getline(m_buffer.data(), std::streamsize(m_buffer.size()));
    if (m_file.eof()) {
        return false;  // End of file, or a truncated last line.
    }
    ++m_line;
    if (m_file.fail() || m_file.gcount() < 1) {  // The line is too long or cannot be read.
        m_malformed = true;
        return false;
    }
    std::string_view text(m_buffer.data(), std::size_t(m_file.gcount()) - 1);  // Without the line feed.
    if (m_line == 1 && text.starts_with(kByteOrderMark)) {
        text.remove_prefix(kByteOrderMark.size());
    }
    if (text.ends_with('\r')) {
        text.remove_suffix(1);
    }
    CsvLine line = splitCsvLine(text);
    m_fields = std::move(line.cells);
    for (std::string& field : m_fields) {  // Undoes the guard against formulas.
        if (field.starts_with('\'') && withoutFormula(field.substr(1)) == field) {
            field.erase(0, 1);
        }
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
