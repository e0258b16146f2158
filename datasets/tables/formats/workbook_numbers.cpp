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

std::string formatSerialDate(std::int64_t day, bool countsFrom1904)
{
    using namespace std::chrono;
    // Excel counts a 29 February 1900 that did not exist.
    const sys_days start = countsFrom1904 ? sys_days(1904y / 1 / 1) : sys_days(1899y / 12 / (day < 61 ? 31 : 30));
    const year_month_day date(start + days(day));
    return zeroPadded(int(date.year()), 4) + '-' + zeroPadded(unsigned(date.month()), 2) + '-' +
           zeroPadded(unsigned(date.day()), 2);
}

std::string formatTimeOfDay(std::int64_t ms)
{
    return zeroPadded(ms / 3'600'000, 2) + ':' + zeroPadded(ms / 60'000 % 60, 2) + ':' + zeroPadded(ms / 1000 % 60, 2) +
           (ms % 1000 == 0 ? "" : '.' + zeroPadded(ms % 1000, 3));
}

}  // namespace

NumberStyle numberStyleOf(std::uint32_t builtInId)
{
    const auto isIn = [builtInId](std::uint32_t first, std::uint32_t last) {
        return builtInId >= first && builtInId <= last;
    };
    return isIn(18, 21) || isIn(32, 33) || isIn(45, 47)   ? NumberStyle::time
           : builtInId == 22                              ? NumberStyle::dateAndTime
           : isIn(14, 17) || isIn(27, 36) || isIn(50, 58) ? NumberStyle::date
                                                          : NumberStyle::plain;
}

NumberStyle numberStyleOf(std::string_view code)
{
    std::string signs;  // Without literal text, colors and conditions.
    for (std::size_t i = 0; i < code.size() && code[i] != ';'; ++i) {
        if (code[i] == '"' || code[i] == '[') {
            i = std::min(code.find(code[i] == '"' ? '"' : ']', i + 1), code.size());
        } else if (code[i] == '\\' || code[i] == '_' || code[i] == '*') {
            ++i;
        } else {
            signs += code[i];
        }
    }
    signs = toLowerAscii(signs);
    const auto has = [&signs](const char* any) { return signs.find_first_of(any) != std::string::npos; };
    if (has("0#?") && !has(":")) {  // Some programs do not quote a unit, as in 0.00 mm.
        return NumberStyle::plain;
    }
    if (has("hs:")) {
        return has("yd") ? NumberStyle::dateAndTime : NumberStyle::time;
    }
    return has("ymd") && signs != "standard" ? NumberStyle::date : NumberStyle::plain;
}

std::string formatWorkbookNumber(double value, NumberStyle style, bool countsFrom1904)
{
    if (style >= NumberStyle::date && value >= 0.0 && value <= kLastSerialDay) {
        const std::int64_t ms = std::llround(value * double(kMillisecondsPerDay));
        // Below a year, a time is a time of day or a duration. Above, it is a date of which only the time is shown.
        if (style == NumberStyle::time && value < 366.0) {
            return formatTimeOfDay(ms);
        }
        const bool hasTime = style != NumberStyle::date || ms % kMillisecondsPerDay != 0;
        return formatSerialDate(ms / kMillisecondsPerDay, countsFrom1904) +
               (hasTime ? ' ' + formatTimeOfDay(ms % kMillisecondsPerDay) : "");
    }
    std::array<char, 64> digits{};
    char* const first = digits.data();
    char* const last = first + digits.size();
    // A serial number or a class such as 100000 must not become 1e+05.
    const bool isModerate = std::abs(value) >= 1e-6 && std::abs(value) < 1e21;
    return {first, isModerate ? std::to_chars(first, last, value, std::chars_format::fixed).ptr
                              : std::to_chars(first, last, value).ptr};
}

}  // namespace gossip::datasets
