// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_export.h"

#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/model_files/model_description.h"
#include "engine/learning/model_files/predict_script.h"  // Generated from predict.py.
#include "engine/learning/model_files/safetensors.h"

#include <cstddef>
#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

/// Returns true if something other than a model's description or script exists at \p path.
bool isUnrelatedFile(const std::string& path)
{
    constexpr std::size_t kHeadBytes = 1024;
    std::error_code unknown;  // Ignored: writing the file reports a better error.
    if (!std::filesystem::exists(path, unknown)) {
        return false;
    }
    if (!std::filesystem::is_regular_file(path, unknown)) {
        return true;  // Opening a pipe could block forever.
    }
    const std::string head = platform::readFile(path, kHeadBytes).value_or("");
    return head.find(kModelDescriptionFormat) == std::string::npos;
}

}  // namespace

Result<std::vector<ExportedFile>> onnxFiles(const TrainedModel& model, const std::string& path,
                                            const OnnxOptions& options)
{
    GOSSIP_TRY_ASSIGN(std::string onnx, toOnnx(model, options));
    std::string description = describeModel(model, options, onnx);
    std::vector<ExportedFile> files;
    files.push_back({path, std::move(onnx)});
    if (!model.lacksBackbone()) {
        files.push_back({path + ".json", std::move(description)});
        files.push_back({path + ".py", kPredictScript});
    }
    return files;
}

Result<void> writeModel(const TrainedModel& model, const std::string& path, const OnnxOptions& options)
{
    if (lowercaseExtension(path) == "safetensors") {
        GOSSIP_TRY_ASSIGN(const std::string bytes, toSafetensors(model));
        return platform::writeFileAtomically(path, bytes);
    }
    GOSSIP_TRY_ASSIGN(const std::vector<ExportedFile> files, onnxFiles(model, path, options));
    for (const ExportedFile& file : files) {
        if (file.path != path && isUnrelatedFile(file.path)) {
            return error(GOSSIP_TEXT("Exporting the model would overwrite %1, which is not part of a model. Move that "
                                     "file or choose another name."),
                         {file.path});
        }
    }
    for (const ExportedFile& file : files) {
        GOSSIP_TRY(platform::writeFileAtomically(file.path, file.bytes));
    }
    return {};
}

}  // namespace gossip
