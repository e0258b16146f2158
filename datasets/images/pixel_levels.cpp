// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/pixel_levels.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>

namespace gossip::datasets {
namespace {

/// Keeps the two highest distinct solid values in \p peaks.
void addSolidValue(PixelPeaks& peaks, double value)
{
    if (value > peaks.nextSolid && value != peaks.solid) {
        peaks.nextSolid = std::min(value, peaks.solid);
        peaks.solid = std::max(value, peaks.solid);
    }
}

/// Returns the highest solid value at one end, without the most extreme images.
/// \param skipsConstant  Also leaves out the most extreme solid value of the set, however many images have it.
double coreEnd(std::span<const PixelExtremes> images, PixelPeaks PixelExtremes::*end, bool skipsConstant)
{
    constexpr std::size_t kMinImagesToTrim = 10;
    double top = PixelPeaks::kNone;
    for (const PixelExtremes& image : images) {
        top = std::max(top, (image.*end).solid);
    }
    std::vector<double> values;
    for (const PixelExtremes& image : images) {
        const PixelPeaks& peaks = image.*end;
        const bool isSkipped = skipsConstant && peaks.solid == top;
        const double value = isSkipped ? peaks.nextSolid : peaks.solid;
        if (value != PixelPeaks::kNone) {
            values.push_back(value);
        }
    }
    if (values.empty()) {
        return top;
    }
    std::ranges::sort(values, std::greater());
    if (values.size() < kMinImagesToTrim) {
        return values.front();
    }
    const std::size_t onePercent = std::max<std::size_t>(1, values.size() / 100);
    return values[onePercent];
}

PixelLevels coreLevels(std::span<const PixelExtremes> images, bool skipsConstant)
{
    const double dark = -coreEnd(images, &PixelExtremes::dark, skipsConstant);
    const double bright = coreEnd(images, &PixelExtremes::bright, skipsConstant);
    // The two are swapped if every block holds dark and bright pixels, as in a Bayer mosaic.
    return {std::min(dark, bright), std::max(dark, bright)};
}

PixelLevels fullLevels(std::span<const PixelExtremes> images)
{
    PixelLevels full{-PixelPeaks::kNone, PixelPeaks::kNone};
    for (const PixelExtremes& image : images) {
        full = {std::min(full.black, -image.dark.highest), std::max(full.white, image.bright.highest)};
    }
    return full;
}

}  // namespace

std::string formatPixelValue(double value)
{
    if (value == std::round(value)) {
        return formatFixed(value + 0.0, 0);  // Adding zero turns -0 into 0.
    }
    return formatSignificant(value, 7);
}

void ExtremesAccumulator::addRow(std::span<const double> planes)
{
    const auto [lowest, highest] = std::ranges::minmax(planes);
    m_extremes.bright.highest = std::max(m_extremes.bright.highest, highest);
    m_extremes.dark.highest = std::max(m_extremes.dark.highest, -lowest);
    const std::size_t width = m_above.size() / 3;
    for (std::size_t start = 0; start < m_above.size(); start += width) {
        for (std::size_t x = start + 1; x < start + width; ++x) {
            const auto [low, high] = std::minmax({m_above[x - 1], m_above[x], planes[x - 1], planes[x]});
            addSolidValue(m_extremes.bright, low);
            addSolidValue(m_extremes.dark, -high);
        }
    }
    m_above.assign(planes.begin(), planes.end());
}

PixelExtremes ExtremesAccumulator::extremes() const
{
    PixelExtremes result = m_extremes;
    if (result.bright.solid == PixelPeaks::kNone) {  // A single row or column has no blocks.
        result.bright.solid = result.bright.highest;
        result.dark.solid = result.dark.highest;
    }
    return result;
}

std::optional<PixelLevels> robustLevels(std::span<const PixelExtremes> images)
{
    // Both are in core widths. Gaussian noise stays within the first, whatever the size of the images.
    constexpr double kOutlierDistance = 2.0;
    constexpr double kConstantDistance = 8.0;
    // There are three ranges: `levels` begins with all values, `core` is described in the header, and `inner` also
    // leaves out the most extreme solid value at each end. That value is a remote constant if it lies far from `inner`.
    PixelLevels levels = fullLevels(images);
    if (levels.black >= levels.white) {
        return std::nullopt;
    }
    PixelLevels core = coreLevels(images, /*skipsConstant=*/false);
    const PixelLevels inner = coreLevels(images, /*skipsConstant=*/true);
    if (inner.width() > 0.0 && inner.black - core.black > kConstantDistance * inner.width()) {
        core.black = inner.black;
    }
    if (inner.width() > 0.0 && core.white - inner.white > kConstantDistance * inner.width()) {
        core.white = inner.white;
    }
    if (core.width() > 0.0 && core.black - levels.black > kOutlierDistance * core.width()) {
        levels.black = core.black - core.width();
    }
    if (core.width() > 0.0 && levels.white - core.white > kOutlierDistance * core.width()) {
        levels.white = core.white + core.width();
    }
    return levels;
}

}  // namespace gossip::datasets
