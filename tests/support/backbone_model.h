// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "tests/support/random_backbone.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <iterator>
#include <span>
#include <string>
#include <vector>

namespace gossip::test {

/// Returns a model for three classes, with a random patch head on the backbone in \p file.
inline TrainedModel modelWithBackbone(const std::string& file, const ImageShape& images,
                                      const BackboneSpec& spec = {.precision = Precision::float32})
{
    TrainedModel model;
    model.input = PatchInput{.shape = images, .backbone = *loadBackbone(file, spec)};
    model.network.input = model.patches()->backbone->featureShape(images);
    const int features = model.network.input.channels;
    model.network.layers = {{.kind = LayerKind::patchHead, .units = 3, .goodUnit = 1}};
    model.network.dims = {{3, features, 1, 1}, {3}};
    RandomStream random(3, RandomPurpose::init, 0);
    for (int i = 0; i < 3 * features + 3; ++i) {
        model.network.parameters.push_back(float(random.normal() / std::sqrt(features)));
    }
    auto& scaling = std::get<data::Standardization>(model.patches()->features);
    for (int i = 0; i < features; ++i) {
        scaling.mean.push_back(float(random.uniform()));
        scaling.deviation.push_back(float(1.0 + random.uniform()));
    }
    for (int channel = 0; channel < images.channels; ++channel) {
        model.patches()->pixelStatistics.mean.push_back(float(90 + 10 * channel));
        model.patches()->pixelStatistics.deviation.push_back(10.0F);
    }
    model.classNames = {"good", "dent", "scratch"};
    return model;
}

/// Gives the model of modelWithBackbone() a random Gaussian, with this many \p prototypes in each block but the first.
inline void addRandomGaussian(TrainedModel& model, std::size_t prototypes = 5)
{
    RandomStream random(prototypes, RandomPurpose::init, 0);
    data::PatchGaussian gaussian{model.networkScaling(), {}, {3.0F, -14.0F}};
    const std::size_t features = gaussian.scaling.mean.size();
    const std::size_t width = features / model.patches()->backbone->taps().size();
    for (std::size_t i = 0; i < features * width; ++i) {
        gaussian.whitening.push_back(i % width <= i / width % width ? float(0.2 * random.normal()) : 0.0F);
    }
    gaussian.prototypes.resize(features / width);
    for (std::vector<float>& block : std::span(gaussian.prototypes).subspan(1)) {
        std::generate_n(std::back_inserter(block), prototypes * width,
                        [&random] { return float(0.5 * random.normal()); });
    }
    model.patches()->features = gaussian;
}

inline LabeledSamples randomImages(const ImageShape& shape, std::size_t count)
{
    RandomStream random(4, RandomPurpose::noise, 0);
    LabeledSamples images;
    images.labels.resize(count);
    while (images.pixels.size() < count * shape.size()) {
        images.pixels.push_back(std::uint8_t(random.below(256)));
    }
    return images;
}

/// Returns the heat of one \p patch, by trying every prototype.
inline double naiveHeat(const data::PatchGaussian& gaussian, std::span<const std::int16_t> patch)
{
    const std::size_t width = gaussian.width();
    std::vector<double> whitened(patch.size());
    for (std::size_t row = 0; row < patch.size(); ++row) {
        for (std::size_t i = row - row % width; i <= row; ++i) {
            whitened[row] += double(gaussian.whitening[row * width + i % width]) *
                             (patch[i] / 1600.0 - double(gaussian.scaling.mean[i])) /
                             double(gaussian.scaling.deviation[i]);
        }
    }
    double distance = 0.0;
    for (std::size_t block = 0; block < patch.size() / width; ++block) {
        std::vector<float> prototypes = gaussian.prototypes.at(block);
        prototypes.resize(std::max(prototypes.size(), width));  // Without any, it is the mean, which whitens to 0.
        std::vector<double> squares(prototypes.size() / width);
        for (std::size_t i = 0; i < prototypes.size(); ++i) {
            squares[i / width] += std::pow(whitened[block * width + i % width] - double(prototypes[i]), 2);
        }
        distance += std::ranges::min(squares);
    }
    return double(gaussian.heatScale.gain) * std::log(distance) + double(gaussian.heatScale.offset);
}

/// Applies the head of modelWithBackbone() by hand to the features of the first image in \p pixels.
inline std::vector<double> logitsOf(const TrainedModel& model, std::span<const std::uint8_t> pixels)
{
    const PatchFeatures image = FeatureExtractor(model.patches()->backbone, model.sampleShape())
                                    .extract(pixels.first(model.sampleShape().size()));
    const data::Standardization scaling = model.networkScaling();
    const std::size_t features = scaling.mean.size();
    const std::size_t patches = image.values.size() / features;
    const auto scoreOf = [&](std::size_t row, std::size_t patch) {
        double score = 4.0 * double(model.network.parameters[3 * features + row]);
        for (std::size_t i = 0; i < features; ++i) {
            const double value = image.values[patch * features + i] / 1600.0;
            score += double(model.network.parameters[row * features + i]) * (value - double(scaling.mean[i])) /
                     double(scaling.deviation[i]);
        }
        return score;
    };
    const auto gaussianHeatOf = [&](std::size_t patch) {
        return model.gaussian() ? naiveHeat(*model.gaussian(), image.values.subspan(patch * features, features)) : 0.0;
    };
    double odds = 0.0;
    double dent = 0.0;
    double scratch = 0.0;
    for (std::size_t patch = 0; patch < patches; ++patch) {
        const double own = std::exp(scoreOf(0, patch) + gaussianHeatOf(patch));
        odds += own;
        dent += own * scoreOf(1, patch);
        scratch += own * scoreOf(2, patch);
    }
    return {std::log((std::exp(dent / odds) + std::exp(scratch / odds)) * double(patches) / odds), dent / odds,
            scratch / odds};
}

}  // namespace gossip::test
