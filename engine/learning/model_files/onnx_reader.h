// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <string>
#include <string_view>

namespace gossip {

/// Reads a whole file, unless it is too large to be a model or is not a regular file.
Result<std::string> readModelBytes(const std::string& path);

/// Restores the model that toOnnx() serialized. Uses at most twice as much memory as \p bytes.
///
/// Fails for models that other programs wrote, for truncated or modified files (detected by the checksum), for
/// inconsistent contents and for non-finite parameters.
/// \param source  The file name to use in error messages.
Result<TrainedModel> fromOnnx(std::string_view bytes, const std::string& source);

/// Loads the backbone of a model whose file held only the head, and clears PatchInput::backboneSource. Does nothing
/// for other models. Fails if the backbone is missing or is not the one that the head was trained on.
Result<void> embedBackbone(TrainedModel& model, const std::string& source);

/// Calls readModelBytes() and fromOnnx().
Result<TrainedModel> readModel(const std::string& path);

}  // namespace gossip
