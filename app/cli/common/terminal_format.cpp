// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/terminal_format.h"

#include "cli/common/numbers.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/utf8.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace gossip::cli {

namespace {

constexpr int kColumnGap = 2;

bool isUtf8Continuation(char byte)
{
    return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

/// Returns as many whole characters from the start or the end of \p text as fit into \p width columns.
std::string fittingPart(const std::string& text, int width, bool fromEnd)
{
    std::string part;
    for (std::size_t size = 1; size <= text.size(); ++size) {
        const std::size_t cut = fromEnd ? text.size() - size : size;
        if (cut < text.size() && isUtf8Continuation(text[cut])) {
            continue;
        }
        std::string longer = fromEnd ? text.substr(cut) : text.substr(0, cut);
        if (displayWidth(longer) > width) {
            break;
        }
        part = std::move(longer);
    }
    return part;
}

/// Returns the end of the words from \p begin on that must stay on one line, such as "4.1 MB" or "n = 3".
std::size_t unbreakableEnd(std::string_view text, std::size_t begin)
{
    constexpr auto kUnits = std::to_array<std::string_view>({"%", "pp", "s", "ms", "B", "kB", "MB", "GB", "TB"});
    std::size_t end = std::min(text.find(' ', begin), text.size());
    while (end > begin && end < text.size()) {
        const std::string_view next = text.substr(end + 1, text.find_first_of(" ,.;:)", end + 1) - end - 1);
        const char last = text[end - 1];
        const bool endsWithDigit = isAsciiDigit(last);
        const bool unitFollows = std::ranges::find(kUnits, next) != kUnits.end();
        const bool isBesideEqualsSign = next == "=" || last == '=';
        const bool staysTogether = (endsWithDigit && unitFollows) || isBesideEqualsSign;
        if (!staysTogether) {
            break;
        }
        end = std::min(text.find(' ', end + 1), text.size());
    }
    return end;
}

/// Returns the width of each column of a table. That of a value column includes the gap before it. Names that are
/// wider than \p maxNameWidth do not count, because they get a line of their own.
std::vector<int> tableColumnWidths(const std::vector<TableRow>& rows, int maxNameWidth)
{
    std::vector<int> widths(rows.front().size(), 0);
    for (const TableRow& row : rows) {
        for (std::size_t column = 0; column < widths.size(); ++column) {
            const int width = displayWidth(row[column]);
            if (column > 0) {
                widths[column] = std::max(widths[column], width + kColumnGap);
            } else if (width <= maxNameWidth) {
                widths[column] = std::max(widths[column], width);
            }
        }
    }
    return widths;
}

/// Returns the end of the value columns from \p first on that fit beside the names. It always takes at least one.
std::size_t endOfFittingColumns(const std::vector<int>& widths, std::size_t first, int tableWidth)
{
    int used = widths[0] + widths[first];
    std::size_t end = first + 1;
    while (end < widths.size() && used + widths[end] <= tableWidth) {
        used += widths[end];
        ++end;
    }
    return end;
}

/// Formats the name at the start of a row. A name that is too wide for its column stands above its values.
std::string rowNameText(const std::string& name, int columnWidth, int tableWidth)
{
    if (displayWidth(name) > columnWidth) {
        return wrapWithPrefix("", name, tableWidth) + padded("", columnWidth);
    }
    return padded(name, columnWidth);
}

}  // namespace

int outputWidth(int otherwise)
{
    constexpr int kMinWidth = 50;
    int width = otherwise;
    if (const Result<double> columns = readNumber(variableOrDefault("COLUMNS"), {1, 10000})) {
        width = int(*columns);
    } else if (const int actual = platform::terminalColumns(); actual > 0) {
        width = actual;
    }
    return std::clamp(width, kMinWidth, kMaxTableWidth);
}

int displayWidth(const std::string& text)
{
    const std::optional<std::vector<char32_t>> characters = decodeUtf8(text);
    if (!characters) {
        return int(text.size());
    }
    int width = 0;
    for (const char32_t character : *characters) {
        width += utf8proc_charwidth(utf8proc_int32_t(character));
    }
    return width;
}

std::string padded(const std::string& text, int width, bool alignRight)
{
    const std::string space(std::size_t(std::max(0, width - displayWidth(text))), ' ');
    return alignRight ? space + text : text + space;
}

std::string elided(const std::string& name, int width)
{
    if (displayWidth(name) <= width) {
        return name;
    }
    const std::string start = fittingPart(name, width / 2, false) + "…";
    return start + fittingPart(name, width - displayWidth(start), true);
}

std::string wrapWithPrefix(const std::string& prefix, const std::string& sentence, int width)
{
    std::string text;
    std::string line = prefix;
    const int indent = displayWidth(prefix);
    std::size_t begin = 0;
    while (begin < sentence.size()) {
        const std::size_t end = unbreakableEnd(sentence, begin);
        const std::string word = sentence.substr(begin, end - begin);
        if (displayWidth(line) > indent && displayWidth(line) + 1 + displayWidth(word) > width) {
            text += line + "\n";
            line = padded("", indent);
        }
        if (displayWidth(line) > indent) {
            line += " ";
        }
        line += word;
        begin = end + 1;
    }
    return text + line + "\n";
}

std::string labeledText(const std::string& label, const std::string& text, int indent, int width)
{
    if (displayWidth(label) < indent) {
        return wrapWithPrefix(padded(label, indent), text, width);
    }
    return label + "\n" + wrapWithPrefix(padded("", indent), text, width);
}

std::string tableText(const std::vector<TableRow>& rows, std::size_t textColumns)
{
    if (rows.empty()) {
        return {};
    }
    const int tableWidth = outputWidth();
    const std::vector<int> widths = tableColumnWidths(rows, tableWidth / 2);
    std::string text;
    std::size_t first = 1;
    while (first < widths.size()) {
        const std::size_t end = endOfFittingColumns(widths, first, tableWidth);
        if (first > 1) {
            text += "\n";
        }
        for (const TableRow& row : rows) {
            text += rowNameText(row[0], widths[0], tableWidth);
            for (std::size_t column = first; column < end; ++column) {
                const bool alignRight = column >= textColumns;
                text += padded("", kColumnGap) + padded(row[column], widths[column] - kColumnGap, alignRight);
            }
            text += "\n";
        }
        first = end;
    }
    return text;
}

}  // namespace gossip::cli
