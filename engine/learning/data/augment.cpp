// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/augment.h"

#include <algorithm>
#include <cassert>

namespace gossip::data {
namespace {

/// Selects a counter range of the augment stream. Cropping and horizontal flipping use the range that starts at 0.
enum class AugmentSetting : std::uint64_t { flipVertical = 1, quarterTurns, shift, contrast, brightness };

constexpr int kCounterRangeBits = 56;

/// Returns the random stream reserved for one setting and one image of one step.
RandomStream streamForSetting(AugmentSetting setting, std::uint64_t seed, std::uint32_t worker, std::uint64_t image)
{
    return {seed, RandomPurpose::augment, worker, (std::uint64_t(setting) << kCounterRangeBits) | image};
}

/// Returns a uniform random value between −bound and bound.
double uniformSymmetric(double bound, RandomStream random)
{
    return bound * (2.0 * random.uniform() - 1.0);
}

/// Returns \p position in a row or column of \p length pixels, counted from the other end if \p isReversed.
int reversedIf(bool isReversed, int position, int length)
{
    return isReversed ? length - 1 - position : position;
}

}  // namespace

bool needsAugmenter(const AugmentSpec& augment)
{
    return augment.flipVertical || augment.quarterTurns || augment.shift > 0 || augment.brightness > 0.0 ||
           augment.contrast > 0.0;
}

void drawAugmentations(const AugmentSpec& augment, const ImageShape& images, const ImageShape& window,
                       std::uint64_t seed, std::uint32_t worker, std::uint64_t step,
                       std::span<Augmentation> augmentations)
{
    for (std::size_t i = 0; i < augmentations.size(); ++i) {
        const std::uint64_t image = step * augmentations.size() + i;
        const auto draws = [&](AugmentSetting setting) { return streamForSetting(setting, seed, worker, image); };
        Augmentation& augmentation = augmentations[i];
        augmentation = {};
        // As step number `image` with a batch of one, the image gets the same crop as in a call for the whole batch.
        drawCrops(images, window, augment.flip, seed, worker, image, std::span(&augmentation.crop, 1));
        if (augment.flipVertical) {
            augmentation.flipVertical = draws(AugmentSetting::flipVertical).below(2) == 1;
        }
        if (augment.quarterTurns) {
            augmentation.quarterTurns = int(draws(AugmentSetting::quarterTurns).below(4));
        }
        if (augment.shift > 0) {
            RandomStream random = draws(AugmentSetting::shift);
            const auto places = std::uint32_t(2 * augment.shift + 1);
            augmentation.shiftDown = int(random.below(places)) - augment.shift;
            augmentation.shiftRight = int(random.below(places)) - augment.shift;
        }
        if (augment.contrast > 0.0) {
            augmentation.contrast = 1.0 + uniformSymmetric(augment.contrast, draws(AugmentSetting::contrast));
        }
        if (augment.brightness > 0.0) {
            augmentation.brightness = uniformSymmetric(augment.brightness, draws(AugmentSetting::brightness));
        }
    }
}

Augmenter::Augmenter(const ImageShape& images, const ImageShape& window)
    : m_images(images),
      m_window(window),
      m_rows(std::size_t(window.height)),
      m_columns(std::size_t(window.width))
{
    assert(window.channels == images.channels && window.height <= images.height && window.width <= images.width);
}

/// Builds the lookup table for contrast and brightness. Like sensor values, the results are integers clamped to 0–255.
Augmenter::Levels Augmenter::levelsOf(const Augmentation& augmentation)
{
    constexpr double kMiddle = 127.5;
    Levels levels{};
    for (std::size_t value = 0; value < levels.size(); ++value) {
        const double changed =
            kMiddle + augmentation.contrast * (double(value) - kMiddle) + 255.0 * augmentation.brightness;
        levels[value] = std::uint8_t(std::clamp(changed, 0.0, 255.0) + 0.5);
    }
    return levels;
}

/// Computes the source offset of each output pixel. Under any rotation or flip, that offset is the sum of a term for
/// the row and a term for the column.
void Augmenter::computeOffsets(const Augmentation& augmentation)
{
    const auto rowOffset = [&](int y) {
        const int inWindow = reversedIf(augmentation.flipVertical, y, m_window.height);
        const int row = std::clamp(augmentation.crop.top + inWindow - augmentation.shiftDown, 0, m_images.height - 1);
        return std::size_t(row) * std::size_t(m_images.width);
    };
    const auto columnOffset = [&](int x) {
        const int inWindow = reversedIf(augmentation.crop.mirrored, x, m_window.width);
        const int column =
            std::clamp(augmentation.crop.left + inWindow - augmentation.shiftRight, 0, m_images.width - 1);
        return std::size_t(column);
    };
    // After one clockwise quarter turn, output row y is source column y read from the bottom.
    const int turns = augmentation.quarterTurns;
    const bool isTransposed = turns % 2 != 0;
    const bool areRowsReversed = turns == 2 || turns == 3;
    const bool areColumnsReversed = turns == 1 || turns == 2;
    for (int y = 0; y < m_window.height; ++y) {
        const int source = reversedIf(areRowsReversed, y, m_window.height);
        m_rows[std::size_t(y)] = isTransposed ? columnOffset(source) : rowOffset(source);
    }
    for (int x = 0; x < m_window.width; ++x) {
        const int source = reversedIf(areColumnsReversed, x, m_window.width);
        m_columns[std::size_t(x)] = isTransposed ? rowOffset(source) : columnOffset(source);
    }
}

void Augmenter::copy(const std::uint8_t* plane, const std::array<float, 256>& table, float* to) const
{
    for (const std::size_t row : m_rows) {
        const std::uint8_t* const from = plane + row;
        for (const std::size_t column : m_columns) {
            *to = table[from[column]];
            ++to;
        }
    }
}

void Augmenter::operator()(const LabeledSamples& images, std::span<const std::uint32_t> indices,
                           std::span<const Augmentation> augmentations, const Standardization& scaling,
                           std::span<float> out)
{
    assert(augmentations.size() >= indices.size() && out.size() >= indices.size() * m_window.size());
    const auto planeSize = std::size_t(m_images.height) * std::size_t(m_images.width);
    float* to = out.data();
    for (std::size_t i = 0; i < indices.size(); ++i) {
        computeOffsets(augmentations[i]);
        const Levels levels = levelsOf(augmentations[i]);
        for (std::size_t channel = 0; channel < std::size_t(m_images.channels); ++channel) {
            std::array<float, 256> table{};
            std::transform(levels.begin(), levels.end(), table.begin(), [&](std::uint8_t level) {
                return (float(level) - scaling.mean[channel]) / scaling.deviation[channel];
            });
            copy(images.pixels.data() + indices[i] * m_images.size() + channel * planeSize, table, to);
            to += m_rows.size() * m_columns.size();
        }
    }
}

}  // namespace gossip::data

