// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/table_finder.h"

#include "datasets/tables/csv_table.h"
#include "datasets/tables/formats/row_profile.h"
#include "datasets/tables/formats/row_words.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxPreambleRows = 5000;
constexpr std::size_t kConvincingDataRows = 5;  ///< So many data rows in a row are not part of a preamble by chance.
constexpr std::size_t kHeaderVoteRows = 200;
constexpr std::size_t kMaxTablesInFile = 16;

std::set<std::string_view> distinctCells(const CellGrid& grid, std::size_t row)
{
    std::set<std::string_view> cells;
    for (std::size_t column = 0; column < grid.filledCount(row); ++column) {
        cells.insert(grid.cell(row, column));
    }
    cells.erase(std::string_view());
    return cells;
}

std::optional<std::size_t> findRowThatNames(const CellGrid& grid, RowRange range, std::span<const std::string> names)
{
    const std::size_t end = names.empty() ? 0 : std::min(range.end, range.begin + kMaxPreambleRows);
    for (std::size_t row = range.begin; row < end; ++row) {
        const std::set<std::string_view> cells = distinctCells(grid, row);
        if (std::ranges::all_of(names, [&cells](const std::string& name) { return cells.contains(name); })) {
            return row;
        }
    }
    return std::nullopt;
}

/// Returns true if a row has several numbers and they rise in equal steps, as channel numbers and wavelengths do.
bool countsUp(const CellGrid& grid, std::size_t row)
{
    std::vector<double> numbers;
    for (std::size_t column = 0; column < grid.filledCount(row); ++column) {
        if (const std::optional<double> number = parseCellNumber(grid.cell(row, column), '.')) {
            numbers.push_back(*number);
        }
    }
    const double step = numbers.size() > 2 ? numbers[1] - numbers[0] : 0.0;
    const auto isOtherStep = [step](double a, double b) { return std::abs(b - a - step) > step / 100.0; };
    return step > 0.0 && std::ranges::adjacent_find(numbers, isOtherStep) == numbers.end();
}

/// Finds one table in a range of rows.
class TableFinder {
public:
    TableFinder(const CellGrid& grid, RowRange range, std::span<const std::string> inputs)
        : m_grid(grid),
          m_range(range),
          m_inputs(inputs),
          m_inputsRow(findRowThatNames(grid, range, inputs)),
          m_profile(grid, {m_inputsRow ? *m_inputsRow + 1 : range.begin, range.end})
    {}

    /// \param rest  Receives the ranges above and below the table, which may hold further tables.
    FoundTable find(std::vector<RowRange>& rest);

private:
    [[nodiscard]] std::size_t findData() const;
    [[nodiscard]] bool couldBeHeader(std::size_t row) const;
    [[nodiscard]] std::size_t countUnnamed(const FoundTable& table) const;
    [[nodiscard]] std::optional<std::size_t> findHeaderAbove(std::size_t data) const;
    void addSecondHeaderRow();
    [[nodiscard]] bool votesForHeader(std::size_t first) const;
    std::size_t locate();
    [[nodiscard]] bool isComment(std::size_t row) const;
    [[nodiscard]] bool isUnits(std::size_t row) const;
    [[nodiscard]] bool isCaptioned(std::size_t row, bool isAtEdge) const;
    [[nodiscard]] bool isNote(std::size_t row, bool isAtEdge) const;
    [[nodiscard]] bool startsOtherTable(std::size_t row, bool followsNote) const;
    [[nodiscard]] std::size_t findFooter(RowRange part) const;
    std::size_t addRows(RowRange part);

    const CellGrid& m_grid;
    RowRange m_range;
    std::span<const std::string> m_inputs;
    std::optional<std::size_t> m_inputsRow;
    RowProfile m_profile;
    FoundTable m_table;
    std::vector<std::string> m_names;
    std::set<std::string_view> m_nameSet;
    std::set<std::string_view> m_preambleKeys;  ///< The first cell of each row of the preamble.
};

/// Returns the start of the first convincing run of data rows, or else of the longest one.
std::size_t TableFinder::findData() const
{
    const std::size_t end = std::min(m_range.end, m_range.begin + kMaxPreambleRows);
    RowRange longest{m_range.begin, m_range.begin};
    for (std::size_t row = m_range.begin, start = row; row < end; ++row) {
        if (m_profile.isComment(row) || !m_profile.match(row).isData()) {
            start = row + 1;
        } else if (row + 1 - start > longest.end - longest.begin) {
            longest = {start, row + 1};
        }
        if (longest.end - longest.begin == kConvincingDataRows) {
            break;
        }
    }
    return longest.begin;
}

