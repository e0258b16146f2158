// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/cell_numbers.h"

#include "datasets/common/label_names.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

namespace gossip::datasets {

namespace {

/// Returns the ASCII character that \p character stands for in a number. Unicode's own folding is too wide for this,
/// because it turns 10² into 102.
char asciiInNumber(char32_t character)
{
    constexpr char32_t kFullWidthOffset = U'０' - U'0';
    const auto isOneOf = [character](std::u32string_view all) { return all.contains(character); };
    // CP932 has its yen sign where ASCII has the backslash. The sign of a diameter is dropped like that of a currency.
    if (isOneOf(U"¥￥\\€£円φΦ⌀Øø")) {
        return '$';
    }
    if (isOneOf(U"−▲△")) {
        return '-';
    }
    if (isOneOf(U"\u00A0\u202F’")) {
        return '\'';
    }
    if (character >= U'！' && character <= U'～') {
        return char(character - kFullWidthOffset);
    }
    return character < 0x80 ? char(character) : '?';
}

/// Removes a currency sign before or after the number, with the space that sets it off.
void removeCurrency(std::string& text)
{
    if (text.ends_with('$')) {
        text.erase(text.find_last_not_of(" '", text.size() - 2) + 1);
        return;
    }
    const std::size_t start = text.starts_with('-') ? 1 : 0;
    if (std::string_view(text).substr(start).starts_with('$')) {
        text.erase(start, text.find_first_not_of(' ', start + 1) - start);
    }
}

/// Removes \p separator from the leading digits of \p text, if it divides them into thousands.
void removeThousands(std::string& text, char separator)
{
    const std::size_t start = text.starts_with('-') || text.starts_with('+') ? 1 : 0;
    const auto digitsEnd = [&text](std::size_t from) {
        return std::size_t(std::find_if_not(text.begin() + std::ptrdiff_t(from), text.end(), isAsciiDigit) -
                           text.begin());
    };
    std::size_t end = digitsEnd(start);
    if (end == start || end - start > 3 || text[start] == '0') {
        return;
    }
    while (end < text.size() && text[end] == separator && digitsEnd(end + 1) == end + 4) {
        text.erase(end, 1);
        end += 3;
    }
}

std::optional<double> parsePlainNumber(std::string_view text)
{
    constexpr double kOverload = 1e30;
    if (text.starts_with('+') && !text.starts_with("+-")) {
        text.remove_prefix(1);
    }
    const std::optional<double> number = parseCsvNumber(text);
    return number && std::abs(*number) < kOverload ? number : std::nullopt;
}

}  // namespace

std::optional<double> parseShownNumber(std::string_view cell, char decimal)
{
    constexpr std::size_t kMaxBytes = 400;  // A double has no more digits, and long cells must not take long.
    if (cell.size() > kMaxBytes) {
        return std::nullopt;
    }
    if (decimal == '.' || !cell.contains('.')) {
        if (const std::optional<double> plain = parsePlainNumber(cell)) {
            return plain;
        }
    }
    std::string text(cell);
    if (!std::ranges::all_of(cell, isAscii) || cell.contains('\\')) {
        text.clear();
        std::ranges::transform(decodeUtf8(cell).value_or(std::vector<char32_t>()), std::back_inserter(text),
                               asciiInNumber);
    }
    if (text.starts_with("- ")) {  // Excel shows ▲ 3.0.
        text.erase(1, text.find_first_not_of(' ', 1) - 1);
    }
    if (text.ends_with('%')) {  // The exponent gives exactly the number that a workbook stores.
        text.replace(text.find_last_not_of(" '", text.size() - 2) + 1, std::string::npos, "e-2");
    } else {
        removeCurrency(text);
    }
    const char thousands = decimal == '.' ? ',' : '.';
    removeThousands(text, text.contains('\'') ? '\'' : thousands);
    if (text.contains(thousands)) {
        return std::nullopt;
    }
    std::ranges::replace(text, decimal, '.');
    return parsePlainNumber(text);
}

bool isMissingNumber(std::string_view cell)
{
    static constexpr auto kMarkers =
        std::to_array<std::string_view>({"--", "---", "−", "‐", "–", "—", "―", "─", "ー", "/", "未測定", "欠測",
                                         "#div/0!", "#value!", "#ref!", "#name?", "#num!", "#null!"});
    const std::string folded = foldCaseAndWidth(cell);
    return isBlank(folded) || std::ranges::contains(kMarkers, folded);
}

}  // namespace gossip::datasets