namespace gossip {

Result<ImageShape> networkInputShape(const AugmentSpec& augment, const ImageShape& images)
{
    const int maxCrop = std::min(images.height, images.width);
    if (augment.crop > maxCrop) {
        return error(GOSSIP_TEXT("training.augment.crop: %1 is too large for images of %2 × %3 pixels; it must be "
                                 "between 0 (no cropping) and %4"),
                     {std::to_string(augment.crop), std::to_string(images.width), std::to_string(images.height),
                      std::to_string(maxCrop)});
    }
    ImageShape window = images;
    if (augment.crop != 0) {
        window.height = augment.crop;
        window.width = augment.crop;
    }
    if (augment.quarterTurns && window.height != window.width) {
        return error(GOSSIP_TEXT("training.augment.quarter_turns: images of %1 × %2 pixels are not square and cannot "
                                 "be rotated; turn this off, or crop them to squares with training.augment.crop"),
                     {std::to_string(window.width), std::to_string(window.height)});
    }
    const int maxShift = std::min(window.height, window.width) / 2;
    if (augment.shift > maxShift) {
        return error(GOSSIP_TEXT("training.augment.shift: %1 is too large for images of %2 × %3 pixels; it must be "
                                 "between 0 (no shift) and %4"),
                     {std::to_string(augment.shift), std::to_string(window.width), std::to_string(window.height),
                      std::to_string(maxShift)});
    }
    return window;
}

}  // namespace gossip
