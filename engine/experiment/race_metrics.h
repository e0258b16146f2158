// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>

#include <optional>
#include <string>
#include <vector>

/// Helpers shared by races and sweeps: statistics over seeds, number formatting for sentences, and the definition of a
/// gossip protocol.
namespace gossip::race {

/// Returns the count, mean, minimum and maximum of the finite \p values, or nullopt if there are none.
std::optional<SeedStats> computeSeedStats(std::vector<double> values);
/// Aggregates the given runs of one protocol, regardless of how they ended.
RaceStanding computeStanding(const std::string& protocol, const std::vector<const RaceRun*>& lanes);

std::string formatFixed(double value, int decimals);  ///< Always uses a decimal point, whatever the locale.
std::string formatShortest(double value);             ///< Shortest exact form: "100", "0.5".
std::string formatSeconds(double value);              ///< About three digits: "2.35", "21.0", "134".
std::string formatThreeDigits(double value);          ///< Three significant digits: "1.28e-06", "0.5", "134".
std::string formatPercent(double share);              ///< "80.5 %", "80 %"
std::string formatPercentagePoints(double share);     ///< "0.7"
std::string formatBytes(double value);                ///< "512 B", "47.0 MB" (powers of 1000)

/// A unit for amounts of data, with its size in bytes.
struct ByteUnit {
    double bytes;
    const char* name;  ///< "MB"
};
/// Returns the unit in which \p value bytes have at most three digits before the decimal point.
ByteUnit byteUnit(double value);

/// Returns true if the protocol's workers exchange models directly, without a server and without a global barrier.
bool isGossip(const std::string& protocol);

}  // namespace gossip::race
