// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/heat_map.h"

#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/bilinear.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip {

namespace {

constexpr std::size_t kRgbaBytes = 4;
using OverlayColor = std::array<std::uint8_t, kRgbaBytes>;

/// Rescales the log-odds in \p heat so that those of the mean odds become 0, as do all lower ones, and the highest 1.
void rescaleHeat(std::vector<float>& heat)
{
    const float hottest = std::ranges::max(heat);
    float odds = 0.0F;
    for (const float value : heat) {
        odds += std::exp(value - hottest);
    }
    const float mean = hottest + std::log(odds / float(heat.size()));
    for (float& value : heat) {
        if (value > mean) {
            value = (value - mean) / (hottest - mean);
        } else {
            value = 0.0F;
        }
    }
}

/// Returns the row-major indices of the pixels that the outline encloses.
std::vector<int> hotPixels(const ImageShape& sample, std::vector<float> heat)
{
    constexpr float kOutlinedShare = 0.3F;  // Of the way from the mean odds of a defect to the highest, in log-odds.
    const auto [rows, columns] = patchGrid(sample.height, sample.width);
    const ImageShape grid{1, rows, columns};
    heat.resize(grid.size());
    rescaleHeat(heat);
    std::vector<int> hot;
    for (int pixel = 0; pixel < sample.height * sample.width; ++pixel) {
        const float share = resizedPixel(heat.data(), grid, sample, pixel / sample.width, pixel % sample.width);
        if (share > kOutlinedShare) {
            hot.push_back(pixel);
        }
    }
    return hot;
}

/// Paints \p pixels and everything within \p margin pixels of them.
void paintWithMargin(std::vector<std::uint8_t>& overlay, const ImageShape& sample, const std::vector<int>& pixels,
                     int margin, OverlayColor color)
{
    for (const int pixel : pixels) {
        const int row = pixel / sample.width;
        const int column = pixel % sample.width;
        const int lastRow = std::min(row + margin, sample.height - 1);
        const int lastColumn = std::min(column + margin, sample.width - 1);
        for (int y = std::max(row - margin, 0); y <= lastRow; ++y) {
            for (int x = std::max(column - margin, 0); x <= lastColumn; ++x) {
                std::ranges::copy(color, &overlay[kRgbaBytes * std::size_t(y * sample.width + x)]);
            }
        }
    }
}

}  // namespace

std::vector<std::uint8_t> heatOverlay(const ImageShape& sample, std::vector<float> heat)
{
    constexpr OverlayColor kBlack{0, 0, 0, 255};
    constexpr OverlayColor kYellow{255, 230, 0, 255};
    constexpr OverlayColor kTransparent{0, 0, 0, 0};
    constexpr double kSidePerLinePixel = 300.0;  // Larger images get a thicker line.
    const std::vector<int> hot = hotPixels(sample, std::move(heat));
    const int lineWidth = 1 + int(std::sqrt(sample.height * sample.width) / kSidePerLinePixel);
    std::vector<std::uint8_t> overlay(kRgbaBytes * std::size_t(sample.height * sample.width));
    // The hot area is painted three times, each time with a narrower margin, which leaves two rings.
    paintWithMargin(overlay, sample, hot, 2 * lineWidth, kBlack);
    paintWithMargin(overlay, sample, hot, lineWidth, kYellow);
    paintWithMargin(overlay, sample, hot, 0, kTransparent);
    return overlay;
}

std::vector<std::uint8_t> withHeatMap(std::span<const std::uint8_t> image, const ImageShape& shape,
                                      std::vector<float> heat)
{
    const std::vector<std::uint8_t> overlay = heatOverlay(shape, std::move(heat));
    const std::size_t area = overlay.size() / kRgbaBytes;
    std::vector<std::uint8_t> marked(3 * area);
    for (std::size_t i = 0; i < marked.size(); ++i) {
        const std::uint8_t* mark = &overlay[kRgbaBytes * (i % area)];
        const bool isOpaque = mark[3] > 0;
        if (isOpaque) {
            marked[i] = mark[i / area];
        } else {
            marked[i] = image[i % image.size()];  // A gray image is repeated in all three channels.
        }
    }
    return marked;
}

}  // namespace gossip
