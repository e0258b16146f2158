// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

/// Turns the numbers of a workbook into text. The format codes are those of ECMA-376 Part 1, 18.8.30 and 18.8.31.
namespace gossip::datasets {

/// What a cell's number format says about the meaning of its number.
enum class NumberStyle : std::uint8_t { plain, date, dateAndTime, time };

/// Returns the style of a built-in format, including those of the Japanese Excel.
NumberStyle numberStyleOf(std::uint32_t builtInId);
/// Returns the style of a format code such as yyyy"年"m"月"d"日" or 0.00" mm".
NumberStyle numberStyleOf(std::string_view code);

/// Formats a finite number with all its digits, whatever the sheet shows. Dates and times are given as in ISO 8601.
/// \param countsFrom1904  True if the workbook uses the date system of old Macs.
std::string formatWorkbookNumber(double value, NumberStyle style, bool countsFrom1904);

}  // namespace gossip::datasets
