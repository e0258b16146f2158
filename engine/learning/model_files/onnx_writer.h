// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/nn/layer_descriptor.h"
#include "engine/learning/scores/inspection.h"

#include <string>
#include <vector>

namespace gossip {

inline constexpr const char* kImageInputName = "images";
inline constexpr const char* kTableInputName = "rows";
inline constexpr const char* kMeanInputName = "mean";
inline constexpr const char* kDeviationInputName = "deviation";
inline constexpr const char* kProbabilitiesOutputName = "probabilities";
inline constexpr const char* kHeatMapOutputName = "heat_map";
inline constexpr const char* kLogitsTensorName = "logits";  ///< The input of the softmax.
inline constexpr const char* kWhiteningTensorName = "whitening";
inline constexpr const char* kBackboneTensorPrefix = "backbone.";

/// What a study's model needs in order to be used at one site.
struct SiteCalibration {
    std::string name;
    double threshold = 0.0;          ///< See InspectionRule.
    data::SiteScaling scaling = {};  ///< Of the second copy of a table's row, or of the site's Gaussian.
    data::HeatScale heatScale = {};
};

/// A trained model with everything that is needed to use it outside Gossip Lab.
struct TrainedModel {
    std::vector<LayerSpec> layers;  ///< The resolved layers.
    ImageShape sampleShape;         ///< The shape of an input sample; columns × 1 × 1 for a table.
    bool isTable = false;           ///< True if the samples are table rows instead of images.
    ImageShape input;               ///< The shape of the first layer's input, which is the center crop of a sample.
    /// The dimensions of each parameter tensor in PyTorch layout (nn::ParameterView::dims).
    std::vector<std::vector<int>> dims;
    std::vector<float> parameters;  ///< The tensors without padding, concatenated in the order of `dims`.
    std::vector<float> mean;        ///< Per channel, for pixel values from 0 to 255. For a table, per column.
    std::vector<float> deviation;
    std::vector<std::string> classNames;
    std::string provenance;     ///< The result of provenanceJson().
    std::string preprocessing;  ///< Dataset::preprocessing. Empty unless the model was trained on a user dataset.
    InspectionRule inspection;  ///< Its good class is empty if there is no rule.
    ViewRule views;
    /// For a partial model of a run on several PCs: the PCs that its final averaging did not include.
    std::vector<std::string> missingSites;
    /// If it is set, `layers` are the head, `input` is features × rows × columns, and `mean` and `deviation` are per
    /// feature.
    BackbonePtr backbone;
    /// Unless it is empty, the model's file holds only the head, and this is the value for loadBackbone(). Of a
    /// backbone that was read from such a file, only the name and the checksum are known.
    std::string backboneSource;
    /// Unless it is empty, it forms a data::PatchGaussian with `mean`, `deviation` and `heatScale`.
    std::vector<float> whitening;
    data::HeatScale heatScale;
    /// With a backbone: the statistics of the training images per channel. They reveal a change of lighting.
    data::Standardization pixelStatistics;
    /// The result of trainedImages(), by which a run that continues this model recognizes test images that it has seen.
    std::vector<std::uint64_t> trainedImages;
    float leastContrast = 0.0F;  ///< See data::Standardization.
    std::vector<SiteCalibration> sites;
    std::string site;             ///< The one of `sites` that the model is set to.
    bool outputsHeatMap = false;  ///< Whether the ONNX graph has a second output, N × 1 × rows × columns.

    /// Returns true if the first layer reads each row twice, as in a study of a table. The first copy is standardized
    /// with the statistics of all training rows, and the second with those of the row's site and product. One model
    /// thus sees both a value's absolute level and its distance from a nominal value that differs between sites.
    /// `mean` and `deviation` then have a half for each copy; the second half is that of `site`.
    [[nodiscard]] bool repeatsRows() const { return isTable && input.size() == 2 * sampleShape.size(); }
    [[nodiscard]] bool hasProducts() const;  ///< True if the nominal values of a row depend on its product.
    /// Returns true if the ONNX graph takes `mean` and `deviation` as inputs, so that they can differ between rows.
    /// With products they are required, and otherwise they default to those of `site`.
    [[nodiscard]] bool takesScaling() const { return repeatsRows() && (sites.size() > 1 || hasProducts()); }
};

/// Gives \p model the threshold and the scaling of one of its sites. The error lists them.
Result<void> selectSite(TrainedModel& model, const std::string& site);

/// Returns true if the dimensions and the number of the model's parameters are those of \p expected.
bool hasParameters(const TrainedModel& model, const std::vector<nn::ParameterShape>& expected);

/// Returns true if the first layer can read the samples: a center crop of them, or the features of the backbone.
bool hasConsistentInput(const TrainedModel& model);

/// Returns the statistics of the training samples, per channel or table input.
data::Standardization sampleStatistics(const TrainedModel& model);

/// Serializes the model as ONNX (opset 13). The input "images" holds N×C×H×W floats from 0 to 255, with a dynamic N;
/// for tables it is "rows", N×columns. The center crop and the normalization are part of the graph. The output is
/// "probabilities", N×classes. TrainedModel::outputsHeatMap adds an output, and takesScaling() adds two inputs.
/// The metadata hold the class names, the provenance and everything else that fromOnnx() needs. The result passes the
/// ONNX checker.
///
/// The backbone is part of the graph. With TrainedModel::backboneSource, an operator that no runtime knows stands in
/// for it, and its name says what to do.
Result<std::string> toOnnx(const TrainedModel& model);

}  // namespace gossip
