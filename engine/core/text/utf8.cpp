// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/utf8.h"
#include "engine/core/text/ascii.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>

namespace gossip {

namespace {

struct DecodedCharacter {
    char32_t character = 0;
    std::size_t length = 0;  ///< Length in bytes, or 0 if the text does not start with a valid character.
};

DecodedCharacter decodeFirstCharacter(std::string_view text)
{
    utf8proc_int32_t character = 0;
    const auto length =
        utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &character);
    if (length <= 0) {
        return {};
    }
    return {char32_t(character), std::size_t(length)};
}

constexpr char32_t kReplacement = 0xFFFD;

void appendUtf8(std::string& text, char32_t character)
{
    std::array<utf8proc_uint8_t, 4> bytes{};
    const auto length = utf8proc_encode_char(utf8proc_int32_t(character), bytes.data());
    text.append(bytes.begin(), bytes.begin() + length);
}

}  // namespace

std::optional<std::vector<char32_t>> decodeUtf8(std::string_view text)
{
    std::vector<char32_t> characters;
    while (!text.empty()) {
        const DecodedCharacter first = decodeFirstCharacter(text);
        if (first.length == 0) {
            return std::nullopt;
        }
        characters.push_back(first.character);
        text.remove_prefix(first.length);
    }
    return characters;
}

std::size_t validUtf8Length(std::string_view text)
{
    std::size_t valid = 0;
    while (valid < text.size()) {
        if (isAscii(text[valid])) {  // Large tables have little else.
            ++valid;
            continue;
        }
        const DecodedCharacter first = decodeFirstCharacter(text.substr(valid));
        if (first.length == 0) {
            break;
        }
        valid += first.length;
    }
    return valid;
}

bool isControl(char32_t character)
{
    return character < 0x20 || (character >= 0x7F && character <= 0x9F) || character == 0x2028 || character == 0x2029;
}

std::string truncateForDisplay(std::string_view text, std::size_t characters)
{
    const std::optional<std::vector<char32_t>> decoded = decodeUtf8(text);
    if (!decoded) {
        return "?";
    }
    std::string out;
    for (std::size_t i = 0; i < std::min(characters, decoded->size()); ++i) {
        const char32_t character = (*decoded)[i];
        appendUtf8(out, isControl(character) ? kReplacement : character);
    }
    if (decoded->size() > characters) {
        out += "…";
    }
    return out;
}

}  // namespace gossip
