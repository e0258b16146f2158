// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/syntax_error.h"

#include "scenario/json_document.h"

#include <gossip/core/utf8.h>

#include <algorithm>
#include <charconv>
#include <string>
#include <system_error>
#include <vector>

namespace gossip::scenario {

namespace {

constexpr std::string_view kJsonWhitespace = " \t\r\n";
constexpr std::string_view kJsonTokenDelimiters = " \t\r\n\",:{}[]";

/// Builds an error from \p format, whose placeholders %1 and %2 receive the line and column of the byte offset \p at.
Error errorAt(std::string_view text, std::size_t at, std::string format, std::vector<TextArgument> arguments = {})
{
    const std::string_view before = text.substr(0, at);
    const auto line = 1 + std::count(before.begin(), before.end(), '\n');
    const std::string_view left = before.substr(before.rfind('\n') + 1);  // npos + 1 is 0
    const auto column = 1 + std::count_if(left.begin(), left.end(), [](char c) { return (c & 0xC0) != 0x80; });
    arguments.insert(arguments.begin(), {std::to_string(line), std::to_string(column)});
    return error(std::move(format), std::move(arguments));
}

/// Returns true if all of \p text is valid Shift_JIS and at least one character is unlikely to be anything else. The
/// most common lead bytes of Shift_JIS are control characters and quotation marks in Western encodings.
bool looksLikeShiftJis(std::string_view text)
{
    const auto byte = [&](std::size_t i) { return i < text.size() ? static_cast<unsigned char>(text[i]) : 0U; };
    bool typical = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const unsigned first = byte(i);
        if (first < 0x80U || (first >= 0xA1U && first <= 0xDFU)) {
            continue;  // ASCII or half-width katakana.
        }
        const unsigned second = byte(++i);
        if (first == 0x80U || first == 0xA0U || first > 0xFCU || second < 0x40U || second == 0x7FU || second > 0xFCU) {
            return false;
        }
        typical = typical || first < 0xA0U;
    }
    return typical;
}

/// Returns the offset of the opening quote of a string that is still open at the end of \p json, or npos. \p json must
/// be a prefix of valid JSON.
std::size_t findUnclosedQuote(std::string_view json)
{
    std::size_t open = std::string_view::npos;
    for (std::size_t i = 0; i < json.size(); ++i) {
        if (json[i] == '"') {
            open = open == std::string_view::npos ? i : std::string_view::npos;
        } else if (json[i] == '\\') {
            ++i;
        }
    }
    return open;
}

/// Returns true if \p token is a number that is outside the range of a double.
bool exceedsDoubleRange(std::string_view token)
{
    double value = 0.0;
    const auto [end, code] = std::from_chars(token.data(), token.data() + token.size(), value);
    return code == std::errc::result_out_of_range && end == token.data() + token.size();
}

Error errorInsideString(std::string_view text, std::size_t at)
{
    if (text[at - 1] == '\\') {
        return errorAt(text, at - 1,
                       GOSSIP_TEXT("line %1, column %2: a single \\ starts an escape sequence in JSON; write \\\\ "
                                   "instead, or use / in paths"));
    }
    return errorAt(text, at,
                   GOSSIP_TEXT("line %1, column %2: a string is unterminated or contains a control character; close it "
                               "with a quotation mark on the same line"));
}

}  // namespace

Error syntaxError(std::string_view text, std::size_t at)
{
    if (const std::size_t valid = validUtf8Length(text); valid < text.size()) {
        return looksLikeShiftJis(text)
                   ? errorAt(
                         text, valid,
                         GOSSIP_TEXT("line %1, column %2: the text is encoded in Shift_JIS; save the file as UTF-8"))
                   : errorAt(text, valid,
                             GOSSIP_TEXT("line %1, column %2: the text is not UTF-8 and may be Windows-1252 (Latin-1); "
                                         "save the file as UTF-8"));
    }
    if (text.find_first_not_of(kJsonWhitespace, at) == std::string_view::npos) {
        return errorAt(
            text, std::min(at, text.size()),
            GOSSIP_TEXT(
                "line %1, column %2: unexpected end of the JSON document; close all brackets and quotation marks"));
    }
    if (const std::size_t open = findUnclosedQuote(text.substr(0, at)); open != std::string_view::npos) {
        return text[at] == '"'
                   ? errorAt(text, open,
                             GOSSIP_TEXT("line %1, column %2: a comma or colon is missing before this string"))
                   : errorInsideString(text, at);
    }
    const std::size_t before = text.find_last_not_of(kJsonWhitespace, at - (at > 0 ? 1 : 0));
    if ((text[at] == '}' || text[at] == ']') && at > 0 && before != std::string_view::npos && text[before] == ',') {
        return errorAt(
            text, before,
            GOSSIP_TEXT("line %1, column %2: JSON does not allow a comma before a closing bracket; remove it"));
    }
    const std::size_t start = text.substr(0, at).find_last_of(kJsonTokenDelimiters) + 1;  // npos + 1 is 0
    const std::string_view token = text.substr(start, text.find_first_of(kJsonTokenDelimiters, at) - start);
    if (token.starts_with("//") || token.starts_with("/*") || token.starts_with('#')) {
        return errorAt(text, start, GOSSIP_TEXT("line %1, column %2: JSON does not allow comments; remove this one"));
    }
    if (exceedsDoubleRange(token)) {
        return errorAt(text, start, GOSSIP_TEXT("line %1, column %2: the number %3 is too large"),
                       {truncateForDisplay(token, 40)});
    }
    if (token.empty() || Json::accept(token)) {
        return errorAt(
            text, start,
            GOSSIP_TEXT("line %1, column %2: invalid JSON; the file must contain exactly one JSON document"));
    }
    return errorAt(text, start,
                   GOSSIP_TEXT("line %1, column %2: %3 is not a JSON value; use a number such as 0.5, a string in "
                               "double quotes, true, false or null"),
                   {truncateForDisplay(token, 40)});
}

}  // namespace gossip::scenario
