// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/batches.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip::data {
namespace {

constexpr std::size_t kPixelValues = 256;

using Histogram = std::array<std::uint64_t, kPixelValues>;

/// Counts how often each pixel value occurs in one channel of all images.
Histogram countPixels(const LabeledSamples& images, const ImageShape& shape, int channel)
{
    // Alternate between four histograms. Most pixels are background, and incrementing the same bin again would wait for
    // the previous store.
    std::array<Histogram, 4> counts{};
    const std::size_t plane = std::size_t(shape.height) * std::size_t(shape.width);
    for (std::size_t n = 0; n < images.count(); ++n) {
        const std::uint8_t* pixels = images.pixels.data() + n * shape.size() + std::size_t(channel) * plane;
        for (std::size_t i = 0; i < plane; ++i) {
            ++counts[i % counts.size()][pixels[i]];
        }
    }
    for (std::size_t value = 0; value < kPixelValues; ++value) {
        counts[0][value] += counts[1][value] + counts[2][value] + counts[3][value];
    }
    return counts[0];
}

void copyRow(const std::uint8_t* from, std::size_t count, const float* table, float* to)
{
    for (std::size_t i = 0; i < count; ++i) {
        to[i] = table[from[i]];
    }
}

void mirrorRow(const std::uint8_t* from, std::size_t count, const float* table, float* to)
{
    for (std::size_t i = 0; i < count; ++i) {
        to[count - 1 - i] = table[from[i]];
    }
}

/// Appends the statistics of one table column. Uses two passes, because a column may hold large values that barely
/// differ.
/// \param column  points to the first value of the column
void addColumn(Standardization& scaling, const float* column, std::size_t rows, std::size_t stride)
{
    double sum = 0.0;
    bool isBinary = true;
    for (std::size_t i = 0; i < rows; ++i) {
        const float value = column[i * stride];
        sum += double(value);
        isBinary = isBinary && (value == 0.0F || value == 1.0F);
    }
    if (isBinary) {  // This includes a column without rows.
        scaling.mean.push_back(0.0F);
        scaling.deviation.push_back(1.0F);
        return;
    }
    const double mean = sum / double(rows);
    double squares = 0.0;
    for (std::size_t i = 0; i < rows; ++i) {
        const double offset = double(column[i * stride]) - mean;
        squares += offset * offset;
    }
    const auto deviation = float(std::sqrt(squares / double(rows)));
    // For a constant column, the deviation is only the rounding error of the mean.
    const bool varies = deviation > 1e-6F * std::abs(float(mean)) && std::isnormal(deviation);
    scaling.mean.push_back(float(mean));
    scaling.deviation.push_back(varies ? deviation : 1.0F);
}

/// Appends the statistics of one channel of \p pixelCount pixels, whose values have the histogram \p counts.
void addChannel(Standardization& scaling, const Histogram& counts, double pixelCount)
{
    std::uint64_t sum = 0;
    std::uint64_t squares = 0;
    for (std::uint64_t value = 0; value < kPixelValues; ++value) {
        sum += value * counts[value];
        squares += value * value * counts[value];
    }
    double mean = 0.0;
    double variance = 0.0;
    if (pixelCount > 0.0) {
        mean = double(sum) / pixelCount;
        variance = double(squares) / pixelCount - mean * mean;
    }
    // Pixels are integers, so any real variation is far above this threshold. Anything below it is the rounding error
    // of a constant channel.
    const bool varies = variance > 1e-9;
    scaling.mean.push_back(float(mean));
    scaling.deviation.push_back(varies ? float(std::sqrt(variance)) : 1.0F);
}

/// Returns the statistics of each feature over the patches of all images.
Standardization patchStatistics(const std::vector<PatchFeatures>& images)
{
    std::vector<double> moments(images.front().moments.size());
    for (const PatchFeatures& image : images) {
        for (std::size_t i = 0; i < moments.size(); ++i) {
            moments[i] += double(image.moments[i]) / double(images.size());
        }
    }
    Standardization scaling;
    const std::size_t features = moments.size() / 2;
    for (std::size_t i = 0; i < features; ++i) {
        const double mean = moments[i];
        const double meanSquare = moments[features + i];
        const double variance = std::max(1e-9, meanSquare - mean * mean);
        scaling.mean.push_back(float(mean));
        scaling.deviation.push_back(float(std::sqrt(variance)));
    }
    return scaling;
}

/// Returns Standardization::leastContrast. It follows from the first percentile instead of the minimum, because a blank
/// frame may have slipped into the training images.
float leastContrast(const LabeledSamples& images, const ImageShape& shape)
{
    constexpr std::size_t kMaxExamined = 1000;
    if (images.count() == 0) {
        return 0.0F;
    }
    const std::size_t stride = images.count() / kMaxExamined + 1;
    std::vector<double> contrasts;
    for (std::size_t i = 0; i < images.count(); i += stride) {
        contrasts.push_back(contrastOf(std::span(images.pixels).subspan(i * shape.size(), shape.size()), shape));
    }
    std::ranges::sort(contrasts);
    const double firstPercentile = contrasts[(contrasts.size() - 1) / 100];
    // The value is stored in model files. Rounded down to a power of two, it tells little about any image.
    return float(std::exp2(std::floor(std::log2(firstPercentile))));
}

}  // namespace