bool TableFinder::couldBeHeader(std::size_t row) const
{
    const RowMatch match = m_profile.match(row);
    const std::size_t cells = m_grid.filledCount(row);
    const std::size_t distinct = distinctCells(m_grid, row).size();
    if (!match.isText() || distinct < 2 || (match.typical > 0 && distinct < match.filled)) {
        return false;
    }
    if (m_profile.isComment(row)) {  // NumPy and gnuplot write the header as a comment.
        return cells >= m_profile.width() && cells <= m_grid.writtenCount(row + 1);
    }
    const bool interruptsData = row > m_range.begin && m_profile.match(row - 1).isData() && !m_profile.followsGap(row);
    return cells >= m_profile.width() || (cells * 2 >= m_profile.width() && !interruptsData);
}

/// Counts the columns whose name is missing or taken. The first one may lack it, as an index column often does.
std::size_t TableFinder::countUnnamed(const FoundTable& table) const
{
    std::vector<std::string> names = headerNames(m_grid, table);
    names.resize(std::max(names.size(), m_profile.width()));
    std::set<std::string_view> taken;
    std::size_t unnamed = 0;
    for (std::size_t column = 0; column < names.size(); ++column) {
        const bool isMissing = column > 0 && m_profile.isUsuallyFilled(column);
        unnamed += (names[column].empty() ? isMissing : !taken.insert(names[column]).second) ? 1 : 0;
    }
    return unnamed;
}

/// Returns the nearest row of names above the data, passing over units and the like that belong to a row above them.
std::optional<std::size_t> TableFinder::findHeaderAbove(std::size_t data) const
{
    const auto namesAll = [this](std::size_t row) { return countUnnamed({row, {}, {}}) == 0; };
    std::optional<std::size_t> header;
    for (std::size_t row = data; row-- > m_range.begin;) {
        if (header && (m_profile.followsGap(row + 1) || (m_profile.match(row).isData() && !isCaptioned(row, true)))) {
            break;
        }
        if (!couldBeHeader(row)) {
            continue;
        }
        if (header) {
            const bool isBetter = isUnits(*header) || (!m_profile.isComment(row) && namesAll(row) &&
                                                       (m_profile.isComment(*header) || !namesAll(*header)));
            if (!isBetter || m_grid.filledCount(row) < m_grid.filledCount(*header)) {
                break;
            }
        }
        header = row;
    }
    return header;
}

void TableFinder::addSecondHeaderRow()
{
    const std::size_t header = *m_table.header;
    for (const std::size_t lower : {header + 1, header}) {
        if (lower == m_range.begin || lower == m_range.end || m_profile.followsGap(lower)) {
            continue;
        }
        const std::size_t other = lower == header ? header - 1 : lower;
        const FoundTable both{lower, lower - 1, {}};
        if (m_profile.match(other).isText() && !m_profile.isComment(other) && !isUnits(other) &&
            distinctCells(m_grid, other).size() > 1 && countUnnamed(both) < countUnnamed(m_table)) {
            m_table = both;
            return;
        }
    }
}

/// Decides about a first row that does not stand out. It is a header if it has text above numeric columns, or if there
/// is no evidence against it.
bool TableFinder::votesForHeader(std::size_t first) const
{
    const std::size_t end = std::min(m_range.end, first + kHeaderVoteRows);
    int votesFor = 0;
    int votesAgainst = 0;
    bool namesCategories = false;
    for (std::size_t column = 0; column < m_grid.filledCount(first); ++column) {
        const std::string_view name = m_grid.cell(first, column);
        if (name.empty()) {
            continue;
        }
        std::size_t filled = 0;
        std::size_t numbers = 0;
        std::size_t equal = 0;
        for (std::size_t row = first + 1; row < end; ++row) {
            const std::string_view cell = m_grid.cell(row, column);
            filled += cell.empty() ? 0 : 1;
            numbers += isNumericCell(cell) ? 1 : 0;
            equal += cell == name ? 1 : 0;
        }
        const bool saysNumber = isNumericCell(name);
        const bool isAboveNumbers = numbers * 2 > filled;
        votesFor += !saysNumber && isAboveNumbers ? 1 : 0;
        votesAgainst += saysNumber || (!isAboveNumbers && equal > 0) ? 1 : 0;
        namesCategories |= !saysNumber && equal == 0 && m_profile.contentOf(column) != RowProfile::Content::codes;
    }
    return votesFor > votesAgainst || votesAgainst == 0 ||
           (namesCategories && first + 1 < end && countsUp(m_grid, first) && !countsUp(m_grid, first + 1));
}

