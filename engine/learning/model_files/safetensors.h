// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <string>

namespace gossip {

/// Serializes the model as safetensors, with the same tensor names ("layer0.weight") and metadata as the ONNX file. The
/// tensors are f32 in PyTorch layout. Fails if the layers do not fit the input, and for a study's model with a
/// Gaussian (TrainedModel::whitening), which the file would lack.
Result<std::string> toSafetensors(const TrainedModel& model);

}  // namespace gossip
