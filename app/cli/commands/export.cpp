// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/prompt.h"
#include "cli/common/terminal_format.h"
#include "cli/document_file.h"
#include "cli/shared_options.h"
#include "datasets/catalog/catalog.h"
#include "engine/compare/comparison.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/run.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_model.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace gossip::cli {

namespace {

/// Arguments of the `export` command.
struct ExportArguments {
    std::string folder;  ///< The folder of a run, comparison or study.
    std::string file;
    std::string language;  ///< "ja" or "en". If empty, the system language is used.
    std::string model;     ///< If empty, the model that the run or the study names is used.
    std::string site;
    std::optional<double> falseAlarmRate;
    OnnxOptions onnx;
    report::StudyReportOptions pdf;
};

constexpr OptionRange kWorkerIndexRange{0, 1e6};

/// Parses "mean", "best", "before-loss" or a worker's index.
Result<ModelChoice> readModelChoice(const std::string& text)
{
    if (text.empty()) {
        return ModelChoice{ModelChoice::kDefault};
    }
    if (text == "mean") {
        return ModelChoice{};
    }
    if (text == "best") {
        return ModelChoice{ModelChoice::kBest};
    }
    if (text == "before-loss") {
        return ModelChoice{ModelChoice::kBeforeLoss};
    }
    const Result<double> worker = readNumber(text, kWorkerIndexRange);
    if (!worker) {
        return error("--model: \"%1\" is not a model; expected mean, best, before-loss or a worker index", {text});
    }
    return ModelChoice{int(*worker)};
}

Error missingStudyModelError(const Study& study)
{
    if (!study.isComplete() && study.ownCurves.empty()) {
        return error("The study is unfinished, and has no model to export yet");
    }
    if (study.data.isOnSeveralNodes() && study.hasSites()) {
        return error("A study on several PCs has only this site's models, alone and together");
    }
    return error("The study does not have this model");
}

/// Returns the models of the arm that --model names, one per site, or only that of --site. Fails if there is none.
Result<std::vector<StudyModel>> matchingStudyModels(const Study& study, const ExportArguments& arguments)
{
    const std::map<std::string, StudyArm> arms{{"", study.mainArm()},
                                               {"alone", StudyArm::local},
                                               {"together", StudyArm::gossip},
                                               {"centralized", StudyArm::centralized}};
    if (!arms.contains(arguments.model)) {
        return error("A study has no model %1. Choose --model alone, together or centralized", {arguments.model});
    }
    std::vector<std::string> sites(study.data.sites.size());
    std::ranges::transform(study.data.sites, sites.begin(), &SiteCounts::name);
    const std::optional<std::size_t> namedSite = findClassName(sites, arguments.site);
    std::vector<StudyModel> models = studyModels(study, arguments.folder);
    std::erase_if(models, [&](const StudyModel& each) {
        return each.arm != arms.at(arguments.model) || (namedSite && each.site != *namedSite);
    });
    if (models.empty()) {
        return missingStudyModelError(study);
    }
    return models;
}

/// Returns the index of the model for \p siteName. If that is empty and the models differ, the user is asked.
Result<std::size_t> chooseModelBySite(const Study& study, const std::vector<StudyModel>& models,
                                      const std::string& siteName)
{
    std::vector<std::string> sites;
    for (const StudyModel& each : models) {
        sites.push_back(study.data.sites[each.site].name);
    }
    // Even a common model has a threshold for each site if there is a good class, and a scaling if it is of a table.
    const bool differBySite = study.data.goodClass || study.data.isTable || models.front().arm == StudyArm::local;
    std::optional<std::size_t> index = 0;
    if (!siteName.empty()) {
        index = findClassName(sites, siteName);
    } else if (models.size() > 1 && differBySite) {
        index = askOnTerminal("At which site will the model be used?", sites);
    }
    if (index) {
        return *index;
    }
    if (!study.hasSites()) {
        return error("The study has no sites; leave out --site");
    }
    return error("Each site has its own settings for this model. Choose one of %1 with --site.",
                 {formatNameList(sites)});
}

/// Returns the model and the operating point that the options choose.
Result<StudyModel> chooseStudyModel(const Study& study, const ExportArguments& arguments)
{
    GOSSIP_TRY_ASSIGN(const std::vector<StudyModel> models, matchingStudyModels(study, arguments));
    GOSSIP_TRY_ASSIGN(const std::size_t index, chooseModelBySite(study, models, arguments.site));
    StudyModel model = models[index];
    const std::vector<double> rates = study.falseAlarmRates();
    const double wantedRate = arguments.falseAlarmRate.value_or(study.falseAlarmRate);
    model.point = std::size_t(std::ranges::find(rates, wantedRate) - rates.begin());
    if (model.point == rates.size()) {
        return error(
            "--false-alarms must be the study's rate, or one of 0.1%, 0.2%, 0.5%, 1%, 2%, 5%, 10%, 20%, 30% and 50%");
    }
    return model;
}

/// Prints a note if \p model rejects more good parts than was asked for.
void printRaisedFalseAlarmRate(const Study& study, const StudyModel& model)
{
    const double asked = study.falseAlarmRates()[model.point];
    const double inUse = falseAlarmRateOf(study, model);
    if (!study.data.goodClass || inUse <= asked) {
        return;
    }
    const std::uint32_t goodSamples = study.curveOf(model.arm, model.site)->thresholdSamples;
    const auto [low, high] = expectedFalseAlarms(study, model);
    printDiagnostic("Note: the model is set to " + formatCompactPercent(inUse) + " false alarms instead of " +
                        formatCompactPercent(asked) + ", because only " + formatCount(goodSamples) +
                        " good samples set its threshold. On new parts, expect " + formatPercent(low) + " to " +
                        formatPercent(high) + ".",
                    kExitDone);
}

Result<int> exportFromStudy(const Study& study, const ExportArguments& arguments)
{
    if (arguments.onnx.outputsHeatMap && !study.hasHeatMaps()) {
        return error("--heat-map needs the pretrained model and a good class");
    }
    GOSSIP_TRY_ASSIGN(const StudyModel chosen, chooseStudyModel(study, arguments));
    GOSSIP_TRY_ASSIGN(const TrainedModel model, loadStudyModel(study, arguments.folder, chosen));
    GOSSIP_TRY(writeModel(model, arguments.file, arguments.onnx));
    if (model.gaussian() != nullptr) {
        printDiagnostic(std::string("Note: ") + kHoldsAveragesNote, kExitDone);
    }
    const bool wantsAnySize = lowercaseExtension(arguments.file) == "onnx" && !arguments.onnx.hasFixedSize;
    if (wantsAnySize && !study.data.isTable && !takesAnySize(model, arguments.onnx)) {
        printDiagnostic("Note: the model has a fixed input size, because it was trained on images of more than 8 bits.",
                        kExitDone);
    }
    printRaisedFalseAlarmRate(study, chosen);
    if (!study.isComplete()) {
        printDiagnostic("Note: the study is unfinished, so there is no verdict on this model.", kExitDone);
    }
    if (study.verdict == StudyVerdict::checkData || study.verdict == StudyVerdict::notUsable) {
        const StudyPage page = studyPage(study);
        printDiagnostic("Warning: " + page.headline.str() + " " + page.explanation.str(), kExitDone);
    }
    return printOutput(arguments.file + "\n");
}

/// Returns true for the formats that writeDocument() writes.
bool isDocumentFormat(const std::string& extension)
{
    return extension == "pdf" || extension == "svg" || extension == "png";
}

/// Fails if the format is unknown, or if an option has no effect on it.
Result<void> checkFormatAndOptions(const CLI::App& command, const ExportArguments& arguments)
{
    const std::string extension = lowercaseExtension(arguments.file);
    std::string extensions;
    bool isKnown = isDocumentFormat(extension);
    for (const ExportFormat& format : exportFormats()) {
        extensions += format.extension + ", ";
        if (format.extension == "." + extension) {
            isKnown = true;
        }
    }
    if (!isKnown) {
        return error("\"%1\" must end in %2.pdf, .svg or .png", {arguments.file, extensions});
    }
    const bool isModel = isModelFormat(arguments.file);
    const bool isStudy = isStudyFolder(arguments.folder);
    if (!isModel) {
        GOSSIP_TRY(refuseOptions(command, {"--model", "--site"}, "applies only to a model (.onnx or .safetensors)"));
    }
    if (!isStudy || !isModel) {
        GOSSIP_TRY(refuseOptions(command, {"--false-alarms", "--heat-map"}, "applies only to the model of a study"));
    }
    if (extension == "safetensors") {
        GOSSIP_TRY(
            refuseOptions(command, {"--heat-map"}, "applies only to an .onnx file, because tensors have no outputs"));
    }
    if (extension != "onnx") {
        GOSSIP_TRY(refuseOptions(command, {"--fixed-size"}, "applies only to an .onnx file"));
    }
    if (!isStudy || extension != "pdf") {
        GOSSIP_TRY(refuseOptions(command, {"--images", "--title", "--author", "--company", "--prices"},
                                 "applies only to the PDF of a study"));
    }
    const bool isStudyWorkbook = isStudy && extension == "xlsx";
    if (!isDocumentFormat(extension) && !isStudyWorkbook) {
        GOSSIP_TRY(
            refuseOptions(command, {"--language"}, "applies only to a PDF, to charts and to the workbook of a study"));
    }
    return {};
}

Result<int> exportDocument(const ExportArguments& arguments)
{
    GOSSIP_TRY_ASSIGN(const report::Document document,
                      report::buildReport(arguments.folder, datasets::infoOf, arguments.pdf));
    if (arguments.pdf.hasImages && document.studyImages.empty()) {
        return error("--images has no effect, because the folder of this study has no images");
    }
    const Result<void> written = writeDocument(document, arguments.file, arguments.language);
    if (written) {
        return kExitDone;
    }
    // An image is also refused if the folder has no charts, which is a mistake in the input.
    const bool isPdf = lowercaseExtension(arguments.file) == "pdf";
    return isPdf ? printDiagnostic(written.error().str(), kExitFailed) : exitCodeOf(written.error());
}

/// Exports a folder to a file for another program. Returns the exit code.
Result<int> exportCommand(const CLI::App& command, const ExportArguments& arguments)
{
    std::error_code unreadable;
    if (!std::filesystem::is_directory(arguments.folder, unreadable)) {
        return error("There is no folder %1. Name the folder of a run, comparison or study.", {arguments.folder});
    }
    GOSSIP_TRY(checkKeepsSources(arguments.file, arguments.folder));
    GOSSIP_TRY(checkFormatAndOptions(command, arguments));
    if (isStudyFolder(arguments.folder)) {
        GOSSIP_TRY_ASSIGN(const Study study, readStudy(arguments.folder));
        if (!study.data.goodClass) {
            GOSSIP_TRY(refuseInspectionOptions(command));
        }
        if (study.data.isTable) {
            GOSSIP_TRY(refuseOptions(command, {"--fixed-size"}, "applies only to a model of images"));
        }
        if (isModelFormat(arguments.file)) {
            return exportFromStudy(study, arguments);
        }
    }
    if (isDocumentFormat(lowercaseExtension(arguments.file))) {
        return exportDocument(arguments);
    }
    GOSSIP_TRY_ASSIGN(const ModelChoice model, readModelChoice(arguments.model));
    const Result<TextTranslator> translate = exportTranslator(arguments.language);
    if (!translate) {
        return printDiagnostic(translate.error().str(), kExitFailed);
    }
    GOSSIP_TRY_ASSIGN(const std::vector<LocalizedText> notes,
                      exportFolder(arguments.folder, arguments.file, model, {.translate = *translate},
                                   {arguments.site, arguments.onnx}));
    for (const LocalizedText& note : notes) {
        printDiagnostic(note.str(), kExitDone);
    }
    return kExitDone;
}

std::string exportFormatsHelp()
{
    constexpr int kIndent = 16;
    constexpr int kWidth = 80;
    std::string text = "Formats:\n";
    text += labeledText("  .pdf", "A report of a run, comparison or study", kIndent, kWidth);
    for (const ExportFormat& format : exportFormats()) {
        text += labeledText(std::string("  ") + format.extension, format.description, kIndent, kWidth);
    }
    return text + labeledText("  .svg, .png", "The charts of a run or comparison as one image", kIndent, kWidth);
}

}  // namespace

void addExportCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<ExportArguments>();
    CLI::App* command = app.add_subcommand("export", "Write a report, or export results or a model for other programs");
    command->add_option("FOLDER", arguments->folder, "The folder of a run, comparison or study")->required();
    command->add_option("FILE", arguments->file, "Output file; its extension selects the format (see below)")
        ->required();
    command
        ->add_option("--model", arguments->model,
                     "For .onnx and .safetensors. Of a study: alone, together or centralized "
                     "(default: that of the headline). Of a run: mean (the final averaged model), best (on "
                     "validation data), before-loss (from before workers were lost for good) or a worker index from 0 "
                     "(default: the best of the first three)")
        ->type_name("WHICH");
    command
        ->add_option("--site", arguments->site,
                     "For a model with a threshold for each site: the site at which it will be used")
        ->type_name("NAME");
    addFalseAlarmsOption(*command, arguments->falseAlarmRate,
                         "For a study's model: the share of good parts to reject (default: as in the study)");
    command->add_flag("--heat-map", arguments->onnx.outputsHeatMap,
                      "For a study's model: add the heat map as an output");
    command->add_flag("--fixed-size", arguments->onnx.hasFixedSize,
                      "For .onnx: take batches of resized images and return probabilities (default for 8-bit images: "
                      "take one image of any size and return the verdict)");
    addLanguageOption(*command, arguments->language);
    command->option_defaults()->group("PDF");
    report::StudyReportOptions& study = arguments->pdf;
    command->add_flag("--images", study.hasImages,
                      "For a study's PDF: include examples of test images; anyone who gets the report can see them");
    command->add_option("--title", study.title, "For a study's PDF: the title (default: the study's question)");
    command->add_option("--author", study.author, "For a study's PDF: the author");
    command->add_option("--company", study.company, "For a study's PDF: the company or department");
    addPricesOption(*command, study.prices);
    command->footer(exportFormatsHelp() + "All but text files embed their scenario.\n\n"
                                          "Examples:\n"
                                          "  gossiplab-cli export results/study report.pdf --author \"A. Sato\"\n"
                                          "  gossiplab-cli export results/study model.onnx --site Osaka\n"
                                          "  gossiplab-cli export results/p002 p002.xlsx\n"
                                          "  gossiplab-cli export results/loss curves.svg\n"
                                          "  gossiplab-cli export results/study study.xlsx --language ja\n"
                                          "  gossiplab-cli export results/p002 worker3.onnx --model 3");
    command->callback([command, arguments, &exitCode] { exitCode = exitCodeOf(exportCommand(*command, *arguments)); });
}

}  // namespace gossip::cli
