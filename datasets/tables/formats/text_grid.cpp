// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/text_grid.h"

#include "engine/core/text/csv_splitter.h"

#include <algorithm>
#include <map>
#include <utility>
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
    const bool hasLineBreak = std::ranges::any_of(cell.text, [](char c) { return c == '\r' || c == '\n'; });
    if (!hasLineBreak || columns <= 1) {
        return false;
    }
    const auto separators = std::size_t(std::ranges::count(cell.text, separator));
    return separators + 1 >= columns;
}

/// Returns how many of the first rows from \p headerRow on have the usual number of \p sign outside quotes, and that
/// number.
std::pair<int, int> countRowsThatAgree(std::string_view text, int headerRow, char sign)
{
    constexpr int kRows = 200;
    std::map<int, int> rowsByCount;
    for (int row = 1; row < headerRow + kRows && !text.empty(); ++row) {
        int count = 0;
        for (bool isQuoted = false; !text.empty() && (isQuoted || (text[0] != '\r' && text[0] != '\n'));) {
            isQuoted = isQuoted != (text[0] == '"');
            count += int(!isQuoted && text[0] == sign);
            text.remove_prefix(1);
        }
        skipDelimiter(text);
        if (count > 0 && row >= headerRow) {
            ++rowsByCount[count];
        }
    }
    std::pair usual(0, 0);
    for (const auto& [count, rows] : rowsByCount) {
        usual = std::max(usual, {rows, count});
    }
    return usual;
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
    const auto commas = countRowsThatAgree(text, headerRow, ',');
    const auto semicolons = countRowsThatAgree(text, headerRow, ';');
    const auto tabs = countRowsThatAgree(text, headerRow, '\t');
    if (tabs.first > 0 && tabs >= std::max(commas, semicolons)) {
        return "tab";
    }
    return semicolons.first > 0 && semicolons >= commas ? ";" : ",";
}

Result<CellGrid> splitIntoCells(std::string_view text, const std::string& separator, const LoadProgress& progress)
{
    constexpr std::size_t kRowsPerReport = 256;
    const auto size = double(text.size());
    const char sign = separatorCharacter(separator);
    CellGrid grid;
    std::string buffer;
    std::vector<std::string> cells;
    for (std::size_t row = 1; !text.empty(); ++row) {
        if (row % kRowsPerReport == 0) {
            GOSSIP_TRY(reportProgress(progress, 1.0 - double(text.size()) / size));
        }
        const std::size_t previousColumns = grid.rowCount() > 0 ? grid.writtenCount(grid.rowCount() - 1) : 0;
        cells.clear();
        bool hasMore = true;
        while (hasMore && cells.size() <= kMaxCsvColumns) {
            text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
            const CsvCell cell = readCsvCell(text, 0, sign, buffer, kMaxCsvCellBytes);
            if (hasStrayQuote(cell, sign, previousColumns)) {
                return error(GOSSIP_TEXT("row %1: a quote is not closed in its row. Remove the quote"),
                             {std::to_string(row)});
            }
            cells.emplace_back(cell.text);
            text.remove_prefix(cell.end);
            hasMore = text.starts_with(sign);
            skipDelimiter(text);
        }
        GOSSIP_TRY(grid.add(cells, row));
    }
    return grid;
}

}  // namespace gossip::datasets