/// Finds the header, if there is one, and returns the row after it or the first row of the table.
std::size_t TableFinder::locate()
{
    if (m_inputsRow) {
        m_table.header = m_inputsRow;
        return *m_inputsRow + 1;
    }
    const std::size_t data = findData();
    std::size_t first = m_range.begin;
    if (const std::optional<std::size_t> header = findHeaderAbove(data)) {
        for (std::size_t row = *header + 1; row <= data; ++row) {
            first = m_profile.followsGap(row) ? row : first;
        }
        // A row that is too short, and set apart from the data, belongs to the preamble of a table without names.
        if (first == m_range.begin || m_grid.filledCount(*header) >= m_profile.width()) {
            m_table.header = header;
            addSecondHeaderRow();
            return *m_table.header + 1;
        }
    }
    while (first + 1 < m_range.end) {
        const std::size_t cells = m_grid.filledCount(first);
        const bool isTitle = cells * 2 < m_profile.width() ||
                             (cells < m_profile.width() && cells == 1 && m_profile.match(first).typical == 0);
        const bool isLastComment = cells > 1 && cells == m_profile.width() && !m_profile.isComment(first + 1) &&
                                   first + 1 == data && !m_profile.match(first).isData();
        if (!isTitle && (!m_profile.isComment(first) || isLastComment)) {
            break;
        }
        ++first;
    }
    if (!votesForHeader(first)) {
        return first;
    }
    m_table.header = first;
    return first + 1;
}

bool TableFinder::isComment(std::size_t row) const
{
    if (!m_profile.isComment(row) || m_inputs.empty()) {
        return m_profile.isComment(row);
    }
    // In prediction, a whole row is not dropped for the sake of a first cell such as "#ERR" or "#2 left".
    return m_grid.cell(row, 0).find(' ') == std::string_view::npos
               ? m_grid.writtenCount(row) < m_profile.width()
               : m_grid.filledCount(row) < m_profile.width() || m_profile.match(row).typical == 0;
}

bool TableFinder::isUnits(std::size_t row) const
{
    std::size_t cells = 0;
    std::size_t units = 0;
    for (std::size_t column = 0; column < m_grid.filledCount(row); ++column) {
        const std::string_view cell = m_grid.cell(row, column);
        // A merged cell of a workbook repeats the name above it.
        if (!cell.empty() && cell != "-" && (row == 0 || cell != m_grid.cell(row - 1, column))) {
            ++cells;
            units += isColumnAnnotation(cell) ? 1 : 0;
        }
    }
    return (units * 2 > cells || isUnitsCaption(m_grid.cell(row, m_grid.firstFilled(row)))) &&
           m_profile.match(row).isText();
}

/// Returns true for a row of limits or statistics, or an end mark. A word such as "Max" can also be a value, so in the
/// middle of a table it counts only at the start of a row that is incomplete, or that is unlike the data in another
/// cell too.
bool TableFinder::isCaptioned(std::size_t row, bool isAtEdge) const
{
    const std::size_t first = m_grid.firstFilled(row);
    const std::size_t cells = m_grid.filledCount(row);
    for (std::size_t column = first; column < (isAtEdge ? cells : first + 1); ++column) {
        const bool isSubtotal = column == first && isSubtotalCaption(m_grid.cell(row, column));
        if (!isSubtotal && (m_profile.isTypical(row, column) || !isRowCaption(m_grid.cell(row, column)))) {
            continue;
        }
        const bool isInput = column < m_names.size() && std::ranges::count(m_inputs, m_names[column]) > 0;
        const bool isFreeText =
            m_profile.contentOf(column) == RowProfile::Content::anything && m_profile.isUsuallyFilled(column);
        const RowMatch match = m_profile.match(row);
        const bool isUnlikeData = match.hasHoles || (m_inputs.empty() && match.foreign > 1);
        if ((!isInput || cells == 1) && (isSubtotal || (isAtEdge && !isFreeText) || isUnlikeData)) {
            return true;
        }
    }
    return false;
}

/// Returns true for a row of mere text or a ruled line, such as a logger's message.
bool TableFinder::isNote(std::size_t row, bool isAtEdge) const
{
    if (!m_inputs.empty() || !m_profile.mayBeText(row)) {
        return false;
    }
    const RowMatch match = m_profile.match(row);
    return match.placeholders == match.filled ||
           (match.typical == 0 && (match.hasHoles || (isAtEdge && match.isText())));
}

bool TableFinder::startsOtherTable(std::size_t row, bool followsNote) const
{
    if (!m_profile.mayBeText(row) || row + 1 == m_range.end) {
        return false;
    }
    const RowMatch match = m_profile.match(row);
    if (!match.breaksPattern || match.isData() || match.filled < 2) {
        return false;
    }
    const std::set<std::string_view> cells = distinctCells(m_grid, row);
    const auto known = std::ranges::count_if(cells, [this](std::string_view cell) { return m_nameSet.contains(cell); });
    if (known > 1 && std::size_t(known) * 2 >= cells.size()) {
        return true;  // The columns have changed their order or number.
    }
    const bool standsOut = followsNote || m_profile.followsGap(row) || (m_inputs.empty() && match.foreign > 2);
    return standsOut && match.typical == 0 && cells.size() == match.filled &&
           m_grid.filledCount(row) >= m_grid.filledCount(row + 1);
}

