// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/text_grid.h"

#include "datasets/io/file_names.h"
#include "datasets/tables/formats/csv_record_reader.h"
#include "datasets/tables/formats/row_profile.h"
#include "datasets/tables/formats/row_words.h"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace gossip::datasets {

namespace {

constexpr std::size_t kSniffedRows = 2000;  ///< Leading rows used to detect the separator; enough for a long preamble.
constexpr std::size_t kSniffedCells = 50'000;

struct CsvSeparator {
    char character;
    std::string_view name;  ///< As written in TextFormat.
};
/// Ordered so that the characters that are rarest in text and numbers come first.
constexpr std::array<CsvSeparator, 5> kSeparators{{{'\t', "tab"}, {';', ";"}, {'|', "|"}, {',', ","}, {' ', "space"}}};

/// Returns true if a row of words contains one of the other separators, other than as a decimal comma.
bool holdsOtherSeparator(const CsvRecord& words)
{
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (words[i].find_first_of(",;|") != std::string_view::npos && !isNumericCell(words[i])) {
            return true;
        }
    }
    return false;
}

/// Returns the share of the leading rows that \p separator splits into the same number of cells, or 0 if it splits
/// few rows at all. It stops at an unclosed quote, which the full pass reports later.
double scoreSeparator(std::string_view text, std::size_t start, char separator)
{
    const std::string noSourceName;
    CsvRecordReader records(text, start, separator, noSourceName);
    CsvRecord record;
    std::map<std::size_t, std::size_t> widths;
    std::size_t rows = 0;
    std::size_t cells = 0;
    std::size_t split = 0;
    std::size_t sinceFirstSplit = 0;
    std::size_t otherwiseSplit = 0;  // Consecutive rows that have another separator.
    for (Result<bool> more = records.next(record); rows < kSniffedRows && cells < kSniffedCells && more && *more;
         more = records.next(record)) {
        const bool isComment = startsWithCommentSign(record[0]) && (record[0].find(' ') <= 2 || record[0].size() <= 1);
        if (record.filledCount() == 0 || isComment) {
            continue;
        }
        ++rows;
        cells += record.size();
        otherwiseSplit = separator == ' ' && holdsOtherSeparator(record) ? otherwiseSplit + 1 : 0;
        if (record.size() > 1 && otherwiseSplit == 0) {
            ++widths[record.size()];
            ++split;
        }
        sinceFirstSplit += split > 0 ? 1 : 0;
    }
    // The sentences of a long preamble must not outvote the table below them.
    if (otherwiseSplit > 2 || split * 2 <= sinceFirstSplit || (split == 1 && rows > 2)) {
        return 0.0;
    }
    const auto common = std::ranges::max_element(widths, {}, [](const auto& each) { return each.second; });
    return double(common->second) / double(rows);
}

/// Returns the separator with the best score. Ties go to the character that is rarest in text and numbers, so 1,5;2,5
/// has two columns.
char detectSeparator(std::string_view text, std::size_t start)
{
    char likeliest = ',';
    double best = 0.0;
    for (const CsvSeparator& separator : kSeparators) {
        // Blanks also split the rows of a table with tabs, but they lose its empty cells, so they must be far better.
        const double handicap = separator.character == ' ' && likeliest == '\t' ? 0.75 : 1.0;
        if (const double score = handicap * scoreSeparator(text, start, separator.character); score > best) {
            best = score;
            likeliest = separator.character;
        }
        if (best == 1.0) {
            break;
        }
    }
    return likeliest;
}

struct SeparatorLine {
    char separator = 0;      ///< 0 if there is no such line.
    std::size_t length = 0;  ///< In bytes, including the line end.
};

/// Parses Excel's optional first line "sep=x", which names the separator.
SeparatorLine parseSeparatorLine(std::string_view text)
{
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    std::string_view line = text.substr(0, end);
    if (line.size() > 2 && line.front() == '"' && line.back() == '"') {
        line = line.substr(1, line.size() - 2);
    }
    if (line.size() != 5 || !(line.starts_with("sep=") || line.starts_with("SEP="))) {
        return {};
    }
    const std::size_t lineEnd = text.substr(end).starts_with("\r\n") ? 2 : 1;
    return {line.back(), std::min(end + lineEnd, text.size())};
}

/// Puts together what blanks have split although it is one cell: a file name or a label of several words, a date and
/// its time, and a column name and its unit.
class WordJoiner {
public:
    explicit WordJoiner(const CellGrid& words) : m_words(words)
    {
        std::set<std::string_view> firstWords;
        bool seenTime = false;
        for (std::size_t row = 0; row < words.rowCount(); ++row) {
            if (const std::optional<std::size_t> image = findImage(row)) {
                m_nameStart = std::min(m_nameStart, *image);
                const std::size_t after = words.filledCount(row) - *image - 1;
                m_cellsAfterName = after > 0 ? std::min(m_cellsAfterName, after) : m_cellsAfterName;
                firstWords.insert(firstWords.size() < 2 ? words.cell(row, 0) : *firstWords.begin());
            }
            if (!seenTime && row > 0 && isTimeAfterDate(row, 1)) {
                seenTime = true;
                m_joinsTime = join(row - 1).size() + 1 == words.filledCount(row);
            }
        }
        // A first word that never changes is not a column, but the start of names such as "Image 1.png".
        if (firstWords.size() == 1 && m_cellsAfterName != kUnknown && !splitFromName(*firstWords.begin())) {
            m_nameStart = 0;
        }
    }

