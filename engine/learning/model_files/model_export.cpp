// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_export.h"

#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/file_set.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/model_files/backbone_license.h"
#include "engine/learning/model_files/export_examples.h"
#include "engine/learning/model_files/exported_texts.h"
#include "engine/learning/model_files/model_description.h"
#include "engine/learning/model_files/safetensors.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

constexpr const char* kDescriptionEnding = ".json";
constexpr const char* kScriptEnding = ".py";
constexpr const char* kPythonExampleEnding = ".example.py";
constexpr const char* kCppExampleEnding = ".example.cpp";
constexpr const char* kTestImageEnding = ".example.ppm";
constexpr const char* kLicenseEnding = ".license.txt";

/// Returns true if something that no export wrote exists at \p path.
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

/// Returns true if an export has written \p path, and \p files have no replacement for it.
bool isLeftOver(const std::string& path, const std::vector<ExportedFile>& files)
{
    std::error_code unknown;
    return std::ranges::find(files, path, &ExportedFile::path) == files.end() &&
           std::filesystem::exists(path, unknown) && !isUnrelatedFile(path);
}

/// Fails if \p files would replace a model that takes another input, because the programs that use it would break.
Result<void> checkKeepsInterface(const std::string& path, const std::vector<ExportedFile>& files)
{
    if (isLeftOver(path + kScriptEnding, files)) {
        return error(GOSSIP_TEXT("%1 has a fixed input size, which its script and your programs rely on. Export with a "
                                 "fixed input size again (%2), or choose another name."),
                     {path, "--fixed-size"});
    }
    if (isLeftOver(path + kPythonExampleEnding, files) || isLeftOver(path + kCppExampleEnding, files)) {
        return error(GOSSIP_TEXT("%1 takes images of any size, which its examples and your programs rely on. This "
                                 "export has a fixed input size, so choose another name for it."),
                     {path});
    }
    return {};
}

/// Removes the files of an earlier export to \p path that are not among \p files, because they would not fit the model.
void removeStaleCompanions(const std::string& path, const std::vector<ExportedFile>& files)
{
    for (const char* ending : {kDescriptionEnding, kScriptEnding, kPythonExampleEnding, kCppExampleEnding,
                               kTestImageEnding, kLicenseEnding}) {
        const std::string companion = path + ending;
        if (isLeftOver(companion, files)) {
            std::error_code ignored;  // The export is complete even if the file stays.
            std::filesystem::remove(companion, ignored);
        }
    }
}

}  // namespace

Result<std::vector<ExportedFile>> onnxFiles(const TrainedModel& model, const std::string& path,
                                            const OnnxOptions& options)
{
    GOSSIP_TRY_ASSIGN(std::string onnx, toOnnx(model, options));
    GOSSIP_TRY_ASSIGN(const std::vector<TableCheck> checks, tableChecks(model));
    std::string description = describeModel(model, options, onnx, checks);
    std::vector<ExportedFile> files;
    files.push_back({path, std::move(onnx)});
    if (model.lacksBackbone()) {
        return files;
    }
    files.push_back({path + kDescriptionEnding, std::move(description)});
    if (takesAnySize(model, options)) {
        GOSSIP_TRY_ASSIGN(ExportExamples examples, exportExamples(model));
        files.push_back({path + kPythonExampleEnding, std::move(examples.python)});
        files.push_back({path + kCppExampleEnding, std::move(examples.cpp)});
        files.push_back({path + kTestImageEnding, std::move(examples.image)});
    } else {
        files.push_back({path + kScriptEnding, kPredictScript});
    }
    if (std::string license = backboneLicense(model); !license.empty()) {
        files.push_back({path + kLicenseEnding, std::move(license)});
    }
    return files;
}

Result<void> writeModel(const TrainedModel& model, const std::string& path, const OnnxOptions& options)
{
    if (model.hasOtherSitesPatches()) {
        TrainedModel own = model;
        std::erase_if(own.calibration->sites,
                      [&model](const SiteCalibration& site) { return site.name != model.calibration->site; });
        own.calibration->sites.resize(std::min<std::size_t>(own.sites().size(), 1));  // A file may name a site twice.
        return writeModel(own, path, options);
    }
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
    GOSSIP_TRY(checkKeepsInterface(path, files));
    platform::FileSet written;
    for (const ExportedFile& file : files) {
        GOSSIP_TRY(written.add(file.path, file.bytes));
    }
    GOSSIP_TRY(written.commit());
    removeStaleCompanions(path, files);
    return {};
}

void removeModel(const std::string& path)
{
    std::error_code ignored;
    std::filesystem::remove(path, ignored);
    removeStaleCompanions(path, {});
}

}  // namespace gossip
