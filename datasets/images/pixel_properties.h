// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/preprocessing.h"

namespace gossip::datasets {

/// The pixel type of an image file, and what is lost when the file becomes a sample.
struct PixelProperties {
    PixelType type = PixelType::uint8;
    bool hasUnusedContent = false;  ///< Further pages, frames or channels.
    bool hasMissingPixels = false;  ///< NaN or infinite values, which were replaced.
    bool isClipped = false;         ///< Known only after the import: the sample has values beyond the levels.
    bool isFlattened = false;       ///< Known only after the import: the levels leave the sample almost no contrast.
    bool isDominated = false;       ///< Known only after the import: a few extreme pixels take nearly all gray levels.
    bool operator==(const PixelProperties&) const = default;
};

}  // namespace gossip::datasets