    [[nodiscard]] std::vector<std::string> join(std::size_t row) const
    {
        const std::optional<std::size_t> image = findImage(row);
        std::vector<std::string> cells;
        const bool isRowOfUnits = m_words.cell(row, 0).find_first_of("[(-") == 0;
        bool isInPath = false;
        for (std::size_t i = 0; i < m_words.filledCount(row); ++i) {
            const std::string_view word = m_words.cell(row, i);
            const bool continuesName = image && i <= *image && (i > m_nameStart || isInPath);
            const bool continuesLabel = image && i > *image && i - *image > m_cellsAfterName && !isNumericCell(word);
            const bool isUnit = !isRowOfUnits && word.find_first_of("[(") == 0;
            if (i > 0 && (continuesName || continuesLabel || isUnit || (m_joinsTime && isTimeAfterDate(row, i)))) {
                cells.back().append(" ").append(word);
            } else {
                cells.emplace_back(word);
            }
            isInPath = isInPath || word.find_first_of("/\\") != std::string_view::npos;
        }
        return cells;
    }

private:
    static constexpr std::size_t kUnknown = std::numeric_limits<std::size_t>::max();

    [[nodiscard]] std::optional<std::size_t> findImage(std::size_t row) const
    {
        for (std::size_t i = 0; i < m_words.filledCount(row) && !startsWithCommentSign(m_words.cell(row, 0)); ++i) {
            const std::string_view word = m_words.cell(row, i);
            if (word.find('.') != std::string_view::npos && looksLikeImage(word)) {
                return i;
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] bool isTimeAfterDate(std::size_t row, std::size_t i) const
    {
        const auto consistsOf = [&](std::size_t word, std::string_view signs, std::string_view needed) {
            const std::string_view text = m_words.cell(row, word);
            return text.find_first_not_of(signs) == std::string_view::npos &&
                   text.find_first_of(needed, 1) != std::string_view::npos;
        };
        return i > 0 && consistsOf(i - 1, "0123456789-/", "-/") && consistsOf(i, "0123456789:.", ":");
    }

    const CellGrid& m_words;
    std::size_t m_nameStart = kUnknown;       ///< The word at which file names begin.
    std::size_t m_cellsAfterName = kUnknown;  ///< The number of columns after the file name.
    bool m_joinsTime = false;                 ///< True if the header has one name for date and time.
};

CellGrid joinWords(const CellGrid& words)
{
    const WordJoiner joiner(words);
    CellGrid grid;
    CsvRecord record;
    for (std::size_t row = 0; row < words.rowCount(); ++row) {
        record.clear();
        for (const std::string& cell : joiner.join(row)) {
            record.add(cell);
        }
        (void)grid.add(record, words.number(row));  // There are no more cells than words.
    }
    return grid;
}

}  // namespace

Result<TextGrid> splitIntoCells(std::string_view text, const std::string& separator, const std::string& source)
{
    if (text.ends_with('\x1A')) {  // The end-of-file mark of DOS, which some instruments still write.
        text.remove_suffix(1);
    }
    const SeparatorLine named = parseSeparatorLine(text);
    const auto wanted = std::ranges::find(kSeparators, separator == " " ? "space" : separator, &CsvSeparator::name);
    TextGrid grid;
    grid.separator = wanted != kSeparators.end() ? wanted->character
                     : named.separator != 0      ? named.separator
                                                 : detectSeparator(text, named.length);
    CsvRecordReader records(text, named.length, grid.separator, source);
    CsvRecord record;
    for (;;) {
        const Result<bool> more = records.next(record);
        GOSSIP_TRY(more);
        if (!*more) {
            break;
        }
        if (grid.joinedRow == 0 && records.mayHaveJoinedRows(record)) {
            grid.joinedRow = records.recordNumber();
        }
        if (!grid.cells.add(record, records.recordNumber())) {
            return tableTooLargeError(source);
        }
    }
    if (grid.separator == ' ') {
        grid.cells = joinWords(grid.cells);
    }
    return grid;
}

std::string separatorName(char separator)
{
    const auto known = std::ranges::find(kSeparators, separator, &CsvSeparator::character);
    // A "sep=" line may name any other character.
    return known == kSeparators.end() ? std::string(1, separator) : std::string(known->name);
}

}  // namespace gossip::datasets
