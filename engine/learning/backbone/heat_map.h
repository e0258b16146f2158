// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <span>

namespace gossip {

/// Returns H × W pixels in RGBA that are transparent except for an outline around the hottest patches. The line is
/// yellow with a black rim, so that it shows on any color, and it leaves the defect uncovered. predict.py draws the
/// same.
/// \param heat  Prediction::heat. If it is empty, nothing is outlined.
std::vector<std::uint8_t> heatOverlay(const ImageShape& sample, std::vector<float> heat);

/// Returns \p image as 3 × H × W pixels, with heatOverlay() drawn on it.
std::vector<std::uint8_t> withHeatMap(std::span<const std::uint8_t> image, const ImageShape& shape,
                                      std::vector<float> heat);

}  // namespace gossip
