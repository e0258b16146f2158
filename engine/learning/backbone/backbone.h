// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/dataset.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

/// A backbone is a pretrained network that stays frozen and turns each image into a vector of features. The image is
/// standardized with kBackboneMean and kBackboneDeviation (a gray one becomes three channels), enlarged by
/// backboneEnlargement() and passed through the layers. The features are, for one stage after the other, the average of
/// each channel of the stage's output and then the maximum of each channel.
namespace gossip {

/// ImageNet's statistics of red, green and blue, for values from 0 to 255.
inline constexpr std::array kBackboneMean{123.675F, 116.28F, 103.53F};
inline constexpr std::array kBackboneDeviation{58.395F, 57.12F, 57.375F};

struct Backbone {
    std::string name;      ///< The id of a pretrained backbone, or the name of the file without its folder.
    std::string checksum;  ///< SHA-256 of the weights file, in hexadecimal.
    std::vector<LayerSpec> layers;
    std::vector<std::size_t>
        stageEnds;                  ///< For each stage, the number of layers up to its end. The last is all of them.
    std::vector<float> parameters;  ///< The row-major tensors of all layers, with batch normalization folded in.
};

using BackbonePtr = std::shared_ptr<const Backbone>;

/// Receives the finished fraction, from 0 to 1, on the calling thread. It returns false to cancel.
using BackboneProgress = std::function<bool(double share)>;

/// Loads the value of `model.backbone`: the id of an installed backbone, whose checksum is verified, or the path of a
/// ResNet-18 in a safetensors file with the tensor names of timm and torchvision. It never uses the network.
Result<BackbonePtr> loadBackbone(const std::string& idOrPath);

/// Returns the factor by which images of this shape are enlarged, with bilinear interpolation between pixel centers.
int backboneEnlargement(const ImageShape& images);

/// A backbone that is compiled for images of one shape.
/// Threading: any number of threads may use it concurrently.
class FeatureExtractor {
public:
    /// Fails unless the images have one or three channels and the backbone's layers, stages and parameters agree.
    static Result<std::shared_ptr<const FeatureExtractor>> compile(const Backbone& backbone, const ImageShape& images);
    ~FeatureExtractor();

    [[nodiscard]] int featureCount() const;
    /// \param image  C × H × W values from 0 to 255, planar.
    /// \param features  Receives featureCount() values.
    void extract(std::span<const std::uint8_t> image, std::span<float> features) const;

private:
    struct Impl;
    explicit FeatureExtractor(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

/// Sets Dataset::backbone and Dataset::features, whose id is the backbone's checksum. The features are computed on all
/// cores and kept in the user's cache folder, so each image passes through the backbone only once. Fails for a table
/// and if it is canceled.
Result<void> addFeatures(Dataset& dataset, const BackbonePtr& backbone, const BackboneProgress& progress = {});

}  // namespace gossip
