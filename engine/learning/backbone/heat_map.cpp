// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/heat_map.h"

#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/bilinear.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip {

std::vector<std::uint8_t> heatOverlay(const ImageShape& sample, std::vector<float> heat)
{
    constexpr float kOutlinedShare = 0.3F;  // Of the way from the mean odds of a defect to the highest, in log-odds.
    constexpr std::array<std::uint8_t, 4> kBlack{0, 0, 0, 255};
    constexpr std::array<std::uint8_t, 4> kYellow{255, 230, 0, 255};
    const auto [rows, columns] = patchGrid(sample.height, sample.width);
    heat.resize(std::size_t(rows * columns));
    const float hottest = std::ranges::max(heat);
    float odds = 0.0F;
    for (const float value : heat) {
        odds += std::exp(value - hottest);
    }
    const float mean = hottest + std::log(odds / float(heat.size()));
    for (float& value : heat) {
        value = value > mean ? (value - mean) / (hottest - mean) : 0.0F;
    }
    std::vector<int> hot;
    for (int pixel = 0; pixel < sample.height * sample.width; ++pixel) {
        if (resizedPixel(heat.data(), {1, rows, columns}, sample, pixel / sample.width, pixel % sample.width) >
            kOutlinedShare) {
            hot.push_back(pixel);
        }
    }
    // The hot area is painted three times, each time with a narrower margin.
    const int line = 1 + int(std::sqrt(sample.height * sample.width) / 300.0);
    std::vector<std::uint8_t> overlay(4 * std::size_t(sample.height * sample.width));
    for (const auto& [margin, color] : {std::pair(2 * line, kBlack), {line, kYellow}, {0, {}}}) {
        for (const int pixel : hot) {
            const int row = pixel / sample.width;
            const int column = pixel % sample.width;
            for (int y = std::max(row - margin, 0); y <= std::min(row + margin, sample.height - 1); ++y) {
                for (int x = std::max(column - margin, 0); x <= std::min(column + margin, sample.width - 1); ++x) {
                    std::ranges::copy(color, &overlay[4 * std::size_t(y * sample.width + x)]);
                }
            }
        }
    }
    return overlay;
}

std::vector<std::uint8_t> withHeatMap(std::span<const std::uint8_t> image, const ImageShape& shape,
                                      std::vector<float> heat)
{
    const std::vector<std::uint8_t> overlay = heatOverlay(shape, std::move(heat));
    const std::size_t area = overlay.size() / 4;
    std::vector<std::uint8_t> marked(3 * area);
    for (std::size_t i = 0; i < marked.size(); ++i) {
        const std::uint8_t* mark = &overlay[4 * (i % area)];
        marked[i] = mark[3] > 0 ? mark[i / area] : image[i % image.size()];
    }
    return marked;
}

}  // namespace gossip
