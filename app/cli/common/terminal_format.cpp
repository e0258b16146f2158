// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/terminal_format.h"

#include "cli/common/numbers.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/text/utf8.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace gossip::cli {

namespace {

/// Returns as many whole characters from the start or the end of \p text as fit into \p width columns.
std::string fittingPart(const std::string& text, int width, bool fromEnd)
{
    std::string part;
    for (std::size_t size = 1; size <= text.size(); ++size) {
        const std::size_t cut = fromEnd ? text.size() - size : size;
        if (cut < text.size() && (static_cast<unsigned char>(text[cut]) & 0xC0U) == 0x80U) {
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
        const bool isUnit = last >= '0' && last <= '9' && std::ranges::count(kUnits, next) > 0;
        if (!isUnit && next != "=" && last != '=') {
            break;
        }
        end = std::min(text.find(' ', end + 1), text.size());
    }
    return end;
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
    std::size_t begin = 0;
    while (begin < sentence.size()) {
        const std::size_t end = unbreakableEnd(sentence, begin);
        const std::string word = sentence.substr(begin, end - begin);
        if (line.size() > prefix.size() && displayWidth(line) + 1 + displayWidth(word) > width) {
            text += line + "\n";
            line = std::string(prefix.size(), ' ');
        }
        line += (line.size() > prefix.size() ? " " : "") + word;
        begin = end + 1;
    }
    return text + line + "\n";
}

std::string labeledText(const std::string& label, const std::string& text, int indent, int width)
{
    return displayWidth(label) < indent ? wrapWithPrefix(padded(label, indent), text, width)
                                        : label + "\n" + wrapWithPrefix(padded("", indent), text, width);
}

std::string tableText(const std::vector<TableRow>& rows, std::size_t textColumns)
{
    constexpr int kGap = 2;
    const int tableWidth = outputWidth();
    const int maxNameColumn = tableWidth / 2;  // A longer name stands above its values.
    std::vector<int> widths(rows.empty() ? 0 : rows.front().size(), 0);
    for (const TableRow& row : rows) {
        for (std::size_t column = 0; column < widths.size(); ++column) {
            const int width = displayWidth(row[column]);
            widths[column] = std::max(widths[column], column > 0 ? width + kGap : width > maxNameColumn ? 0 : width);
        }
    }
    std::string text;
    for (std::size_t first = 1, end = 1; first < widths.size(); first = end) {
        for (int used = widths[0]; end < widths.size() && (end == first || used + widths[end] <= tableWidth);) {
            used += widths[end++];
        }
        text += first > 1 ? "\n" : "";
        for (const TableRow& row : rows) {
            text += displayWidth(row[0]) > widths[0] ? wrapWithPrefix("", row[0], tableWidth) + padded("", widths[0])
                                                     : padded(row[0], widths[0]);
            for (std::size_t column = first; column < end; ++column) {
                text += padded("", kGap) + padded(row[column], widths[column] - kGap, column >= textColumns);
            }
            text += "\n";
        }
    }
    return text;
}

}  // namespace gossip::cli
