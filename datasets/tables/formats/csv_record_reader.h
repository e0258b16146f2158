// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/csv_splitter.h>
#include <gossip/core/result.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::datasets {

/// One CSV row. It spans several lines if a cell contains line breaks.
class CsvRecord {
public:
    [[nodiscard]] std::size_t size() const { return m_ends.size(); }
    /// Returns a cell without quotes, surrounding whitespace and control characters, because it may become a class
    /// name. Cells past the last one are empty.
    [[nodiscard]] std::string_view operator[](std::size_t cell) const;
    /// Returns the number of cells up to the last non-empty one. Spreadsheets often leave trailing separators.
    [[nodiscard]] std::size_t filledCount() const { return m_filled; }

    void clear();
    void add(std::string_view cell);

private:
    std::string m_text;
    std::vector<std::size_t> m_ends;
    std::size_t m_filled = 0;
};

/// Splits CSV text into records sequentially.
class CsvRecordReader {
public:
    /// \param text  UTF-8 text; must outlive the reader.
    /// \param start  Offset of the first record.
    /// \param separator  A space stands for any run of spaces and tabs.
    /// \param source  Name of the table in error messages; must outlive the reader.
    CsvRecordReader(std::string_view text, std::size_t start, char separator, const std::string& source);

    /// Reads the next record and returns false at the end. Fails on an unclosed quote, an overlong cell or too many
    /// columns.
    Result<bool> next(CsvRecord& record);
    /// One-based number of the record last read.
    [[nodiscard]] std::size_t recordNumber() const { return m_recordNumber; }

    /// Returns true if \p record, the one last read, spans several lines that look like rows of their own. Two stray
    /// quotes, such as ditto marks, have that effect.
    [[nodiscard]] bool mayHaveJoinedRows(const CsvRecord& record) const;

private:
    [[nodiscard]] bool isAtRecordEnd() const;
    void skipBlanks();
    CsvCell readCell(bool isFirst);

    std::string_view m_text;
    char m_separator;
    const std::string& m_source;
    std::string m_unquoted;
    std::size_t m_position = 0;
    std::size_t m_recordStart = 0;
    std::size_t m_recordNumber = 0;
};

/// Removes surrounding whitespace, including line breaks and non-breaking and ideographic spaces.
std::string_view trimmed(std::string_view text);

}  // namespace gossip::datasets
