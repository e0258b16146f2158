// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <string>
#include <vector>

namespace gossip::datasets {

inline constexpr int kDigitsTrainCount = 1437;
inline constexpr int kDigitsTestCount = 360;
inline constexpr ImageShape kDigitsShape{1, 8, 8};

/// Returns the class names "0" to "9".
std::vector<std::string> digitsClassNames();

/// Returns the embedded dataset of 1,797 digits written by 13 people. It keeps the order of its source, in which
/// neighboring digits have the same writer; the last fifth is the test set.
Dataset makeDigits();

}  // namespace gossip::datasets
