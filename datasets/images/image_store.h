// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/images/image_decoder.h"
#include "datasets/images/pixel_levels.h"
#include "datasets/images/pixel_properties.h"
#include "datasets/io/image_files.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/data/dataset.h"
#include <span>

/// The third step of importing images, which decodes all files to samples of one size.
namespace gossip::datasets {

/// Properties of one image file, computed while decoding it.
struct ImageMetadata {
    LocalizedText rejection = {};  ///< Why the file cannot be used; empty if it can.
    int height = 0;                ///< In pixels, after orientation and cropping, and before scaling.
    int width = 0;
    /// Hash of all upright decoded pixels and their size, whatever the crop. It has 64 bits because with 32, every
    /// third dataset of 60,000 images would contain a false duplicate.
    std::uint64_t contentHash = 0;
    float brightness = 0.0F;  ///< Mean brightness, 0–1.
    float sharpness = 0.0F;   ///< Variance of the Laplacian of the brightness (0–1).
    PixelProperties pixels = {};
};

/// All images of a source, decoded to one size.
struct DecodedImages {
    ImageShape shape;
    std::vector<ImageMetadata> metadata;  ///< One entry per file.
    std::vector<std::uint8_t> pixels;     ///< files × C × H × W, planar; zeros for rejected files.
    ImagePreprocessing preprocessing;
    LocalizedText cacheWarning = {};  ///< Why the result could not be cached; empty if there is nothing to report.
    bool has16BitImages = false;      ///< True if any image has more than 8 bits. Only then are the levels valid.
    PixelLevels levels = {};          ///< The values that have become black and white in those images.

    /// Returns the gray or the green channel of one image, which stands for its brightness.
    [[nodiscard]] std::span<const std::uint8_t> grayPlane(std::size_t index) const
    {
        const std::size_t area = shape.size() / std::size_t(shape.channels);
        return std::span(pixels).subspan(index * shape.size() + std::size_t(shape.channels / 2) * area, area);
    }
};

/// Decodes all images in parallel with bounded memory, or loads them from the cache if the same files were imported
/// with the same settings before. Size, color mode and value range that \p options leaves on automatic are derived from
/// the files.
Result<DecodedImages> decodeImages(const ImageFiles& files, const std::string& source, const ImportSpec& options,
                                   const LoadProgress& progress);

/// Returns the sizes within \p crop of up to 100 evenly spaced images. It reads only their headers.
Result<std::vector<ImageSize>> readSomeImageSizes(const ImageFiles& files, const ImageArea& crop);

}  // namespace gossip::datasets