double contrastOf(std::span<const std::uint8_t> image, const ImageShape& shape)
{
    const std::size_t area = image.size() / std::size_t(shape.channels);
    double variance = 0.0;
    for (std::size_t channelStart = 0; channelStart < image.size(); channelStart += area) {
        std::uint64_t sum = 0;
        std::uint64_t squares = 0;
        for (const std::uint64_t pixel : image.subspan(channelStart, area)) {
            sum += pixel;
            squares += pixel * pixel;
        }
        variance += double(squares) / double(area) - std::pow(double(sum) / double(area), 2);
    }
    return std::sqrt(std::max(0.0, variance) / shape.channels);
}

void raiseSmallDeviations(std::vector<float>& deviations)
{
    constexpr double kShare = 0.25;
    const double meanVariance =
        std::inner_product(deviations.begin(), deviations.end(), deviations.begin(), 0.0) / double(deviations.size());
    for (float& deviation : deviations) {
        deviation = float(std::sqrt(double(deviation) * double(deviation) + kShare * meanVariance));
    }
}

Standardization computeStandardization(const LabeledSamples& images, const ImageShape& shape)
{
    if (!images.patches.empty()) {
        return patchStatistics(images.patches);
    }
    Standardization scaling;
    if (!images.values.empty()) {
        for (std::size_t column = 0; column < shape.size(); ++column) {
            addColumn(scaling, images.values.data() + column, images.count(), shape.size());
        }
        return scaling;
    }
    scaling.leastContrast = leastContrast(images, shape);
    const double pixelsPerChannel = double(images.count()) * double(shape.height) * double(shape.width);
    for (int channel = 0; channel < shape.channels; ++channel) {
        addChannel(scaling, countPixels(images, shape, channel), pixelsPerChannel);
    }
    return scaling;
}

BatchSampler::BatchSampler(std::vector<std::uint32_t> part, std::uint64_t seed, std::uint32_t worker)
    : m_part(std::move(part)),
      m_seed(seed),
      m_worker(worker)
{
    assert(!m_part.empty());
    shuffle();
}

void BatchSampler::next(std::span<std::uint32_t> images)
{
    for (std::uint32_t& image : images) {
        if (m_position == m_part.size()) {
            ++m_pass;
            m_position = 0;
            shuffle();
        }
        image = m_part[m_position];
        ++m_position;
    }
    m_drawn += images.size();
}

void BatchSampler::serialize(Archive& archive)
{
    archive(m_pass);
    archive.bounded(m_position, 0, m_part.size());
    archive(m_drawn);
    // Each pass shuffles the previous order, so the order itself is part of the state.
    std::vector<std::uint32_t> order = m_part;
    for (std::uint32_t& image : order) {
        archive(image);
    }
    if (archive.isLoading()) {
        const auto sorted = [](std::vector<std::uint32_t> images) {
            std::sort(images.begin(), images.end());
            return images;
        };
        archive.require(sorted(order) == sorted(m_part));
        if (!archive.failed()) {
            m_part = std::move(order);
        }
    }
}

void BatchSampler::shuffle()
{
    // Each pass uses its own counter range, so it does not depend on how many draws another pass consumed.
    RandomStream random(m_seed, RandomPurpose::shuffle, m_worker, m_pass << 32U);
    random.shuffle(m_part);
}

BalancedSampler::BalancedSampler(std::span<const std::uint32_t> part, std::span<const std::uint16_t> labels,
                                 std::span<const double> classSizes, std::uint64_t seed, std::uint32_t worker)
    : m_seed(seed),
      m_worker(worker)
{
    assert(!part.empty());
    std::vector<std::vector<std::uint32_t>> byClass(classSizes.size());
    for (const std::uint32_t sample : part) {
        byClass[labels[sample]].push_back(sample);
    }
    double total = 0.0;
    for (std::size_t label = 0; label < byClass.size(); ++label) {
        if (!byClass[label].empty()) {
            total += double(byClass[label].size()) / classSizes[label];
            m_cumulativeWeights.push_back(total);
            m_samplesByClass.push_back(std::move(byClass[label]));
        }
    }
}

