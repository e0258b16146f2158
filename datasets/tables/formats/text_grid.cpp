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
    text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(1, text.size()));
}

/// Returns true if a quote is not closed, or if it encloses a line break and the separators of a whole row. The latter
/// happens when two stray quotes, such as inch signs, swallow the rows between them.
bool hasStrayQuote(const CsvCell& cell, char separator, std::size_t columns)
{
    const bool hasLineBreak = cell.text.find_first_of("\r\n") != std::string_view::npos;
    return cell.quotes == CsvCell::Quotes::unclosed ||
           (hasLineBreak && columns > 1 && std::size_t(std::ranges::count(cell.text, separator)) + 1 >= columns);
}

}  // namespace

std::string proposeSeparator(std::string_view text, int headerRow)
{
    for (int row = 1; !text.empty() && (row < headerRow || text.front() == '\r' || text.front() == '\n'); ++row) {
        text.remove_prefix(std::min(text.find_first_of("\r\n"), text.size()));
        skipDelimiter(text);
    }
    std::string header;
    bool isQuoted = false;
    for (const char c : text) {
        isQuoted = isQuoted != (c == '"');
        if (!isQuoted && (c == '\r' || c == '\n')) {
            break;
        }
        header += isQuoted ? ' ' : c;
    }
    const auto commas = std::ranges::count(header, ',');
    const auto semicolons = std::ranges::count(header, ';');
    const auto tabs = std::ranges::count(header, '\t');
    if (tabs > 0 && tabs >= std::max(commas, semicolons)) {
        return "tab";
    }
    return semicolons > 0 && semicolons >= commas ? ";" : ",";
}

Result<CellGrid> splitIntoCells(std::string_view text, const std::string& separator, const std::string& source)
{
    const char sign = separator == "tab" ? '\t' : separator == ";" ? ';' : ',';
    CellGrid grid;
    std::string buffer;
    std::vector<std::string> cells;
    for (std::size_t row = 1; !text.empty(); ++row) {
        const std::size_t columns = grid.rowCount() > 0 ? grid.writtenCount(grid.rowCount() - 1) : 0;
        cells.clear();
        for (bool hasMore = true; hasMore && cells.size() <= kMaxCsvColumns;) {
            text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
            const CsvCell cell = readCsvCell(text, 0, sign, buffer, kMaxCsvCellBytes);
            if (hasStrayQuote(cell, sign, columns)) {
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
