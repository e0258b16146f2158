// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <string_view>

/// Classifies the bytes of UTF-8 text. Unlike those of <cctype>, these functions do not depend on the locale.
namespace gossip {

constexpr bool isAscii(char c)
{
    return static_cast<unsigned char>(c) < 0x80;
}

constexpr bool isAsciiDigit(char c)
{
    return c >= '0' && c <= '9';
}

constexpr bool containsDigit(std::string_view text)
{
    return std::ranges::any_of(text, isAsciiDigit);
}

constexpr bool isAsciiLower(char c)
{
    return c >= 'a' && c <= 'z';
}

constexpr bool isAsciiUpper(char c)
{
    return c >= 'A' && c <= 'Z';
}

}  // namespace gossip
