// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/run_export.h"

#include "engine/core/platform/file_set.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/formula_guard.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/report/export/tensorboard_writer.h"
#include "engine/report/export/xlsx_writer.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/run_folder.h"
#include "engine/run/folder/run_migration.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/metrics/learning_check.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>

namespace gossip {

namespace {

using ExportNotes = std::vector<LocalizedText>;

constexpr std::size_t kMaxTableBytes = std::size_t{1} << 30U;

struct ExporterEntry {
    ExportFormat info;
    /// Null for model formats.
    Result<ExportNotes> (*write)(const std::string& folder, const std::string& path, const StudyExportOptions& study);
};

/// Adapts the writer of a format that has no translated texts.
template <auto Write>
Result<ExportNotes> writeUntranslated(const std::string& folder, const std::string& path, const StudyExportOptions&)
{
    return Write(folder, path);
}

/// Writes the complete lines of a CSV file to \p path. A run that was killed may have left half a line.
Result<void> writeTableCopy(std::string table, const std::string& path, platform::FileSet& files)
{
    table.erase(table.rfind('\n') + 1);
    if (!table.starts_with(kByteOrderMark)) {  // Version 3.0 wrote most tables without it.
        table.insert(0, kByteOrderMark);
    }
    return files.add(path, guardedTable(table));
}

/// Copies the events or the curves beside the exported table \p path, as NAME.events.csv or NAME.curves.csv.
Result<void> writeCompanionTables(const std::string& folder, const std::string& path, platform::FileSet& files)
{
    for (const std::string name : {"events.csv", "curves.csv"}) {
        if (std::optional<std::string> table = platform::readFile(folder + '/' + name, kMaxTableBytes)) {
            const std::string companionPath = std::filesystem::path(path).replace_extension(name).string();
            GOSSIP_TRY(writeTableCopy(std::move(*table), companionPath, files));
        }
    }
    return {};
}

/// Copies the main table of the folder: the metrics of a run, the runs of a comparison, or the scores of a study. The
/// events of a run, without which its curves cannot be understood, and the curves of a comparison go into a second
/// file.
Result<ExportNotes> writeMainTable(const std::string& folder, const std::string& path)
{
    for (const char* name : {"metrics.csv", "runs.csv", "scores.csv"}) {
        const std::string source = (std::filesystem::path(folder) / name).string();
        if (std::optional<std::string> table = platform::readFile(source, kMaxTableBytes)) {
            platform::FileSet files;
            GOSSIP_TRY(writeTableCopy(std::move(*table), path, files));
            GOSSIP_TRY(writeCompanionTables(folder, path, files));
            GOSSIP_TRY(files.commit());
            return ExportNotes();
        }
    }
    return error(GOSSIP_TEXT("%1 holds no tables (CSV files)."), {folder});
}

const std::vector<ExporterEntry>& exporterTable()
{
    static const std::vector<ExporterEntry> all{
        {{".xlsx", "Excel and LibreOffice: one sheet per table of the folder, with charts"}, writeWorkbook},
        {{".csv", "The metrics of a run (and NAME.events.csv), the runs of a comparison (and NAME.curves.csv), or the "
                  "scores of a study"},
         writeUntranslated<writeMainTable>},
        {{".onnx", "The trained model, for any ONNX runtime; FILE.json describes it, and the other files beside it "
                   "show how to run it"},
         nullptr},
        {{".safetensors", "The trained model's tensors, for PyTorch and others"}, nullptr},
        {{".tfevents", "TensorBoard: the metrics over time"}, writeUntranslated<writeTensorBoardEvents>},
    };
    return all;
}

/// Returns the format that the extension of \p path selects, or nullptr.
const ExporterEntry* findExporter(const std::string& path)
{
    const std::string extension = "." + lowercaseExtension(path);
    for (const ExporterEntry& format : exporterTable()) {
        if (format.info.extension == extension) {
            return &format;
        }
    }
    return nullptr;
}

std::string listExportExtensions()
{
    std::vector<std::string> extensions;
    for (const ExporterEntry& format : exporterTable()) {
        extensions.push_back(format.info.extension);
    }
    return commaSeparated(extensions);
}

/// Fails if \p path is an existing table or model directly in \p folder.
Result<void> checkKeepsResults(const std::string& folder, const std::string& path)
{
    std::error_code ignored;
    const std::filesystem::path target = std::filesystem::weakly_canonical(path, ignored);
    const std::string extension = lowercaseExtension(path);
    const bool isResultType = extension == "csv" || extension == "onnx";
    if (isResultType && std::filesystem::exists(target, ignored) &&
        std::filesystem::equivalent(target.parent_path(), folder, ignored)) {
        return error(GOSSIP_TEXT("%1 belongs to the results that are being exported. Choose another name or folder."),
                     {path});
    }
    return {};
}

/// Fails if the run in \p folder has ended without the kind of model that \p model asks for.
Result<void> checkModelChoice(const std::string& folder, ModelChoice model)
{
    if (model.worker >= ModelChoice::kOutput) {
        return {};
    }
    const auto file = readSummaryFile(folder);
    if (file && model.worker == ModelChoice::kBest && !file->summary.usedValidation) {
        return noBestModelError();
    }
    if (file && model.worker == ModelChoice::kBeforeLoss && !file->summary.beforeLoss) {
        return noModelBeforeLossError();
    }
    return {};
}

/// Returns the model for which ModelChoice::kDefault stands in \p folder, or else \p model itself.
ModelChoice resolvedChoice(const std::string& folder, ModelChoice model)
{
    if (model.worker != ModelChoice::kDefault) {
        return model;
    }
    const auto file = readSummaryFile(folder);
    constexpr std::array kChoices{ModelChoice::kOutput, ModelChoice::kBest, ModelChoice::kBeforeLoss};
    return {kChoices.at(std::size_t(file ? file->summary.defaultModel : KeptModel::mean))};
}

/// Tells a user who has not asked for \p model that it is not the final one.
LocalizedText whyEarlierModel(const std::string& folder, ModelChoice model)
{
    if (model.worker == ModelChoice::kBest) {
        return {GOSSIP_TEXT("This is an earlier model, which did better on the validation data than the final one."),
                {}};
    }
    return {GOSSIP_TEXT("This is the model from before the failure. %1"),
            {describeLoss(*readSummaryFile(folder)->summary.beforeLoss)}};
}

/// Returns the warnings about the output model of the run in \p folder.
ExportNotes outputModelWarnings(const std::string& folder)
{
    ExportNotes notes;
    const auto file = readSummaryFile(folder);
    if (file && file->summary.hasWarning(RunWarning::notLearned)) {
        notes.push_back({GOSSIP_TEXT("The model is not fit for use, whatever its accuracy suggests."), {}});
    }
    if (file && file->summary.hasWarning(RunWarning::partialAveraging)) {
        notes.push_back(describeWarning(RunWarning::partialAveraging, {}, file->summary));
    }
    if (const std::optional<ClusterResult> sites = readClusterResult(folder)) {
        if (const std::optional<LocalizedText> partial = partialModelWarning(*sites)) {
            notes.push_back(*partial);
        }
    }
    return notes;
}

/// Converts one of the models that the run has saved to the format of \p path.
Result<ExportNotes> exportSavedModel(const std::string& folder, const std::string& path, ModelChoice wanted,
                                     const ModelExportOptions& options)
{
    const ModelChoice model = resolvedChoice(folder, wanted);
    GOSSIP_TRY(checkModelChoice(folder, model));
    const bool isLocalModel = model.worker >= 0;
    const std::string source = modelFileIn(folder, model);
    if (source.empty() && isLocalModel && !modelFileIn(folder, {}).empty()) {
        return error(
            GOSSIP_TEXT("There is no worker %1 among the models in %2. A single run on one PC saves the local models "
                        "that it scores at its end, so none of a crashed worker."),
            {std::to_string(model.worker), folder});
    }
    if (source.empty()) {
        return error(GOSSIP_TEXT("%1 holds no trained model: the run has not finished, or does not train one. Resume "
                                 "an interrupted run first."),
                     {folder});
    }
    GOSSIP_TRY(ModelFile::convert(source, path, options.onnx, options.site));
    ExportNotes notes =
        isLocalModel || model.worker == ModelChoice::kBeforeLoss ? ExportNotes() : outputModelWarnings(folder);
    if (wanted.worker == ModelChoice::kDefault && model.worker != ModelChoice::kOutput) {
        notes.push_back(whyEarlierModel(folder, model));
    }
    return notes;
}

}  // namespace

const std::vector<ExportFormat>& exportFormats()
{
    static const std::vector<ExportFormat> all = [] {
        std::vector<ExportFormat> infos;
        for (const ExporterEntry& format : exporterTable()) {
            infos.push_back(format.info);
        }
        return infos;
    }();
    return all;
}

bool isModelFormat(const std::string& path)
{
    const ExporterEntry* format = findExporter(path);
    return format != nullptr && format->write == nullptr;
}

std::string modelFileIn(const std::string& folder, ModelChoice model)
{
    model = resolvedChoice(folder, model);
    const auto existing = [&folder](const std::string& name) {
        const std::filesystem::path path = std::filesystem::path(folder) / name;
        std::error_code unreadable;
        return std::filesystem::exists(path, unreadable) ? path.string() : std::string();
    };
    if (model.worker >= 0) {
        return existing(localModelFile(model.worker));
    }
    if (!checkModelChoice(folder, model)) {
        return {};
    }
    if (model.worker == ModelChoice::kBeforeLoss) {
        return existing("before-loss.onnx");
    }
    if (model.worker == ModelChoice::kBest) {
        if (std::string best = existing("best.onnx"); !best.empty()) {
            return best;
        }
    }
    return existing("model.onnx");  // Without best.onnx, the final model was the best.
}

Result<std::vector<LocalizedText>> exportFolder(const std::string& folder, const std::string& path, ModelChoice model,
                                                const StudyExportOptions& study, const ModelExportOptions& options)
{
    GOSSIP_TRY(runFolderVersion(folder));
    GOSSIP_TRY(checkKeepsSources(path, folder));
    const ExporterEntry* format = findExporter(path);
    if (format == nullptr) {
        return error(GOSSIP_TEXT("%1: the file extension selects the format; use one of %2"),
                     {path, listExportExtensions()});
    }
    GOSSIP_TRY(checkKeepsResults(folder, path));
    if (format->write != nullptr) {
        return format->write(folder, path, study);
    }
    return exportSavedModel(folder, path, model, options);
}

Result<void> exportTable(const std::string& folder, const std::string& path, std::string table)
{
    GOSSIP_TRY(checkKeepsSources(path, folder));
    GOSSIP_TRY(checkKeepsResults(folder, path));
    platform::FileSet files;
    GOSSIP_TRY(writeTableCopy(std::move(table), path, files));
    return files.commit();
}

Result<void> checkKeepsSources(const std::string& output, const std::string& folder)
{
    if (const Result<Scenario> scenario = readFolderScenario(folder)) {
        for (const std::string& input : {scenario->dataset.path, scenario->model.init, scenario->model.backbone}) {
            GOSSIP_TRY(platform::checkKeepsInput(output, input));
        }
    }
    for (const char* own :
         {"metrics.csv", "events.csv", "workers.csv", "exchanges.csv", "latest_models.csv", "predictions.csv",
          "comparison.csv", "corrections.csv", "model.onnx", "best.onnx", "before-loss.onnx", "models", "runs"}) {
        GOSSIP_TRY(platform::checkKeepsInput(output, folder + "/" + own));
    }
    return {};
}

}  // namespace gossip
