// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/run/run.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Exports the contents of a run directory in formats for other programs. All but plain text files embed their
/// provenance (see provenanceJson()).
namespace gossip {

/// A file format that exportFolder() can write.
struct ExportFormat {
    std::string extension;    ///< Including the dot, for example ".xlsx".
    std::string description;  ///< In English, for the command line's help.
};

/// Returns all export formats, the most commonly used first.
const std::vector<ExportFormat>& exportFormats();

/// Returns a message in the user's language.
using TextTranslator = std::function<std::string(const LocalizedText&)>;

/// How the first sheets of a study's workbook are written.
struct StudyExportOptions {
    TextTranslator translate = &LocalizedText::str;
};

/// How a model is written. See ModelFile::convert().
struct ModelExportOptions {
    std::string site;
    OnnxOptions onnx = {};
};

/// Atomically exports a run directory to \p path, in the format given by its extension. Interrupted runs are supported.
/// The directory of a comparison or study can only be exported as .xlsx or .csv. May block for seconds.
/// \param model  For model formats: one of the models that the run saved at its end.
/// \return Notes for the user, for example about rows that did not fit.
Result<std::vector<LocalizedText>> exportFolder(const std::string& folder, const std::string& path,
                                                ModelChoice model = {ModelChoice::kDefault},
                                                const StudyExportOptions& study = {},
                                                const ModelExportOptions& options = {});

/// Returns true if the extension of \p path is that of a model format.
bool isModelFormat(const std::string& path);

/// Returns the path of the file in a run directory that holds \p model. Returns an empty string if there is none.
std::string modelFileIn(const std::string& folder, ModelChoice model);

/// Fails if \p output would replace the data or the results of the run, comparison or study in \p folder.
Result<void> checkKeepsSources(const std::string& output, const std::string& folder);

/// Writes the CSV text \p table, which is about the results in \p folder, to \p path. Like exportFolder(), it never
/// replaces those results or their sources.
Result<void> exportTable(const std::string& folder, const std::string& path, std::string table);

}  // namespace gossip
