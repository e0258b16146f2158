// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/export_examples.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <span>
#include <string>
#include <string_view>

namespace gossip {

/// The value of `format` in a description. It also appears near the top of the other files beside a model, and so tells
/// them from the user's own.
inline constexpr const char* kModelDescriptionFormat = "gossiplab-model";

/// Returns the JSON document that tells other programs how to use a model: its classes, its decision threshold, its
/// input and outputs, and how a file becomes its input. resources/docs/files.md defines the keys, and predict.py reads
/// them.
/// \param onnx  The result of toOnnx() for \p model and \p options.
/// \param checks  The result of tableChecks() for \p model.
std::string describeModel(const TrainedModel& model, const OnnxOptions& options, std::string_view onnx,
                          std::span<const TableCheck> checks);

}  // namespace gossip
