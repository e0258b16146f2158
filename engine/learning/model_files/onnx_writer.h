// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/trained_model.h"

#include <string>

namespace gossip {

inline constexpr const char* kAnySizeInputName = "image";
inline constexpr const char* kImageInputName = "images";
inline constexpr const char* kTableInputName = "rows";
inline constexpr const char* kMeanInputName = "mean";
inline constexpr const char* kDeviationInputName = "deviation";
inline constexpr const char* kScoreOutputName = "score";
inline constexpr const char* kVerdictOutputName = "verdict";
inline constexpr const char* kClassOutputName = "class";
inline constexpr const char* kProbabilityOutputName = "probability";
inline constexpr const char* kProbabilitiesOutputName = "probabilities";
inline constexpr const char* kHeatMapOutputName = "heat_map";
inline constexpr const char* kDoubtfulOutputName = "doubtful";
inline constexpr const char* kLogitsTensorName = "logits";  ///< The input of the softmax.
inline constexpr const char* kWhiteningTensorName = "whitening";
inline constexpr const char* kPrototypesTensorPrefix = "prototypes.";
inline constexpr const char* kBackboneTensorPrefix = "backbone.";

/// The choices of an export. They change the graph's inputs and outputs, and not the model.
struct OnnxOptions {
    bool outputsHeatMap = false;  ///< Adds an output, N × 1 × rows × columns.
    bool hasFixedSize = false;    ///< Leaves the resizing and the verdict to the program that runs the model.
};

/// The options of the models in the folders of runs and studies, whose graphs hold only the network.
inline constexpr OnnxOptions kFixedSizeOptions{.hasFixedSize = true};

/// Returns true if the graph takes an image of any size. Tables, images of more than 8 bits and a head without its
/// backbone have a fixed size with any \p options.
bool takesAnySize(const TrainedModel& model, const OnnxOptions& options);

/// Returns true if the graph takes `mean` and `deviation` as inputs, so that they can differ between rows. With
/// products they are required, and otherwise they default to those of Calibration::site.
bool takesScaling(const TrainedModel& model);

/// Serializes the model as ONNX (opset 13). With a fixed size, the input "images" holds N×C×H×W floats from 0 to 255,
/// with a dynamic N; for tables it is "rows", N×columns. The center crop and the normalization are part of the graph.
/// The output is "probabilities", N×classes. OnnxOptions::outputsHeatMap adds an output, and takesScaling() two inputs.
///
/// If takesAnySize(), the input is "image", height×width×3 bytes of RGB, and N is 1. The outputs then begin with
/// "score", "verdict" (0 for OK, 1 for NG) and "class", or without a good class with "class" and "probability". They
/// end with "doubtful".
///
/// The metadata hold the class names, the provenance and everything else that fromOnnx() needs. The result passes the
/// ONNX checker.
///
/// The backbone is part of the graph. With PatchInput::backboneSource, an operator that no runtime knows stands in
/// for it, and its name says what to do.
Result<std::string> toOnnx(const TrainedModel& model, const OnnxOptions& options = kFixedSizeOptions);

}  // namespace gossip
