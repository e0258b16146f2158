// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <string>
#include <vector>

namespace gossip::datasets {

inline constexpr int kStripesTrainCount = 2000;
inline constexpr int kStripesTestCount = 500;
inline constexpr ImageShape kStripesShape{1, 12, 12};

std::vector<std::string> stripesClassNames();

/// Generates a small dataset of noisy stripes in four directions (the classes) with random width, phase, contrast and
/// brightness.
/// Because the phase is random, no single pixel is informative: a linear model stays near chance, while a network with
/// a hidden layer learns the task. Integer arithmetic makes the images identical on every platform.
Dataset makeStripes();

}  // namespace gossip::datasets
