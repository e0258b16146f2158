// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/dataset.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

/// Random changes to training images: crops, shifts, flips, rotations, contrast and brightness.
namespace gossip {

/// Returns the shape of the network input for images of the given shape, after applying `training.augment.crop`. Fails
/// if the crop is larger than the images or another augmentation does not fit the cropped shape.
Result<ImageShape> networkInputShape(const AugmentSpec& augment, const ImageShape& images);

}  // namespace gossip

namespace gossip::data {

/// The augmentation of one image. The members are listed in the order in which they are applied.
struct Augmentation {
    ImageCrop crop;             ///< Crop position and horizontal flip.
    int shiftDown = 0;          ///< Downward shift of the content, in pixels.
    int shiftRight = 0;         ///< Rightward shift of the content, in pixels.
    bool flipVertical = false;  ///< Mirrors the image top to bottom.
    int quarterTurns = 0;       ///< Number of clockwise 90° rotations.
    double contrast = 1.0;      ///< Contrast factor around the middle of the value range.
    double brightness = 0.0;    ///< Added brightness, as a fraction of the full range.
    bool operator==(const Augmentation&) const = default;
};

/// Returns true if \p augment requests more than cropping and horizontal flipping, which BatchGatherer handles itself.
bool needsAugmenter(const AugmentSpec& augment);

/// Draws random augmentations for one batch (Philox, purpose augment). The crops are those of drawCrops(). Every other
/// setting has its own stream, so enabling one does not change the draws of another.
/// \param window  the crop shape, no larger than \p images
void drawAugmentations(const AugmentSpec& augment, const ImageShape& images, const ImageShape& window,
                       std::uint64_t seed, std::uint32_t worker, std::uint64_t step,
                       std::span<Augmentation> augmentations);

/// Copies augmented images into an N × C × H × W batch in one pass, with one table lookup per pixel. Positions outside
/// the image repeat the edge pixel.
/// Threading: use from one thread at a time.
class Augmenter {
public:
    /// \param window  the crop shape: the same number of channels as \p images and no larger; it must be square if
    /// images are rotated
    Augmenter(const ImageShape& images, const ImageShape& window);

    /// Writes a standardized batch. \p scaling holds the statistics of the unaugmented images.
    void operator()(const LabeledSamples& images, std::span<const std::uint32_t> indices,
                    std::span<const Augmentation> augmentations, const Standardization& scaling, std::span<float> out);

private:
    using Levels = std::array<std::uint8_t, 256>;
    static Levels levelsOf(const Augmentation& augmentation);
    void computeOffsets(const Augmentation& augmentation);
    /// Copies one channel of an image through m_rows and m_columns. \p table maps each pixel value to its output.
    void copy(const std::uint8_t* plane, const std::array<float, 256>& table, float* to) const;

    ImageShape m_images;
    ImageShape m_window;
    std::vector<std::size_t> m_rows;     ///< Offset within a source plane for each output row.
    std::vector<std::size_t> m_columns;  ///< Additional offset for each output column.
};

}  // namespace gossip::data
