// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "tests/support/random_backbone.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace gossip::test {

/// Returns a model for three classes, with a random linear head on the backbone in \p file.
inline io::TrainedModel modelWithBackbone(const std::string& file, const ImageShape& images)
{
    io::TrainedModel model;
    model.backbone = *loadBackbone(file);
    const int features = (*FeatureExtractor::compile(*model.backbone, images))->featureCount();
    model.layers = {{.kind = LayerKind::linear, .units = 3}};
    model.sampleShape = images;
    model.input = {features, 1, 1};
    model.dims = {{3, features}, {3}};
    RandomStream random(3, RandomPurpose::init, 0);
    for (int i = 0; i < 3 * features + 3; ++i) {
        model.parameters.push_back(float(4.0 * random.normal() / features));
    }
    for (int i = 0; i < features; ++i) {
        model.mean.push_back(float(random.uniform()));
        model.deviation.push_back(float(1.0 + random.uniform()));
    }
    for (int channel = 0; channel < images.channels; ++channel) {
        model.pixelStatistics.mean.push_back(float(90 + 10 * channel));
        model.pixelStatistics.deviation.push_back(10.0F);
    }
    model.classNames = {"good", "dent", "scratch"};
    return model;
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

/// Applies the head of modelWithBackbone() by hand to the features of the first image in \p pixels.
inline std::vector<double> logitsOf(const io::TrainedModel& model, std::span<const std::uint8_t> pixels)
{
    std::vector<float> features(model.mean.size());
    (*FeatureExtractor::compile(*model.backbone, model.sampleShape))
        ->extract(pixels.first(model.sampleShape.size()), features);
    std::vector<double> logits(model.parameters.end() - 3, model.parameters.end());
    for (std::size_t i = 0; i < 3 * features.size(); ++i) {
        const std::size_t k = i % features.size();
        logits[i / features.size()] += double(model.parameters[i] * (features[k] - model.mean[k]) / model.deviation[k]);
    }
    return logits;
}

}  // namespace gossip::test
