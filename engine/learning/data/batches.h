// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/philox.h"
#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/data/partition.h"

#include <cstdint>
#include <span>
#include <vector>

/// Turns a worker's part of the data into mini-batches: chooses the samples, crops them and standardizes them.
namespace gossip::data {

/// Returns the standard deviation of the pixels of one image around the means of their channels.
double contrastOf(std::span<const std::uint8_t> image, const ImageShape& shape);

/// Computes the mean and standard deviation of each channel or table column. Binary columns (one-hot categories, flags)
/// are left unscaled, because a rare 1 would become a huge value.
Standardization computeStandardization(const LabeledSamples& images, const ImageShape& shape);
/// Raises each variance by a quarter of the mean variance. Some features of a backbone hardly vary, and divided by its
/// own deviation, such a feature could reach huge values on new images.
void raiseSmallDeviations(std::vector<float>& deviations);

/// Produces an endless sequence of one worker's sample indices. The worker's part is reshuffled for each pass (Philox,
/// purpose shuffle), and a batch may span two passes.
class BatchSampler {
public:
    /// \param part  the worker's sample indices; must not be empty
    BatchSampler(std::vector<std::uint32_t> part, std::uint64_t seed, std::uint32_t worker);
    /// Fills \p images with the next sample indices in O(1) per sample, without allocating. Starting a new pass
    /// shuffles the part in linear time.
    void next(std::span<std::uint32_t> images);
    [[nodiscard]] std::uint64_t drawn() const { return m_drawn; }  ///< Number of samples drawn so far.
    /// A loaded state must come from a sampler with the same part, seed and worker.
    void serialize(Archive& archive);

private:
    void shuffle();
    std::vector<std::uint32_t> m_part;
    std::uint64_t m_seed;
    std::uint32_t m_worker;
    std::uint64_t m_pass = 0;
    std::size_t m_position = 0;
    std::uint64_t m_drawn = 0;
};

/// Draws one worker's mini-batches with replacement, each sample with a probability inversely proportional to the size
/// of its class (Philox, purpose shuffle). A batch depends only on the seed, the worker and the step, so there is no
/// state to save.
class BalancedSampler {
public:
    /// \param part  the worker's indices into \p labels; must not be empty
    /// \param classSizes  the number of samples of each class; positive for every class that occurs in \p part
    BalancedSampler(std::span<const std::uint32_t> part, std::span<const std::uint16_t> labels,
                    std::span<const double> classSizes, std::uint64_t seed, std::uint32_t worker);
    /// Fills \p images with the batch of the worker's step \p step in O(log classes) per sample, without allocating.
    void draw(std::uint64_t step, std::span<std::uint32_t> images) const;

private:
    std::vector<std::vector<std::uint32_t>> m_samplesByClass;  ///< Only the classes that the worker holds.
    std::vector<double> m_cumulativeWeights;                   ///< One for each entry of m_samplesByClass.
    std::uint64_t m_seed;
    std::uint32_t m_worker;
};

/// The crop of one image: its upper left corner and whether it is flipped horizontally.
struct ImageCrop {
    int top = 0;
    int left = 0;
    bool mirrored = false;
    bool operator==(const ImageCrop&) const = default;
};

/// Draws random crops (Philox, purpose augment). Image i of a worker's step has its own random block, so its crop
/// depends on no other draw.
/// \param window  the crop shape, no larger than \p images
/// \param crops  receives one crop for each image of the step's batch
void drawCrops(const ImageShape& images, const ImageShape& window, bool flip, std::uint64_t seed, std::uint32_t worker,
               std::uint64_t step, std::span<ImageCrop> crops);

/// Copies image crops or table rows into a standardized batch of plain N × C × H × W floats, in one pass with one table
/// lookup per pixel.
class BatchGatherer {
public:
    /// \param window  the crop shape: the same number of channels as \p images and no larger
    BatchGatherer(const ImageShape& images, const ImageShape& window, const Standardization& scaling);
    /// Gathers a batch with one crop per image. Crops do not apply to table rows.
    void operator()(const LabeledSamples& images, std::span<const std::uint32_t> indices,
                    std::span<const ImageCrop> crops, std::span<float> out) const;
    /// Gathers a batch of center crops. If a margin is odd, its smaller half is at the top or left.
    void operator()(const LabeledSamples& images, std::span<const std::uint32_t> indices, std::span<float> out) const;
    [[nodiscard]] const ImageShape& window() const { return m_window; }
    [[nodiscard]] const Standardization& scaling() const { return m_scaling; }

private:
    void copy(const std::uint8_t* image, const ImageCrop& crop, float* to) const;
    void copyRows(const std::vector<float>& values, std::span<const std::uint32_t> rows, std::span<float> out) const;

    ImageShape m_images;
    ImageShape m_window;
    Standardization m_scaling;
    std::vector<float> m_table;  ///< For each channel, the standardized values of the 256 pixel values.
};

}  // namespace gossip::data
