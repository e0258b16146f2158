// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/utf8.h"

#include "engine/core/text/csv_header.h"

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

/// An unpaired surrogate becomes U+FFFD, and an odd last byte is dropped.
std::string utf8FromUtf16(std::string_view bytes, bool isBigEndian)
{
    const auto unitAt = [&](std::size_t index) {
        const auto first = char32_t(static_cast<unsigned char>(bytes[2 * index]));
        const auto second = char32_t(static_cast<unsigned char>(bytes[2 * index + 1]));
        if (isBigEndian) {
            return char32_t(first << 8U | second);
        }
        return char32_t(second << 8U | first);
    };
    const auto isHighSurrogate = [](char32_t unit) { return unit >= 0xD800 && unit < 0xDC00; };
    const auto isLowSurrogate = [](char32_t unit) { return unit >= 0xDC00 && unit < 0xE000; };
    const std::size_t units = bytes.size() / 2;
    std::string text;
    for (std::size_t i = 0; i < units; ++i) {
        char32_t character = unitAt(i);
        if (isHighSurrogate(character) && i + 1 < units && isLowSurrogate(unitAt(i + 1))) {
            ++i;
            character = 0x10000 + ((character - 0xD800) << 10U) + (unitAt(i) - 0xDC00);
        } else if (isHighSurrogate(character) || isLowSurrogate(character)) {
            character = kReplacement;
        }
        appendUtf8(text, character);
    }
    return text;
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
        const DecodedCharacter first = decodeFirstCharacter(text.substr(valid));
        if (first.length == 0) {
            break;
        }
        valid += first.length;
    }
    return valid;
}

std::string textFromFile(std::string_view bytes)
{
    const bool isBigEndian = bytes.starts_with("\xFE\xFF");
    if (isBigEndian || bytes.starts_with("\xFF\xFE")) {
        return utf8FromUtf16(bytes.substr(2), isBigEndian);
    }
    if (bytes.starts_with(kByteOrderMark)) {
        bytes.remove_prefix(kByteOrderMark.size());
    }
    return std::string(bytes);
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