/// Returns where the rows at the end of a part stop being data. They may be the preamble of the next log.
std::size_t TableFinder::findFooter(RowRange part) const
{
    std::size_t footer = part.end;
    for (std::size_t row = part.end; row-- > part.begin;) {
        const RowMatch match = m_profile.match(row);
        const bool isPreamble =
            part.end < m_range.end && m_preambleKeys.contains(m_grid.cell(row, m_grid.firstFilled(row)));
        const bool isOdd = match.foreign > 0 && !match.isData();
        const bool isSetApart = m_inputs.empty() && isOdd && match.hasHoles && m_profile.followsGap(row);
        if (isPreamble || isSetApart || isCaptioned(row, true) || isNote(row, false)) {
            footer = row;
        } else if (!isComment(row) && !(isOdd && (m_inputs.empty() || match.hasHoles))) {
            break;
        }
    }
    return footer;
}

/// Adds the data rows between one header and the next, and returns where they end.
std::size_t TableFinder::addRows(RowRange part)
{
    while (part.begin < part.end && (isComment(part.begin) || isUnits(part.begin) || isCaptioned(part.begin, true) ||
                                     isNote(part.begin, true))) {
        ++part.begin;
    }
    const std::size_t footer = findFooter(part);
    bool followsNote = false;
    for (std::size_t row = part.begin; row < footer; ++row) {
        if (isComment(row)) {
            continue;
        }
        if (startsOtherTable(row, followsNote)) {
            m_table.isInterrupted |= row + 1 < footer && m_profile.match(row + 1).isData();
            return row;
        }
        followsNote = isCaptioned(row, false) || isNote(row, false);
        if (!followsNote) {
            m_table.rows.push_back(std::uint32_t(row));
        }
    }
    return footer;
}

FoundTable TableFinder::find(std::vector<RowRange>& rest)
{
    std::size_t begin = locate();
    m_table.width = m_profile.width();
    m_names = headerNames(m_grid, m_table);
    m_nameSet.insert(m_names.begin(), m_names.end());
    const std::size_t top = m_table.header.value_or(begin);
    rest.push_back({m_range.begin, m_table.groupHeader.value_or(top)});
    for (std::size_t row = m_range.begin; row < top; ++row) {
        if (const std::size_t column = m_grid.firstFilled(row);
            m_profile.contentOf(column) == RowProfile::Content::numbers ? !m_profile.isTypical(row, column)
                                                                        : !m_profile.match(row).isData()) {
            m_preambleKeys.insert(m_grid.cell(row, column));
        }
    }
    for (std::size_t row = begin; row <= m_range.end; ++row) {
        if (row == m_range.end || (m_table.header && m_grid.areEqual(row, *m_table.header))) {
            rest.push_back({addRows({begin, row}), row});
            begin = row + 1;
        }
    }
    return std::move(m_table);
}

}  // namespace

std::vector<FoundTable> findTables(const CellGrid& grid, std::span<const std::string> inputs)
{
    const auto sizeOf = [](RowRange range) { return range.end - range.begin; };
    std::vector<FoundTable> tables;
    std::vector<RowRange> ranges{{0, grid.rowCount()}};
    while (grid.rowCount() > 0 && !ranges.empty() && tables.size() < kMaxTablesInFile) {
        const auto largest = std::ranges::max_element(ranges, {}, sizeOf);
        const RowRange range = *largest;
        ranges.erase(largest);
        tables.push_back(TableFinder(grid, range, inputs).find(ranges));
        std::erase_if(ranges, [&sizeOf](RowRange each) { return sizeOf(each) < 2; });
    }
    return tables;
}

std::vector<std::string> headerNames(const CellGrid& grid, const FoundTable& table)
{
    if (!table.header) {
        return {};
    }
    const std::size_t upper = table.groupHeader.value_or(*table.header);
    const std::size_t columns = std::max(grid.filledCount(*table.header), grid.filledCount(upper));
    std::map<std::string_view, int> counts;
    for (std::size_t column = 0; column < columns; ++column) {
        ++counts[grid.cell(*table.header, column)];
    }
    std::vector<std::string> names;
    std::string_view group;  // A merged cell leaves its text in the first of its columns only.
    for (std::size_t column = 0; column < columns; ++column) {
        const std::string_view name = grid.cell(*table.header, column);
        const std::string_view above = table.groupHeader ? grid.cell(upper, column) : std::string_view();
        group = above.empty() ? group : above;
        names.push_back(name.empty()                         ? std::string(above)
                        : counts[name] > 1 && !group.empty() ? std::string(group) + ' ' + std::string(name)
                                                             : std::string(name));
    }
    return names;
}

}  // namespace gossip::datasets
