// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/spec/training_spec.h>

#include <cstdint>
#include <span>
#include <vector>

namespace gossip {

/// A set of preview images of one shape, stored planar with values 0–255.
struct AugmentPreviews {
    ImageShape shape;
    std::vector<std::uint8_t> pixels;  ///< N × C × H × W

    [[nodiscard]] std::size_t count() const { return shape.size() == 0 ? 0 : pixels.size() / shape.size(); }
};

/// Returns \p count randomly augmented versions of one image, produced by the same code that training uses. Fails if
/// the settings do not fit the image.
/// Threading: thread-safe. Takes microseconds per image.
/// \param image  one sample, C × H × W, planar
/// \param shape  shape of the sample
/// \param seed  selects the random augmentations
Result<AugmentPreviews> augmentedPreviews(const AugmentSpec& augment, std::span<const std::uint8_t> image,
                                          const ImageShape& shape, int count, std::uint64_t seed = 1);

/// Returns the shape of the network input for images of the given shape, after applying `training.augment.crop`. Fails
/// if the crop is larger than the images or another augmentation does not fit the cropped shape.
Result<ImageShape> networkInputShape(const AugmentSpec& augment, const ImageShape& images);

}  // namespace gossip
