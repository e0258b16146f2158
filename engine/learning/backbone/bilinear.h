// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <algorithm>
#include <cmath>

namespace gossip {

/// Returns pixel (\p y, \p x) of a \p plane of the size \p from after resizing it to the size \p to, with linear
/// interpolation between the centers of the pixels.
template <class Value>
float resizedPixel(const Value* plane, const ImageShape& from, const ImageShape& to, int y, int x)
{
    const double row = std::clamp((y + 0.5) * from.height / to.height - 0.5, 0.0, from.height - 1.0);
    const double column = std::clamp((x + 0.5) * from.width / to.width - 0.5, 0.0, from.width - 1.0);
    const auto interpolateRow = [&](int line) {
        const Value* pixels = plane + std::ptrdiff_t(line) * from.width;
        return std::lerp(double(pixels[int(column)]), double(pixels[int(std::ceil(column))]),
                         column - std::floor(column));
    };
    return float(std::lerp(interpolateRow(int(row)), interpolateRow(int(std::ceil(row))), row - std::floor(row)));
}

}  // namespace gossip
