// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/patch_gaussian.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/nn/layer_descriptor.h"
#include "engine/learning/scores/inspection.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

/// A trained model with everything that is needed to use it outside Gossip Lab: a network, the way in which a sample
/// becomes its input, and optionally the calibration that turns its score into a verdict.
namespace gossip {

/// What the consent and every export say about a model with a Gaussian.
inline constexpr const char* kHoldsAveragesNote =
    GOSSIP_TEXT("The model holds averages of small areas of its own site’s good images. Gossip Lab never sends them to "
                "another site.");

/// The layers of a model and their weights.
struct TrainedNetwork {
    std::vector<LayerSpec> layers;  ///< The resolved layers.
    ImageShape input;               ///< The shape of the first layer's input.
    /// The dimensions of each parameter tensor in PyTorch layout (nn::ParameterView::dims).
    std::vector<std::vector<int>> dims;
    std::vector<float> parameters;  ///< The tensors, concatenated in the order of `dims`.

    /// Returns true if the dimensions and the number of the parameters are those of \p expected.
    [[nodiscard]] bool hasParameters(const std::vector<nn::ParameterShape>& expected) const;
};

/// The network reads the standardized center crop of an image.
struct PixelInput {
    ImageShape shape;
    data::Standardization scaling = {};  ///< Per channel, for pixel values from 0 to 255.
};

/// The network reads a standardized row of a table.
struct TableInput {
    int columns = 1;
    data::Standardization overall = {};  ///< The statistics of all training rows.
    /// If it is set, the network reads the row a second time, standardized with these statistics of its site. One model
    /// thus sees both a value's absolute level and its distance from a nominal value that differs between sites.
    std::optional<data::Standardization> nominal = {};
};

/// The network is a head that reads the features which a backbone extracts from the patches of an image.
struct PatchInput {
    ImageShape shape;
    data::Standardization pixelStatistics = {};  ///< Of the training images. They reveal a change of lighting.
    BackbonePtr backbone = {};
    /// Unless it is empty, the model's file holds only the head, and this is the value for loadBackbone(). Of a
    /// backbone that was read from such a file, only the name and the checksum are known.
    std::string backboneSource = {};
    /// How the features are standardized. A Gaussian also adds its heat map to that of the head.
    std::variant<data::Standardization, data::PatchGaussian> features = {};
};

/// What a model needs in order to be used at one site.
struct SiteCalibration {
    std::string name;
    double threshold = 0.0;          ///< See InspectionRule.
    data::SiteScaling scaling = {};  ///< The site's TableInput::nominal, or the scaling of its Gaussian.
    data::HeatScale heatScale = {};
    /// Empty for Calibration::site, whose prototypes are in the Gaussian. An export has no other site's.
    data::Prototypes prototypes = {};
};

/// The threshold of a model, which follows from a rate of false alarms.
struct Calibration {
    double threshold = 0.0;    ///< See InspectionRule.
    bool isSetByHand = false;  ///< True if the user has replaced the threshold that a study chose.
    std::vector<SiteCalibration> sites = {};
    std::string site = {};  ///< The one of `sites` that the model is set to.
};

/// What a model was trained on, and how.
struct ModelOrigin {
    std::string provenance;  ///< The result of provenanceJson().
    /// For a partial model of a run on several PCs: the PCs that its final averaging did not include.
    std::vector<std::string> missingSites = {};
    /// The result of trainedImages(), by which a run that continues this model recognizes test images that it has seen.
    std::vector<std::uint64_t> trainedImages = {};
};

struct TrainedModel {
    TrainedNetwork network;
    std::variant<PixelInput, TableInput, PatchInput> input;
    Preprocessing preprocessing;
    ViewRule views;
    std::vector<std::string> classNames;
    std::string goodClass;  ///< As ImportSpec::goodClass.
    std::optional<Calibration> calibration;
    ModelOrigin origin;

    /// These return null for a model of another kind.
    [[nodiscard]] const TableInput* table() const { return std::get_if<TableInput>(&input); }
    [[nodiscard]] const PatchInput* patches() const { return std::get_if<PatchInput>(&input); }
    [[nodiscard]] PatchInput* patches() { return std::get_if<PatchInput>(&input); }
    [[nodiscard]] const data::PatchGaussian* gaussian() const;

    [[nodiscard]] ImageShape sampleShape() const;  ///< It is columns × 1 × 1 for a table.
    /// Returns how a file becomes a sample, also for a model of built-in images.
    [[nodiscard]] ImagePreprocessing imagePreprocessing() const;
    /// Returns the statistics of the training samples, per channel or column. A site's nominal values take precedence.
    [[nodiscard]] const data::Standardization& sampleStatistics() const;
    /// Returns the mean and the deviation of each channel of TrainedNetwork::input.
    [[nodiscard]] data::Standardization networkScaling() const;
    /// Reverses networkScaling(). \p scaling must have one entry for each channel of TrainedNetwork::input.
    void setNetworkScaling(const data::Standardization& scaling);

    /// Adds \p site, with the settings of \p ofSite, to the calibration, whose own site must be set.
    void addSite(SiteCalibration site, const data::PatchGaussian& ofSite);
    /// Returns true if the model tells of the good patches of other sites than its own, and so must not be passed on.
    [[nodiscard]] bool hasOtherSitesPatches() const { return gaussian() != nullptr && sites().size() > 1; }

    [[nodiscard]] InspectionRule inspection() const;
    [[nodiscard]] std::span<const SiteCalibration> sites() const;  ///< Empty without a calibration.
    [[nodiscard]] bool repeatsRows() const { return table() != nullptr && table()->nominal; }
    [[nodiscard]] bool hasProducts() const;  ///< True if the nominal values of a row depend on its product.
    /// Returns true if the model has a backbone whose weights are not loaded; see PatchInput::backboneSource.
    [[nodiscard]] bool lacksBackbone() const { return patches() != nullptr && !patches()->backboneSource.empty(); }
    /// Returns true if the first layer can read the samples: a center crop of them, or the features of the backbone.
    [[nodiscard]] bool hasConsistentInput() const;
};

/// Gives \p model the threshold, the scaling and the prototypes of one of its sites. The error lists them.
Result<void> selectSite(TrainedModel& model, const std::string& site);

}  // namespace gossip
