// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/csv_table.h"

#include "datasets/tables/csv_record_reader.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <system_error>

namespace gossip::datasets {

namespace {

/// Converts the full-width characters used in numbers to ASCII and leaves others unchanged.
std::string toHalfWidth(std::string_view cell)
{
    std::string half;
    for (std::size_t i = 0; i < cell.size(); ++i) {
        const std::string_view rest = cell.substr(i);
        const auto last = [&] { return static_cast<unsigned char>(rest[2]); };
        if (rest.size() > 2 && rest.starts_with("\xEF\xBC") && last() >= 0x81) {  // U+FF01 to U+FF3F
            half += char(last() - 0x81 + '!');
            i += 2;
        } else if (rest.starts_with("\xE2\x88\x92")) {  // U+2212, the minus sign.
            half += '-';
            i += 2;
        } else {
            half += cell[i];
        }
    }
    return half;
}

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

/// Consumes the integer part, which may have thousands separators (1,234,567), from the start of \p text.
/// \return The digits alone, or nullopt if the grouping is invalid.
std::optional<std::string> consumeIntegerPart(std::string_view& text, char thousands)
{
    std::string digits;
    std::size_t group = 0;  // Digits since the last separator.
    bool isGrouped = false;
    for (; !text.empty(); text.remove_prefix(1)) {
        if (isDigit(text.front())) {
            digits += text.front();
            ++group;
        } else if (text.front() == thousands) {
            const bool fits = isGrouped ? group == 3 : group >= 1 && group <= 3 && digits.front() != '0';
            if (!fits) {
                return std::nullopt;
            }
            isGrouped = true;
            group = 0;
        } else {
            break;
        }
    }
    return isGrouped && group != 3 ? std::nullopt : std::optional(digits);
}

}  // namespace

std::optional<double> parseCellNumber(std::string_view cell, char decimal)
{
    constexpr std::size_t kMaxNumberBytes = 100;
    if (cell.empty() || cell.size() > kMaxNumberBytes) {
        return std::nullopt;
    }
    const std::string half = toHalfWidth(cell);
    std::string_view text = half;
    std::string plain;  // The number in the syntax of std::from_chars.
    if (text.front() == '-' || text.front() == '+') {
        plain = text.front() == '-' ? "-" : "";
        text.remove_prefix(1);
    }
    const std::optional<std::string> whole = consumeIntegerPart(text, decimal == '.' ? ',' : '.');
    if (!whole) {
        return std::nullopt;
    }
    plain += *whole;
    if (text.starts_with(decimal)) {
        plain += '.';
        text.remove_prefix(1);
    }
    if (text.ends_with('%')) {
        text = trimmed(text.substr(0, text.size() - 1));
    }
    // Only digits and an exponent may remain; std::from_chars would also accept "inf" and "nan".
    if (!std::all_of(text.begin(), text.end(),
                     [](char c) { return isDigit(c) || std::strchr("eE+-", c) != nullptr; })) {
        return std::nullopt;
    }
    plain += text;
    double value = 0.0;
    const auto [end, status] = std::from_chars(plain.data(), plain.data() + plain.size(), value);
    return status == std::errc() && end == plain.data() + plain.size() ? std::optional(value) : std::nullopt;
}

}  // namespace gossip::datasets
