// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/text_grid.h"

#include "engine/core/text/csv_splitter.h"

#include <algorithm>
#include <vector>

namespace gossip::datasets {

namespace {

/// Removes the first character of \p text, or both characters of a Windows line end.
void skipDelimiter(std::string_view& text)
{
    if (text.starts_with("\r\n")) {
        text.remove_prefix(2);
    } else if (!text.empty()) {
        text.remove_prefix(1);
    }
}

/// Returns true if a quote is not closed, or if it encloses a line break and the separators of a whole row. The latter
/// happens when two stray quotes, such as inch signs, swallow the rows between them.
bool hasStrayQuote(const CsvCell& cell, char separator, std::size_t columns)
{
    if (cell.quotes == CsvCell::Quotes::unclosed) {
        return true;
    }
    const bool hasLineBreak = cell.text.find_first_of("\r\n") != std::string_view::npos;
    if (!hasLineBreak || columns <= 1) {
        return false;
    }
    const auto separators = std::size_t(std::ranges::count(cell.text, separator));
    return separators + 1 >= columns;
}

/// Returns the text from the first non-empty line at or after \p headerRow on.
std::string_view skipToHeaderLine(std::string_view text, int headerRow)
{
    for (int row = 1; !text.empty(); ++row) {
        const bool isEmptyLine = text.front() == '\r' || text.front() == '\n';
        if (row >= headerRow && !isEmptyLine) {
            break;
        }
        text.remove_prefix(std::min(text.find_first_of("\r\n"), text.size()));
        skipDelimiter(text);
    }
    return text;
}

/// Returns the characters of the first row that are not between quotes.
std::string unquotedPartOfFirstRow(std::string_view text)
{
    std::string unquoted;
    bool isQuoted = false;
    for (const char c : text) {
        if (c == '"') {
            isQuoted = !isQuoted;
        } else if (!isQuoted) {
            if (c == '\r' || c == '\n') {
                break;
            }
            unquoted += c;
        }
    }
    return unquoted;
}

char separatorCharacter(const std::string& separator)
{
    if (separator == "tab") {
        return '\t';
    }
    return separator == ";" ? ';' : ',';
}

}  // namespace

std::string proposeSeparator(std::string_view text, int headerRow)
{
    const std::string header = unquotedPartOfFirstRow(skipToHeaderLine(text, headerRow));
    const auto commas = std::ranges::count(header, ',');
    const auto semicolons = std::ranges::count(header, ';');
    const auto tabs = std::ranges::count(header, '\t');
    if (tabs > 0 && tabs >= std::max(commas, semicolons)) {
        return "tab";
    }
    if (semicolons > 0 && semicolons >= commas) {
        return ";";
    }
    return ",";
}

Result<CellGrid> splitIntoCells(std::string_view text, const std::string& separator, const std::string& source)
{
    const char sign = separatorCharacter(separator);
    CellGrid grid;
    std::string buffer;
    std::vector<std::string> cells;
    for (std::size_t row = 1; !text.empty(); ++row) {
        const std::size_t previousColumns = grid.rowCount() > 0 ? grid.writtenCount(grid.rowCount() - 1) : 0;
        cells.clear();
        bool hasMore = true;
        while (hasMore && cells.size() <= kMaxCsvColumns) {
            text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
            const CsvCell cell = readCsvCell(text, 0, sign, buffer, kMaxCsvCellBytes);
            if (hasStrayQuote(cell, sign, previousColumns)) {
                return error(GOSSIP_TEXT("%1, row %2: a quote is not closed in its row. Remove the quote"),
                             {source, std::to_string(row)});
            }
            cells.emplace_back(cell.text);
            text.remove_prefix(cell.end);
            hasMore = text.starts_with(sign);
            skipDelimiter(text);
        }
        if (!grid.add(cells, row)) {
            return tableTooLargeError(source);
        }
    }
    return grid;
}

}  // namespace gossip::datasets
