// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/csv_reader.h"

#include "run_store/csv_headers.h"

#include <gossip/core/csv_splitter.h>
#include <gossip/core/string_utils.h>

#include <charconv>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::exporters {

namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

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
    if (m_file.fail() || m_file.gcount() < 1) {
        m_malformed = true;
        return false;
    }
    std::string_view text(m_buffer.data(), std::size_t(m_file.gcount()) - 1);
    if (m_line == 1 && text.starts_with(kByteOrderMark)) {
        text.remove_prefix(kByteOrderMark.size());
    }
    if (text.ends_with('\r')) {
        text.remove_suffix(1);
    }
    CsvLine line = splitCsvLine(text, CsvSpaces::keep);
    m_fields = std::move(line.cells);
    m_malformed = !line.wellFormed;
    return !m_malformed;
}

bool CsvReader::isHeader(std::string_view names) const
{
    std::string joined;
    for (const std::string& field : m_fields) {
        joined += (joined.empty() ? "" : ",") + field;
    }
    for (const std::string_view added : kAddedColumns) {
        if (joined != names && names.ends_with(added)) {
            names.remove_suffix(added.size());
        }
    }
    return joined == names;
}

std::string FieldReader::text()
{
    m_ok = m_ok && m_next < m_fields.size();
    return m_ok ? m_fields[m_next++] : std::string();
}

double FieldReader::number()
{
    const auto value = parseCsvNumber(text());
    m_ok = m_ok && value && std::isfinite(*value);
    return m_ok ? *value : 0.0;
}

std::optional<double> FieldReader::optionalNumber()
{
    const std::string field = text();
    if (field.empty()) {
        return std::nullopt;
    }
    const auto value = parseCsvNumber(field);
    m_ok = m_ok && value;
    return value;
}

std::uint64_t FieldReader::count()
{
    const std::string field = text();
    std::uint64_t value = 0;
    const auto [end, code] = std::from_chars(field.data(), field.data() + field.size(), value);
    m_ok = m_ok && code == std::errc() && end == field.data() + field.size();
    return m_ok ? value : 0;
}

std::int64_t FieldReader::integer(std::int64_t minimum, std::int64_t maximum)
{
    const std::string field = text();
    std::int64_t value = 0;
    const auto [end, code] = std::from_chars(field.data(), field.data() + field.size(), value);
    m_ok = m_ok && code == std::errc() && end == field.data() + field.size() && value >= minimum && value <= maximum;
    return m_ok ? value : minimum;
}

}  // namespace gossip::exporters
