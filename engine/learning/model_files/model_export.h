// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <string>
#include <vector>

namespace gossip {

struct ExportedFile {
    std::string path;
    std::string bytes;
};

/// Returns the files of an ONNX export: the model at \p path, its description (see describeModel()) at \p path +
/// ".json" and the script predict.py at \p path + ".py". The endings are appended, not substituted, because a scenario
/// line1.json often lies beside line1.onnx. A head without its backbone cannot be deployed, so it gets neither.
Result<std::vector<ExportedFile>> onnxFiles(const TrainedModel& model, const std::string& path,
                                            const OnnxOptions& options = {});

/// Writes the model to \p path: as safetensors if the extension is .safetensors, and otherwise as onnxFiles(). Each
/// file is written atomically. Fails without writing anything if the description or the script would replace a file
/// that no export wrote.
Result<void> writeModel(const TrainedModel& model, const std::string& path, const OnnxOptions& options = {});

}  // namespace gossip
