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

/// Returns the files of an ONNX export. The model is at \p path, and the others have an ending appended to it:
/// - ".json" is its description; see describeModel().
/// - ".example.py", ".example.cpp" and ".example.ppm" are the exportExamples(), if takesAnySize().
/// - ".py" is the script predict.py, which prepares the input of any other model.
/// - ".license.txt" is the backboneLicense(), if there is one.
///
/// The endings are not substituted, because a scenario line1.json often lies beside line1.onnx. A head without its
/// backbone cannot be deployed, so it gets no other files.
Result<std::vector<ExportedFile>> onnxFiles(const TrainedModel& model, const std::string& path,
                                            const OnnxOptions& options = kFixedSizeOptions);

/// Writes the model to \p path: as safetensors if the extension is .safetensors, and otherwise as onnxFiles(). Of
/// the Gaussians, it gets only that of its own site. Each
/// file is written atomically, and those of an earlier export that no longer belong to the model are removed. Fails
/// without writing anything if a file beside the model would replace one that no export wrote, or if the earlier
/// export has a fixed size and this one has not, or the other way round.
Result<void> writeModel(const TrainedModel& model, const std::string& path, const OnnxOptions& options = {});

/// Removes the model at \p path, and the files that an export has written beside it. What cannot be removed stays.
void removeModel(const std::string& path);

}  // namespace gossip
