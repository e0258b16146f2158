// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <span>
#include <vector>

/// Converts an image file to a sample, with the same code as the import. The EXIF orientation is applied and
/// transparent pixels are composited over white. Images are scaled down by area averaging and up by linear
/// interpolation, and ImportFit::pad fills with the mean color of the image border.
namespace gossip::datasets {

/// The mean and the standard deviation of the training samples, from 0 to 255, with one value per channel.
struct TrainingBrightness {
    std::span<const float> mean;
    std::span<const float> deviation;
};

/// Converts an image file to exactly the sample that the import would have produced.
/// Threading: safe on any thread; needs no Qt application object.
/// \param file  Untrusted content of a JPEG, PNG, BMP, PGM/PPM, TIFF or WebP file.
/// \param warning  If not null, receives why the file is unlike the training images; empty if it is like them.
/// \param usual  If it is empty, there is no warning about blank rows or columns.
/// \param contentHash  If not null, receives ImageMetadata::contentHash.
/// \return C × H × W values from 0 to 255, planar, or an error whose message does not include the file name.
Result<std::vector<std::uint8_t>> applyPreprocessing(const ImagePreprocessing& settings,
                                                     std::span<const std::uint8_t> file,
                                                     LocalizedText* warning = nullptr,
                                                     const TrainingBrightness& usual = {},
                                                     std::uint64_t* contentHash = nullptr);

}  // namespace gossip::datasets
