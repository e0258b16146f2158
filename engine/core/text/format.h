// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

/// Formats quantities for people to read. The engine, the command line and the window all round by these functions.
/// The results use a decimal point and English units, whatever the locale. A value exactly halfway rounds to the even
/// digit, and non-finite values give "nan" or "inf". All functions are thread-safe.
///
/// Sentences in summary.json and the like contain these texts, so a changed rule changes those files.
namespace gossip {

// --- Plain numbers ---

std::string formatFixed(double value, int decimals);      ///< "12.50"
std::string formatSignificant(double value, int digits);  ///< Without trailing zeros: "0.5", "134", "1.28e-06".
std::string formatShortest(double value);                 ///< The shortest text that is exact: "100", "0.5", "1e+05".
std::string formatCount(std::uint64_t count);             ///< "26,250"
std::string formatEstimate(double value);                 ///< With one decimal below ten: "2.4", "13".
std::string formatDistance(double distance);              ///< A consensus distance, with three significant digits.
std::string formatScore(double logOdds);                  ///< A defect score or its threshold: "0.8", "-12.5".
/// Formats a positive ratio: "1/18", "1/3.2", "2.4", "13". A ratio close to one gives "1".
std::string formatRatio(double ratio);

// --- Percentages. A share of 1 is 100 %. ---
// With at most one decimal, formatPercent() and formatCompactPercent() give "99.9 %" instead of rounding up to 100 %.

std::string formatPercent(double share, int decimals = 1);  ///< "86.1 %"
std::string formatPercentagePoints(double share);           ///< Without the unit: "86.1".
std::string formatCompactPercent(double share);             ///< Without a decimal of zero: "80.5 %", "80 %".

// --- Times ---

/// Formats a measured time with about three digits and without its unit: "2.35", "21.0", "134".
/// \param resolutionS  The time between two measurements. Finer digits are left out: "6.0" for half seconds.
std::string formatSeconds(double seconds, double resolutionS = 0.0);
/// Formats the reading of a running clock, rounded down to a tenth of a second and without its unit: "8.4".
std::string formatElapsedSeconds(double seconds);
std::string formatStopwatch(double seconds);  ///< Rounded down: "0:08", "1:02:03".
std::string formatDuration(double seconds);   ///< "8 s", "2 min 05 s", "3 h 20 min"

// --- Amounts of data, in powers of 1000 ---

struct ByteUnit {
    double bytes;      ///< The size of the unit.
    const char* name;  ///< "MB"
};
/// Returns the unit in which \p bytes has at most three digits before the decimal point.
ByteUnit byteUnit(double bytes);

std::string formatBytes(double bytes);                   ///< "512 B", "47.0 MB"
std::string formatBytesIn(double bytes, ByteUnit unit);  ///< In a given unit, for comparing amounts: "1250.0 MB".

/// Returns the current UTC time in \p pattern, which has the fields of strftime(), such as "%F %T".
std::string formatUtcNow(const std::string& pattern);

}  // namespace gossip
