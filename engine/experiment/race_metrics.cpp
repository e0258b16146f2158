// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/race_metrics.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <numeric>

namespace gossip::race {

std::string formatFixed(double value, int decimals)
{
    std::array<char, 400> text{};
    const auto end =
        std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed, decimals).ptr;
    return {text.data(), end};
}

std::optional<SeedStats> computeSeedStats(std::vector<double> values)
{
    std::erase_if(values, [](double value) { return !std::isfinite(value); });
    if (values.empty()) {
        return std::nullopt;
    }
    const auto [least, most] = std::minmax_element(values.begin(), values.end());
    const double mean = std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
    return SeedStats{int(values.size()), std::clamp(mean, *least, *most), *least, *most};
}

std::string formatShortest(double value)
{
    std::array<char, 32> text{};
    const auto end = std::to_chars(text.data(), text.data() + text.size(), value).ptr;
    return {text.data(), end};
}

std::string formatSeconds(double value)
{
    return formatFixed(value, value >= 99.95 ? 0 : value >= 9.995 ? 1 : 2);
}

std::string formatThreeDigits(double value)
{
    std::array<char, 32> text{};
    const auto end = std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::general, 3).ptr;
    return {text.data(), end};
}

std::string formatPercent(double share)
{
    const double percent = 100.0 * share;
    const bool isWhole = std::abs(percent - std::nearbyint(percent)) < 0.05;
    return formatFixed(percent, isWhole ? 0 : 1) + " %";
}

std::string formatPercentagePoints(double share)
{
    return formatFixed(100.0 * share, 1);
}

ByteUnit byteUnit(double value)
{
    constexpr std::array<const char*, 6> kUnits{"B", "kB", "MB", "GB", "TB", "PB"};
    std::size_t unit = 0;
    double bytes = 1.0;
    while (value / bytes >= 999.5 && unit + 1 < kUnits.size()) {
        bytes *= 1000.0;
        ++unit;
    }
    return {bytes, kUnits[unit]};
}

std::string formatBytes(double value)
{
    const ByteUnit unit = byteUnit(value);
    return formatFixed(value / unit.bytes, unit.bytes > 1.0 ? 1 : 0) + " " + unit.name;
}

bool isGossip(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && info->exchanges && !info->barrier && !info->hasServer;
}

}  // namespace gossip::race
