// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/aligned.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/shapes.h"

#include <tbb/enumerable_thread_specific.h>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip {
namespace {

constexpr int kColorChannels = 3;

/// The layers from the end of one stage to the end of the next.
struct BackboneStage {
    std::shared_ptr<const nn::Net> net;
    FlatArray parameters;
    ImageShape out;
};

/// The two neighboring pixels that a pixel of an enlarged row or column lies between.
struct PixelBlend {
    std::size_t first = 0;
    std::size_t second = 0;
    float share = 0.0F;  ///< Of the second.

    [[nodiscard]] float of(float atFirst, float atSecond) const { return atFirst + share * (atSecond - atFirst); }
};

std::vector<PixelBlend> pixelBlends(int pixels, int factor)
{
    std::vector<PixelBlend> blends;
    for (int i = 0; i < pixels * factor; ++i) {
        const double at = std::clamp((i + 0.5) / factor - 0.5, 0.0, pixels - 1.0);
        const auto first = int(at);
        blends.push_back({std::size_t(first), std::size_t(std::min(first + 1, pixels - 1)), float(at - first)});
    }
    return blends;
}

/// Writes the average of each channel of \p values and then the maximum of each.
void poolChannels(std::span<const float> values, const ImageShape& shape, std::span<float> pooled)
{
    const auto channels = std::size_t(shape.channels);
    const std::size_t pixels = shape.size() / channels;
    for (std::size_t channel = 0; channel < channels; ++channel) {
        const std::span<const float> plane = values.subspan(channel * pixels, pixels);
        pooled[channel] = float(std::accumulate(plane.begin(), plane.end(), 0.0) / double(pixels));
        pooled[channels + channel] = std::ranges::max(plane);
    }
}

Result<std::vector<BackboneStage>> compileStages(const Backbone& backbone, ImageShape input)
{
    const auto shapes = nn::extractorShapes(backbone.layers, input);
    GOSSIP_TRY(shapes);
    const std::vector<std::size_t>& ends = backbone.stageEnds;
    if (ends.empty() || !std::ranges::is_sorted(ends) || ends.back() != backbone.layers.size() ||
        nn::totalCount(nn::parameterShapes(*shapes)) != backbone.parameters.size()) {
        return error(GOSSIP_TEXT("The layers and the weights of the backbone %1 do not match."), {backbone.name});
    }
    nn::useOneThread();
    std::vector<BackboneStage> stages;
    std::span<const float> remaining = backbone.parameters;
    auto first = backbone.layers.begin();
    for (const std::size_t end : ends) {
        const auto last = backbone.layers.begin() + std::ptrdiff_t(end);
        auto net = nn::Net::compile({.layers = {std::exchange(first, last), last},
                                     .input = input,
                                     .batch = 1,
                                     .inferenceBatch = 1,
                                     .isFrozen = true});
        GOSSIP_TRY(net);
        input = (*shapes)[end - 1].out;
        BackboneStage stage{*net, FlatArray((*net)->flatSize()), input};
        stage.net->importPlain(remaining, stage.parameters);
        remaining = remaining.subspan(stage.net->parameterCount());
        stages.push_back(std::move(stage));
    }
    return stages;
}

}  // namespace

struct FeatureExtractor::Impl {
    /// Writes the standardized and enlarged \p image to \p input.
    void prepare(std::span<const std::uint8_t> image, std::span<float> input) const
    {
        const auto width = std::size_t(images.width);
        const std::size_t pixels = std::size_t(images.height) * width;
        auto next = input.begin();
        for (std::size_t channel = 0; channel < kColorChannels; ++channel) {
            const std::span<const std::uint8_t> plane = image.subspan(images.channels == 1 ? 0 : channel * pixels);
            for (const PixelBlend& row : rows) {
                const std::uint8_t* upper = &plane[row.first * width];
                const std::uint8_t* lower = &plane[row.second * width];
                for (const PixelBlend& column : columns) {
                    const float value = row.of(column.of(upper[column.first], upper[column.second]),
                                               column.of(lower[column.first], lower[column.second]));
                    *next++ = (value - kBackboneMean[channel]) / kBackboneDeviation[channel];
                }
            }
        }
    }

    ImageShape images;
    std::vector<PixelBlend> rows;
    std::vector<PixelBlend> columns;
    std::vector<BackboneStage> stages;
    tbb::enumerable_thread_specific<std::vector<nn::ExecutionSlot>> slots = {};  ///< One per stage.
};

int backboneEnlargement(const ImageShape& images)
{
    // The layers shrink an image 16-fold, so they would see almost nothing of a much smaller one.
    constexpr double kSufficientSide = 96.0;
    return std::max(1, int(std::lround(kSufficientSide / std::max({images.height, images.width, 1}))));
}

FeatureExtractor::FeatureExtractor(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
FeatureExtractor::~FeatureExtractor() = default;

Result<std::shared_ptr<const FeatureExtractor>> FeatureExtractor::compile(const Backbone& backbone,
                                                                          const ImageShape& images)
{
    if (images.channels != 1 && images.channels != kColorChannels) {
        return error(GOSSIP_TEXT("model.backbone needs grayscale or color images, but these have %1 channels."),
                     {std::to_string(images.channels)});
    }
    const int factor = backboneEnlargement(images);
    auto stages = compileStages(backbone, {kColorChannels, images.height * factor, images.width * factor});
    GOSSIP_TRY(stages);
    std::unique_ptr<Impl> impl(
        new Impl{images, pixelBlends(images.height, factor), pixelBlends(images.width, factor), std::move(*stages)});
    return std::shared_ptr<const FeatureExtractor>(new FeatureExtractor(std::move(impl)));
}

int FeatureExtractor::featureCount() const
{
    return std::accumulate(m_impl->stages.begin(), m_impl->stages.end(), 0,
                           [](int count, const BackboneStage& stage) { return count + 2 * stage.out.channels; });
}

void FeatureExtractor::extract(std::span<const std::uint8_t> image, std::span<float> features) const
{
    nn::useOneThread();
    const std::vector<BackboneStage>& stages = m_impl->stages;
    std::vector<nn::ExecutionSlot>& slots = m_impl->slots.local();
    while (slots.size() < stages.size()) {
        slots.emplace_back(stages[slots.size()].net);
    }
    m_impl->prepare(image, slots.front().inferenceInput());
    for (std::size_t i = 0; i < stages.size(); ++i) {
        const std::span<const float> output = slots[i].infer(stages[i].parameters, 1);
        poolChannels(output, stages[i].out, features);
        features = features.subspan(2 * std::size_t(stages[i].out.channels));
        if (i + 1 < stages.size()) {
            std::ranges::copy(output, slots[i + 1].inferenceInput().begin());
        }
    }
}

}  // namespace gossip
