// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_decoder.h"
#include "datasets/images/image_store.h"
#include "datasets/images/pixel_levels.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <span>
#include <vector>

/// Converts a decoded image to a sample. Import, preview and prediction all use this code.
namespace gossip::datasets {

/// Position and size of the image within the sample; the rest is padding.
struct ImagePlacement {
    int top = 0;
    int left = 0;
    ImageSize size;
};

/// Returns where an \p image lies in its \p sample. It fills the whole sample unless \p fit is ImportFit::pad.
ImagePlacement placementFor(ImageSize image, ImageSize sample, ImportFit fit);

/// Returns the whole pixels of an \p image that \p crop selects, at least one.
ImagePlacement croppedPixels(ImageSize image, const ImageArea& crop);

/// Returns the rectangle of an upright \p original that its sample covers, and thus its heat map. Padding makes it
/// reach beyond the crop, so clip what is drawn to ImagePreprocessing::crop.
ImageArea sampleArea(ImageSize original, const ImagePreprocessing& preprocessing);

/// An image scaled to the sample size that still has the bit depth of its file.
struct ScaledImage {
    PixelType type = PixelType::uint8;
    int channels = 1;           ///< 1 if all pixels of the file are gray, otherwise 3.
    double origin = 0.0;        ///< To be added to all values. It preserves small differences between large numbers.
    std::vector<float> values;  ///< channels × height × width, planar
};

/// The result of one pass over an image's pixels.
struct ProcessedImage {
    ImageMetadata metadata;
    ScaledImage scaled;
    /// Only for images of more than 8 bits, whose brightness and sharpness are still in the units of the file.
    PixelExtremes extremes;
    bool isDownscaledByDecoder = false;
};

/// Crops and scales an image and computes its metadata in one pass.
/// \param image  An image that has already been decoded.
/// \param size  The sample size.
ProcessedImage processImage(const ImageDecoder& image, ImageSize size, ImportFit fit, const ImageArea& crop = {});

/// Decodes and processes a file. All threads share a budget of ImageDecoder::kMaxMemory, so this may block until enough
/// memory is free.
Result<ProcessedImage> processImage(std::span<const std::uint8_t> file, ImageSize size, ImportFit fit,
                                    const ImageArea& crop = {});

/// Writes the 8-bit sample, C × H × W. A color image is converted to luma if \p preprocessing has one channel.
void writeSample(const ScaledImage& scaled, const ImagePreprocessing& preprocessing, std::span<std::uint8_t> sample);

}  // namespace gossip::datasets
