// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/dataset.h"

#include <array>
#include <functional>
#include <memory>
#include <span>

namespace gossip {

/// ImageNet's statistics of red, green and blue, for values from 0 to 255.
inline constexpr std::array kBackboneMean{123.675F, 116.28F, 103.53F};
inline constexpr std::array kBackboneDeviation{58.395F, 57.12F, 57.375F};

/// A frozen vision transformer that describes each patch of an image: DINOv2 (Oquab et al., arXiv 2304.07193). The
/// features of a patch are the normalized outputs of the blocks taps().
struct Backbone {
    static constexpr int kPatchSide = 14;  ///< In pixels.
    /// The longest image side, in pixels, that consists of whole patches and that `dataset.import.size` allows.
    static constexpr int kMaxImportSide = 73 * kPatchSide;
    static constexpr int kHeadWidth = 64;     ///< The values of a token that one attention head reads.
    static constexpr int kMaxGridSide = 37;   ///< The rows and columns of the pretrained positions.
    static constexpr float kEpsilon = 1e-6F;  ///< Of the layer normalization.

    /// A linear layer, into which the neighboring scales and shifts are folded.
    struct Dense {
        int inputs = 0;
        int outputs = 0;
        std::span<const float> weights = {};  ///< Inputs × outputs.
        std::span<const float> biases = {};
    };
    /// The linear layers of a block.
    enum Role { query, key, value, projection, expansion, contraction, roleCount };

    std::string name;      ///< The id of a pretrained backbone, or the name of the file without its folder.
    std::string checksum;  ///< SHA-256 of the weights file, in hexadecimal.
    BackboneSpec spec = {};
    ImageShape grid = {};  ///< The width of a token, and the rows and columns of the stored positions.
    /// The weights and biases of layers(), then the class token with its position, and the positions of the patches.
    std::vector<float> parameters = {};

    /// Returns the blocks that give the features, counted from 1: 6 and 9, and 12 if the backbone runs that far.
    [[nodiscard]] std::span<const int> taps() const;
    /// Returns true if `spec` and `grid` are supported and the number of parameters fits them. The other members
    /// require that.
    [[nodiscard]] bool isConsistent() const;
    [[nodiscard]] std::vector<Dense> layers() const;  ///< The patch embedding, and then each Role of each block.
    /// Returns the class token and the positions, interpolated for the patches of \p images: (1 + patches) × width.
    [[nodiscard]] std::vector<float> positions(const ImageShape& images) const;
    [[nodiscard]] ImageShape featureShape(const ImageShape& images) const;  ///< Features × rows × columns.
};
using BackbonePtr = std::shared_ptr<const Backbone>;

/// Receives the finished fraction, from 0 to 1, on the calling thread. It returns false to cancel.
using BackboneProgress = std::function<bool(double share)>;

/// Loads the value of `model.backbone`: the id of an installed backbone, whose checksum is verified, or the path of a
/// safetensors file with the tensor names of the transformers library. It never uses the network.
Result<BackbonePtr> loadBackbone(const std::string& idOrPath, const BackboneSpec& spec = {});

BackbonePtr withFloats(Backbone backbone);  ///< Sets its precision to Precision::float32.

/// Returns the rows and columns of about 256 square patches that cover an image, each at least 4 of its pixels wide. A
/// larger image gets more patches, of Backbone::kPatchSide pixels.
std::array<int, 2> patchGrid(int height, int width);

/// Returns the height and the width, in whole patches, at which an image has about this many \p patches.
std::array<int, 2> sizeForPatches(int height, int width, int patches);

/// Fails unless the images have one or three channels and are small enough for a backbone.
Result<void> checkBackboneImages(const ImageShape& images);

/// A backbone for images of one shape, which it resizes bilinearly to whole patches.
/// Threading: any number of threads may use it concurrently.
class FeatureExtractor {
public:
    /// \param images  Must pass checkBackboneImages().
    FeatureExtractor(BackbonePtr backbone, const ImageShape& images);

    /// \param image  C × H × W values from 0 to 255, planar.
    [[nodiscard]] PatchFeatures extract(std::span<const std::uint8_t> image) const;
    [[nodiscard]] std::size_t storageBytes() const;  ///< Of PatchFeatures::storage.
    /// Returns the features that extract() left in \p storage, which has storageBytes() bytes, without copying them.
    [[nodiscard]] PatchFeatures featuresIn(std::shared_ptr<const char> storage) const;

private:
    class Network;

    ImageShape m_images;
    ImageShape m_features;
    std::shared_ptr<Network> m_network;
};

/// Sets Dataset::backbone and Dataset::features, whose id is the backbone's checksum. The features are computed on all
/// cores and mapped from the user's cache folder, so each image passes through the backbone only once. Fails for a
/// table and if it is canceled. If the images are so alike that the rounding of integers would show, the dataset gets
/// the backbone withFloats().
Result<void> addFeatures(Dataset& dataset, BackbonePtr backbone, const BackboneProgress& progress = {});

}  // namespace gossip
