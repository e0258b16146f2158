// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/import_spec.h"
#include "engine/learning/data/preprocessing.h"

#include <limits>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// Chooses the values that become black and white in images of more than 8 bits.
namespace gossip::datasets {

/// Formats a pixel value for a message.
std::string formatPixelValue(double value);

/// The highest values of an image. A value is solid if a block of 2 × 2 pixels reaches it, which hot pixels, hot
/// columns and single grains of noise do not.
struct PixelPeaks {
    static constexpr double kNone = -std::numeric_limits<double>::infinity();
    double highest = kNone;
    double solid = kNone;      ///< The highest solid value.
    double nextSolid = kNone;  ///< The highest solid value below `solid`, if there is one.
};

/// Both ends of the values of an image, over all channels.
struct PixelExtremes {
    PixelPeaks bright;
    PixelPeaks dark;  ///< Of the negated values.
};

/// Finds the PixelExtremes of an image that is streamed row by row.
class ExtremesAccumulator {
public:
    /// \param planes  The red, green and blue values of the next row, concatenated.
    void addRow(std::span<const double> planes);
    /// Valid after the last row has been added.
    [[nodiscard]] PixelExtremes extremes() const;

private:
    std::vector<double> m_above;  ///< The previous row; empty before the first.
    PixelExtremes m_extremes;
};

/// Returns one range for all images, regardless of their order, or nullopt if all pixels are equal.
///
/// The range spans all values, unless outliers would take most of the 255 gray levels from the core of the data.
/// The core spans the solid values, so it includes bright or dark defects from 2 × 2 pixels on. It leaves out the most
/// extreme 1 % of the images, and a remote constant that stands for saturation or for "no data". Where there are
/// outliers, the range ends one core width beyond the core, so that they are clipped but still stand out from it.
std::optional<PixelLevels> robustLevels(std::span<const PixelExtremes> images);

}  // namespace gossip::datasets
