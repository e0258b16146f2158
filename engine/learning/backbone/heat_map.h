// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <span>

namespace gossip {

/// Returns \p image as 3 × H × W pixels, with the patches tinted orange whose odds of a defect are above the mean. The
/// hottest patch is tinted most. predict.py draws the same.
/// \param heat  Prediction::heat. If it is empty, nothing is tinted.
std::vector<std::uint8_t> withHeatMap(std::span<const std::uint8_t> image, const ImageShape& shape,
                                      std::vector<float> heat);

}  // namespace gossip
