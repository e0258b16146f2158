// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

/// Formats numbers for the terminal, always with a decimal point and English units, whatever the locale.
namespace gossip::cli {

std::string formatDecimal(double value, int digits);  ///< "12.50"; non-finite values give "nan" or "inf".
std::string formatPercent(double share);              ///< 0.861 → "86.1 %"
std::string formatPercentagePoints(double share);     ///< 0.861 → "86.1"
std::string formatSeconds(double value);              ///< "0.52", "21.0", "340"
std::string formatCount(std::uint64_t value);         ///< "26,250"
std::string formatBytes(std::uint64_t value);         ///< "512 B", "47.0 MB" (powers of 1000)
std::string formatDuration(double seconds);           ///< "8 s", "2 min 05 s", "3 h 20 min"

/// Pads \p text with spaces to \p width characters (UTF-8 code points). The text is left-aligned unless \p alignRight
/// is set.
std::string padded(const std::string& text, int width, bool alignRight = false);

}  // namespace gossip::cli