void BalancedSampler::draw(std::uint64_t step, std::span<std::uint32_t> images) const
{
    RandomStream random(m_seed, RandomPurpose::shuffle, m_worker);
    for (std::size_t i = 0; i < images.size(); ++i) {
        random.skipTo(step * images.size() + i);
        const double point = random.uniform() * m_cumulativeWeights.back();
        // The last class takes every point that the others do not, whatever the rounding.
        const auto found = std::upper_bound(m_cumulativeWeights.begin(), m_cumulativeWeights.end() - 1, point);
        const std::vector<std::uint32_t>& samples = m_samplesByClass[std::size_t(found - m_cumulativeWeights.begin())];
        images[i] = samples[random.below(std::uint32_t(samples.size()))];
    }
}

void drawCrops(const ImageShape& images, const ImageShape& window, bool flip, std::uint64_t seed, std::uint32_t worker,
               std::uint64_t step, std::span<ImageCrop> crops)
{
    const auto possibleTops = std::uint32_t(images.height - window.height + 1);
    const auto possibleLefts = std::uint32_t(images.width - window.width + 1);
    RandomStream random(seed, RandomPurpose::augment, worker);
    for (std::size_t i = 0; i < crops.size(); ++i) {
        // Each image uses its own Philox block, so its draws never shift those of another image.
        random.skipTo(step * crops.size() + i);
        const std::uint32_t top = random.below(possibleTops);
        const std::uint32_t left = random.below(possibleLefts);
        const bool mirrored = random.below(2) == 1;
        crops[i] = {.top = int(top), .left = int(left), .mirrored = flip && mirrored};
    }
}

BatchGatherer::BatchGatherer(const ImageShape& images, const ImageShape& window, const Standardization& scaling)
    : m_images(images),
      m_window(window),
      m_scaling(scaling)
{
    assert(scaling.mean.size() == std::size_t(images.channels) && scaling.deviation.size() == scaling.mean.size());
    assert(window.channels == images.channels && window.height <= images.height && window.width <= images.width);
    m_table.reserve(scaling.mean.size() * kPixelValues);
    for (std::size_t channel = 0; channel < scaling.mean.size(); ++channel) {
        for (std::size_t value = 0; value < kPixelValues; ++value) {
            m_table.push_back((float(value) - scaling.mean[channel]) / scaling.deviation[channel]);
        }
    }
}

void BatchGatherer::copy(const std::uint8_t* image, const ImageCrop& crop, float* to) const
{
    const auto rowBytes = std::size_t(m_images.width);
    const auto planeBytes = std::size_t(m_images.height) * rowBytes;
    const auto length = std::size_t(m_window.width);
    for (std::size_t channel = 0; channel < std::size_t(m_images.channels); ++channel) {
        const float* table = m_table.data() + channel * kPixelValues;
        const std::uint8_t* from =
            image + channel * planeBytes + std::size_t(crop.top) * rowBytes + std::size_t(crop.left);
        for (int row = 0; row < m_window.height; ++row) {
            if (crop.mirrored) {
                mirrorRow(from, length, table, to);
            } else {
                copyRow(from, length, table, to);
            }
            from += rowBytes;
            to += length;
        }
    }
}

void BatchGatherer::copyRows(const std::vector<float>& values, std::span<const std::uint32_t> rows,
                             std::span<float> out) const
{
    const std::size_t columns = m_scaling.mean.size();
    float* to = out.data();
    for (const std::uint32_t row : rows) {
        const float* from = values.data() + row * columns;
        for (std::size_t column = 0; column < columns; ++column) {
            to[column] = (from[column] - m_scaling.mean[column]) / m_scaling.deviation[column];
        }
        to += columns;
    }
}

void BatchGatherer::operator()(const LabeledSamples& images, std::span<const std::uint32_t> indices,
                               std::span<const ImageCrop> crops, std::span<float> out) const
{
    assert(crops.size() >= indices.size() && out.size() >= indices.size() * m_window.size());
    if (!images.values.empty()) {
        copyRows(images.values, indices, out);
        return;
    }
    for (std::size_t i = 0; i < indices.size(); ++i) {
        copy(images.pixels.data() + indices[i] * m_images.size(), crops[i], out.data() + i * m_window.size());
    }
}

void BatchGatherer::operator()(const LabeledSamples& images, std::span<const std::uint32_t> indices,
                               std::span<float> out) const
{
    assert(out.size() >= indices.size() * m_window.size());
    if (!images.values.empty()) {
        copyRows(images.values, indices, out);
        return;
    }
    const ImageCrop center{.top = (m_images.height - m_window.height) / 2,
                           .left = (m_images.width - m_window.width) / 2};
    for (std::size_t i = 0; i < indices.size(); ++i) {
        copy(images.pixels.data() + indices[i] * m_images.size(), center, out.data() + i * m_window.size());
    }
}

}  // namespace gossip::data
