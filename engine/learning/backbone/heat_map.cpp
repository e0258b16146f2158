// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/heat_map.h"

#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/bilinear.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip {

std::vector<std::uint8_t> withHeatMap(std::span<const std::uint8_t> image, const ImageShape& shape,
                                      std::vector<float> heat)
{
    constexpr std::array kOrange{255.0F, 120.0F, 0.0F};
    constexpr float kMaxTint = 0.7F;
    const auto [rows, columns] = patchGrid(shape.height, shape.width);
    heat.resize(std::size_t(rows * columns));
    const float hottest = std::ranges::max(heat);
    float odds = 0.0F;
    for (const float value : heat) {
        odds += std::exp(value - hottest);
    }
    const float mean = hottest + std::log(odds / float(heat.size()));
    for (float& value : heat) {
        value = value > mean ? kMaxTint * (value - mean) / (hottest - mean) : 0.0F;
    }
    const std::size_t area = image.size() / std::size_t(shape.channels);
    std::vector<std::uint8_t> tinted(3 * area);
    for (std::size_t i = 0; i < tinted.size(); ++i) {
        const auto pixel = int(i % area);
        const float tint =
            resizedPixel(heat.data(), {1, rows, columns}, shape, pixel / shape.width, pixel % shape.width);
        tinted[i] = std::uint8_t(std::lround(std::lerp(float(image[i % image.size()]), kOrange[i / area], tint)));
    }
    return tinted;
}

}  // namespace gossip
