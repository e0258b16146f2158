// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossip {

/// Reads a CSV file of a run directory line by line. The file is untrusted, so the line length is limited. A last line
/// without a line ending is considered truncated and is skipped. The byte order mark may be missing, as it is in
/// the files of version 3.0, and the CR LF line endings and Shift_JIS with which a spreadsheet saves are accepted.
class CsvReader {
public:
    static constexpr std::size_t kMaxLineBytes = 1 << 19;  ///< Large enough for a fault, which lists its workers twice.

    /// Opens the file. If that fails, isOpen() and next() return false.
    explicit CsvReader(const std::string& path);
    [[nodiscard]] bool isOpen() const { return m_file.is_open(); }

    /// Reads the next line into fields(). Returns false at the end of the file, at a truncated last line, and from the
    /// first malformed line onward.
    bool next();
    /// Returns true if next() stopped at a malformed line.
    [[nodiscard]] bool isMalformed() const { return m_malformed; }
    [[nodiscard]] std::size_t lineNumber() const { return m_line; }  ///< From 1. A break within quotes is no new line.

    [[nodiscard]] const std::vector<std::string>& fields() const { return m_fields; }

private:
    std::ifstream m_file;
    std::vector<char> m_buffer;
    std::vector<std::string> m_fields;
    std::size_t m_line = 0;
    bool m_malformed = false;
};

/// These parse one field into \p value. They return false if the field is not a valid value of that type.
bool parseCsvField(const std::string& field, std::string& value);
bool parseCsvField(const std::string& field, double& value);  ///< Requires a finite value.
/// An empty field yields nullopt. "nan" and "inf" are valid values.
bool parseCsvField(const std::string& field, std::optional<double>& value);
bool parseCsvField(const std::string& field, std::uint64_t& value);
bool parseCsvField(const std::string& field, int& value);   ///< Requires a value from 0 to 1,000,000.
bool parseCsvField(const std::string& field, bool& value);  ///< Requires 0 or 1.

}  // namespace gossip
