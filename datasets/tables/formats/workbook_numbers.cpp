// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/workbook_numbers.h"

#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstddef>

namespace gossip::datasets {

namespace {

constexpr std::int64_t kMillisecondsPerDay = 86'400'000;
constexpr double kLastSerialDay = 2'958'465.0;  // 31 December 9999.

std::string zeroPadded(std::int64_t number, std::size_t digits)
{
    const std::string text = std::to_string(number);
    return std::string(digits - std::min(digits, text.size()), '0') + text;
}

/// Returns the date that the serial number \p day counts from.
std::chrono::sys_days serialDateEpoch(std::int64_t day, bool countsFrom1904)
{
    using namespace std::chrono;
    if (countsFrom1904) {
        return sys_days(1904y / January / 1);
    }
    // Excel counts a 29 February 1900 that did not exist, so all later days are off by one.
    constexpr std::int64_t kFirstOfMarch1900 = 61;
    if (day < kFirstOfMarch1900) {
        return sys_days(1899y / December / 31);
    }
    return sys_days(1899y / December / 30);
}

std::string formatSerialDate(std::int64_t day, bool countsFrom1904)
{
    const std::chrono::year_month_day date(serialDateEpoch(day, countsFrom1904) + std::chrono::days(day));
    return zeroPadded(int(date.year()), 4) + '-' + zeroPadded(unsigned(date.month()), 2) + '-' +
           zeroPadded(unsigned(date.day()), 2);
}

std::string formatTimeOfDay(std::int64_t ms)
{
    const std::int64_t hours = ms / 3'600'000;
    const std::int64_t minutes = ms / 60'000 % 60;
    const std::int64_t seconds = ms / 1000 % 60;
    std::string text = zeroPadded(hours, 2) + ':' + zeroPadded(minutes, 2) + ':' + zeroPadded(seconds, 2);
    if (ms % 1000 != 0) {
        text += '.' + zeroPadded(ms % 1000, 3);
    }
    return text;
}

/// \param days  The serial number, whose fraction is the time of day.
std::string formatSerialDateOrTime(double days, NumberStyle style, bool countsFrom1904)
{
    const std::int64_t ms = std::llround(days * double(kMillisecondsPerDay));
    // Below a year, a time is a time of day or a duration. Above, it is a date of which only the time is shown.
    if (style == NumberStyle::time && days < 366.0) {
        return formatTimeOfDay(ms);
    }
    const std::int64_t msOfDay = ms % kMillisecondsPerDay;
    std::string text = formatSerialDate(ms / kMillisecondsPerDay, countsFrom1904);
    if (style != NumberStyle::date || msOfDay != 0) {
        text += ' ' + formatTimeOfDay(msOfDay);
    }
    return text;
}

/// Returns the first section of a format code in lower case, without literal text, colors and conditions.
std::string placeholdersOfFormatCode(std::string_view code)
{
    std::string placeholders;
    for (std::size_t i = 0; i < code.size() && code[i] != ';'; ++i) {
        if (code[i] == '"' || code[i] == '[') {
            const char closing = code[i] == '"' ? '"' : ']';
            i = std::min(code.find(closing, i + 1), code.size());
        } else if (code[i] == '\\' || code[i] == '_' || code[i] == '*') {
            ++i;  // The next character is a literal, or is used for padding.
        } else {
            placeholders += code[i];
        }
    }
    return toLowerAscii(placeholders);
}

}  // namespace

NumberStyle numberStyleOf(std::uint32_t builtInId)
{
    const auto isIn = [builtInId](std::uint32_t first, std::uint32_t last) {
        return builtInId >= first && builtInId <= last;
    };
    // The ids are those of ECMA-376 Part 1, 18.8.30. Times come first, because 32 and 33 lie within a range of dates.
    if (isIn(18, 21) || isIn(32, 33) || isIn(45, 47)) {
        return NumberStyle::time;
    }
    if (builtInId == 22) {
        return NumberStyle::dateAndTime;
    }
    if (isIn(14, 17) || isIn(27, 36) || isIn(50, 58)) {
        return NumberStyle::date;
    }
    return NumberStyle::plain;
}

NumberStyle numberStyleOf(std::string_view code)
{
    const std::string placeholders = placeholdersOfFormatCode(code);
    const auto hasAnyOf = [&placeholders](const char* characters) {
        return placeholders.find_first_of(characters) != std::string::npos;
    };
    if (placeholders == "standard") {  // German programs write this for "General".
        return NumberStyle::plain;
    }
    if (hasAnyOf("0#?") && !hasAnyOf(":")) {  // Some programs do not quote a unit, as in 0.00 mm.
        return NumberStyle::plain;
    }
    if (hasAnyOf("hs:")) {
        return hasAnyOf("yd") ? NumberStyle::dateAndTime : NumberStyle::time;
    }
    if (hasAnyOf("ymd")) {
        return NumberStyle::date;
    }
    return NumberStyle::plain;
}

std::string formatWorkbookNumber(double value, NumberStyle style, bool countsFrom1904)
{
    if (style != NumberStyle::plain && value >= 0.0 && value <= kLastSerialDay) {
        return formatSerialDateOrTime(value, style, countsFrom1904);
    }
    std::array<char, 64> digits{};
    char* const first = digits.data();
    char* const last = first + digits.size();
    // A serial number or a class such as 100000 must not become 1e+05.
    const bool isModerate = std::abs(value) >= 1e-6 && std::abs(value) < 1e21;
    if (isModerate) {
        return {first, std::to_chars(first, last, value, std::chars_format::fixed).ptr};
    }
    return {first, std::to_chars(first, last, value).ptr};
}

}  // namespace gossip::datasets
