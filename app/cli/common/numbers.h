// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <string>
#include <vector>

/// Locale-independent parsing of numbers on the command line.
namespace gossip::cli {

/// The allowed values of a numeric option.
struct OptionRange {
    double minimum = 0.0;
    double maximum = 0.0;
    bool isInteger = true;
};

inline constexpr OptionRange kSeedRange{0.0, 9007199254740991.0};  ///< Up to 2⁵³ − 1, like a scenario's `seed`.

/// Parses a finite number within \p range, written with a decimal point. The error states what is allowed.
Result<double> readNumber(const std::string& text, const OptionRange& range);

/// Parses seeds and ranges of seeds: {"1", "5-7"} gives 1, 5, 6, 7.
Result<std::vector<std::uint64_t>> readSeeds(const std::vector<std::string>& parts);

}  // namespace gossip::cli
