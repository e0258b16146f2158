// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::exporters {

/// Reads a CSV file of a run directory line by line. The file is untrusted, so the line length is limited. A last line
/// without a line ending is considered truncated and is skipped. A byte order mark and CR LF line endings, which
/// spreadsheets and editors may add, are accepted.
class CsvReader {
public:
    static constexpr std::size_t kMaxLineBytes = 1 << 18;  ///< Large enough for a group that lists every worker.

    /// Opens the file. If that fails, isOpen() and next() return false.
    explicit CsvReader(const std::string& path);
    [[nodiscard]] bool isOpen() const { return m_file.is_open(); }

    /// Reads the next line into fields(). Returns false at the end of the file, at a truncated last line, and from the
    /// first malformed line onward.
    bool next();
    /// Returns true if next() stopped at a malformed line.
    [[nodiscard]] bool isMalformed() const { return m_malformed; }
    [[nodiscard]] std::size_t lineNumber() const { return m_line; }  ///< Of the current line, counted from 1.

    [[nodiscard]] const std::vector<std::string>& fields() const { return m_fields; }
    /// Returns true if the current line equals the header \p names, or an older version of it that lacks the
    /// kAddedColumns.
    [[nodiscard]] bool isHeader(std::string_view names) const;

private:
    std::ifstream m_file;
    std::vector<char> m_buffer;
    std::vector<std::string> m_fields;
    std::size_t m_line = 0;
    bool m_malformed = false;
};

/// Parses the fields of one line in sequence. Once a field fails to parse as the requested type, ok() stays false.
class FieldReader {
public:
    explicit FieldReader(const std::vector<std::string>& fields) : m_fields(fields) {}

    std::string text();
    double number();                         ///< Requires a finite value.
    std::optional<double> optionalNumber();  ///< An empty field yields nullopt. "nan" and "inf" are valid values.
    std::uint64_t count();
    std::int64_t integer(std::int64_t minimum, std::int64_t maximum);
    /// Returns true if all fields were consumed and all of them were valid.
    [[nodiscard]] bool isDone() const { return m_ok && m_next == m_fields.size(); }
    [[nodiscard]] bool ok() const { return m_ok; }
    /// Returns true if the next field exists and is empty.
    [[nodiscard]] bool isEmpty() const { return m_next < m_fields.size() && m_fields[m_next].empty(); }

private:
    const std::vector<std::string>& m_fields;
    std::size_t m_next = 0;
    bool m_ok = true;
};

}  // namespace gossip::exporters
