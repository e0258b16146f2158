// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/csv_splitter.h"

namespace gossip {
namespace {

/// Returns the offset of the first separator or line break from \p position on, or the size of the text.
std::size_t findCsvCellEnd(std::string_view csv, std::size_t position, char separator)
{
    while (position < csv.size() && csv[position] != separator && csv[position] != '\n' && csv[position] != '\r') {
        ++position;
    }
    return position;
}

}  // namespace

CsvCell readCsvCell(std::string_view csv, std::size_t start, char separator, std::string& buffer,
                    std::size_t maxQuotedBytes)
{
    if (start == csv.size() || csv[start] != '"') {
        const std::size_t end = findCsvCellEnd(csv, start, separator);
        return {csv.substr(start, end - start), end};
    }
    buffer.clear();
    std::size_t position = start + 1;
    for (;;) {
        const std::size_t quote = csv.find('"', position);
        if (quote == std::string_view::npos || quote - start > maxQuotedBytes) {
            return {csv.substr(start + 1), csv.size(), CsvCell::Quotes::unclosed};
        }
        buffer += csv.substr(position, quote - position);
        position = quote + 1;
        if (position == csv.size() || csv[position] != '"') {
            break;
        }
        buffer += '"';  // Two quotes stand for one.
        ++position;
    }
    const std::size_t end = findCsvCellEnd(csv, position, separator);
    buffer += csv.substr(position, end - position);
    const CsvCell::Quotes quotes = end == position ? CsvCell::Quotes::valid : CsvCell::Quotes::textAfter;
    return {buffer, end, quotes};
}

CsvLine splitCsvLine(std::string_view line)
{
    CsvLine result;
    std::string buffer;
    for (std::size_t start = 0; start <= line.size();) {
        const CsvCell cell = readCsvCell(line, start, ',', buffer);
        std::string& text = result.cells.emplace_back(cell.text);
        const bool endsAtLineBreak = cell.end < line.size() && line[cell.end] != ',';
        if (endsAtLineBreak) {
            text += line.substr(cell.end);
            result.wellFormed = false;
            break;
        }
        if (cell.quotes != CsvCell::Quotes::valid) {
            result.wellFormed = false;
        }
        start = cell.end + 1;
    }
    return result;
}

}  // namespace gossip
