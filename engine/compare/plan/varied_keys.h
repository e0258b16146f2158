// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// The values that each varied key takes, and the combinations of the values of several keys.
namespace gossip::compare {

/// A continuous interval, sampled evenly on a linear or logarithmic scale.
struct ValueRange {
    double from = 0.0;
    double to = 0.0;
    bool isLogarithmic = false;
    bool isInteger = false;  ///< The key accepts only integers.

    /// Returns the value at position \p fraction (0 to 1) of the interval. Interior values are rounded to four
    /// significant digits, or to an integer if `isInteger` is set.
    [[nodiscard]] double at(double fraction) const;
};

/// One varied scenario key with its list of values or its range.
struct Axis {
    std::string key;
    std::vector<std::string> values;  ///< JSON texts. If empty, values are drawn from `range`.
    std::optional<ValueRange> range = {};

    /// Returns the value at position \p fraction (0 to 1) of the list or the range, as JSON text.
    [[nodiscard]] std::string at(double fraction) const;
};

/// One point of the search space: the value of each axis as JSON text.
using Combination = std::vector<std::string>;

/// Formats a value as it appears in a Combination and in the tables: JSON, with integers written without ".0".
std::string canonicalJson(const Json& value);

/// Reads the `vary` object of a comparison file. Each key has a list of values or {"from", "to", "count", "scale"}. A
/// range without `count` is continuous.
Result<std::vector<Axis>> readAxes(const Json& json, const std::string& path);

/// Returns the number of combinations in the full grid, or nullopt if an axis is continuous.
std::optional<double> gridSize(const std::vector<Axis>& axes);
/// Returns all combinations of the grid. The last axis varies fastest.
std::vector<Combination> gridCombinations(const std::vector<Axis>& axes);
/// Returns up to \p count distinct random combinations, or the whole grid if it has no more than that.
std::vector<Combination> sampleCombinations(const std::vector<Axis>& axes, std::size_t count);

}  // namespace gossip::compare
