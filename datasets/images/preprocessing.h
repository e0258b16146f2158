// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Converts an image file to a sample. The settings are one JSON value (Dataset::preprocessing), stored in the run
/// folder and the model file:
///
///     {"kind": "images", "height": 48, "width": 48, "colour": "grey", "fit": "pad", "range": [0, 4095]}
///
/// The EXIF orientation is applied and transparent pixels are composited over white. Images are scaled down by area
/// averaging and up by linear interpolation. `pad` fills with the mean color of the image border, and `range` gives the
/// values that map to 0 and 255 in images of more than 8 bits. The import uses the same code. The optional keys
/// `pixel_types` and `missing_pixels` describe the training images, so that a prediction can warn of other ones. The
/// optional key `crop` is [left, top, right, bottom], as in ImageArea.
namespace gossip::datasets {

/// The mean and the standard deviation of the training samples, from 0 to 255, with one value per channel.
struct TrainingBrightness {
    std::span<const float> mean;
    std::span<const float> deviation;
};

/// Converts an image file to exactly the sample that the import would have produced.
/// Threading: safe on any thread; needs no Qt application object.
/// \param preprocessing  See Dataset::preprocessing; untrusted.
/// \param file  Untrusted content of a JPEG, PNG, BMP, PGM/PPM, TIFF or WebP file.
/// \param warning  If not null, receives why the file is unlike the training images; empty if it is like them.
/// \param usual  If it is empty, there is no warning about blank rows or columns.
/// \param contentHash  If not null, receives ImageMetadata::contentHash.
/// \return C × H × W values from 0 to 255, planar, or an error whose message does not include the file name.
Result<std::vector<std::uint8_t>> applyPreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> file,
                                                     LocalizedText* warning = nullptr,
                                                     const TrainingBrightness& usual = {},
                                                     std::uint64_t* contentHash = nullptr);

/// Returns settings that scale and pad to \p shape, for models whose training data did not come from image files
/// (Fashion-MNIST, CIFAR-10, generated datasets).
std::string defaultPreprocessing(const ImageShape& shape);

}  // namespace gossip::datasets
