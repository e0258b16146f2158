// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/format.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <ctime>

namespace gossip {

namespace {

/// Limits a time to what an integer can hold. Negative times and NaN give 0.
double boundedSeconds(double seconds)
{
    return std::min(std::max(0.0, seconds), 1e12);
}

/// Formats a \p factor of at least 1 with two significant digits, or with all digits before its decimal point.
std::string formatAtLeastTwoDigits(double factor)
{
    if (factor >= 9.95) {
        return formatFixed(factor, 0);
    }
    return formatSignificant(factor, 2);
}

}  // namespace

std::string formatFixed(double value, int decimals)
{
    return fmt::format("{:.{}f}", value, decimals);
}

std::string formatSignificant(double value, int digits)
{
    return fmt::format("{:.{}g}", value, digits);
}

std::string formatShortest(double value)
{
    // fmt switches to an exponent at other magnitudes, which would change the sentences in summary.json.
    std::array<char, 32> text{};
    return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value).ptr};
}

std::string formatCount(std::uint64_t count)
{
    if (count < 1000) {
        return std::to_string(count);
    }
    return fmt::format("{},{:03}", formatCount(count / 1000), count % 1000);
}

std::string formatEstimate(double value)
{
    return formatFixed(value, value < 10.0 ? 1 : 0);
}

std::string formatDistance(double distance)
{
    return formatSignificant(distance, 3);
}

std::string formatScore(double logOdds)
{
    if (std::abs(logOdds) < 0.05) {
        return "0.0";  // A small negative score would give "-0.0".
    }
    return formatFixed(logOdds, 1);
}

std::string formatRatio(double ratio)
{
    if (ratio < 1.0) {
        const std::string denominator = formatAtLeastTwoDigits(1.0 / ratio);
        return denominator == "1" ? denominator : "1/" + denominator;
    }
    return formatAtLeastTwoDigits(ratio);
}

std::string formatPercent(double share, int decimals)
{
    const double percent = 100.0 * share;
    const std::string rounded = formatFixed(percent, decimals);
    // A model that still makes mistakes must not look perfect.
    const bool roundsUpTo100 = share < 1.0 - 1e-9 && rounded.starts_with("100");
    if (roundsUpTo100 && decimals <= 1) {
        return formatFixed(std::min(percent, 99.9), 1) + " %";
    }
    return rounded + " %";
}

std::string formatPercentagePoints(double share)
{
    return formatFixed(100.0 * share, 1);
}

std::string formatCompactPercent(double share)
{
    const double percent = 100.0 * share;
    const bool isWhole = std::abs(percent - std::nearbyint(percent)) < 0.05;
    return formatPercent(share, isWhole ? 0 : 1);
}

std::string formatSeconds(double seconds, double resolutionS)
{
    // The limits lie just below 100 and 10, where rounding would add a fourth digit.
    if (seconds >= 99.95 || resolutionS > 0.99) {
        return formatFixed(seconds, 0);
    }
    if (seconds >= 9.995 || resolutionS > 0.099) {
        return formatFixed(seconds, 1);
    }
    return formatFixed(seconds, 2);
}

std::string formatElapsedSeconds(double seconds)
{
    constexpr double kTolerance = 1e-6;  // A clock that adds up tenths may fall just short of one.
    return formatFixed(std::floor(10.0 * boundedSeconds(seconds) + kTolerance) / 10.0, 1);
}

std::string formatStopwatch(double seconds)
{
    const auto whole = std::int64_t(boundedSeconds(seconds));
    if (whole < 3600) {
        return fmt::format("{}:{:02}", whole / 60, whole % 60);
    }
    return fmt::format("{}:{:02}:{:02}", whole / 3600, whole / 60 % 60, whole % 60);
}

std::string formatDuration(double seconds)
{
    const long long whole = std::llround(boundedSeconds(seconds));
    if (whole < 60) {
        return fmt::format("{} s", whole);
    }
    if (whole < 3600) {
        return fmt::format("{} min {:02} s", whole / 60, whole % 60);
    }
    return fmt::format("{} h {:02} min", whole / 3600, whole / 60 % 60);
}

ByteUnit byteUnit(double bytes)
{
    constexpr std::array<ByteUnit, 6> kUnits{
        {{1.0, "B"}, {1e3, "kB"}, {1e6, "MB"}, {1e9, "GB"}, {1e12, "TB"}, {1e15, "PB"}}};
    std::size_t unit = 0;
    // From 999.5 on, rounding could show a fourth digit.
    while (bytes / kUnits[unit].bytes >= 999.5 && unit + 1 < kUnits.size()) {
        ++unit;
    }
    return kUnits[unit];
}

std::string formatBytes(double bytes)
{
    return formatBytesIn(bytes, byteUnit(bytes));
}

std::string formatBytesIn(double bytes, ByteUnit unit)
{
    const int decimals = unit.bytes > 1.0 ? 1 : 0;
    return formatFixed(bytes / unit.bytes, decimals) + " " + unit.name;
}

std::string formatUtcNow(const std::string& pattern)
{
    return fmt::format(fmt::runtime("{:" + pattern + "}"), fmt::gmtime(std::time(nullptr)));
}

}  // namespace gossip
