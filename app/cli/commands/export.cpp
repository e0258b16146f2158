// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/prompt.h"
#include "cli/common/terminal_format.h"
#include "cli/document_file.h"
#include "cli/shared_options.h"
#include "engine/compare/comparison.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/report/export/run_export.h"
#include "engine/run/run.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_model.h"

#include <CLI/CLI.hpp>

#include <algorithm>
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
    bool heatMap = false;
    report::StudyReportOptions pdf;
};

constexpr OptionRange kWorkerIndexRange{0, 1e6};

/// Parses "mean", "best" or a worker's index.
Result<ModelChoice> readModelChoice(const std::string& text)
{
    if (text.empty() || text == "mean") {
        return ModelChoice{};
    }
    if (text == "best") {
        return ModelChoice{ModelChoice::kBest};
    }
    const Result<double> worker = readNumber(text, kWorkerIndexRange);
    return worker ? Result<ModelChoice>(ModelChoice{int(*worker)})
                  : error("--model: \"%1\" is not a model; expected mean, best or a worker index", {text});
}

/// Returns the model that the options choose. If they name no site, the user is asked for it.
Result<StudyModel> chooseStudyModel(const Study& study, const ExportArguments& arguments)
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
    const std::optional<std::size_t> named = findClassName(sites, arguments.site);
    std::vector<StudyModel> models = studyModels(study, arguments.folder);
    std::erase_if(models, [&](const StudyModel& each) {
        return each.arm != arms.at(arguments.model) || (named && each.site != *named);
    });
    if (models.empty()) {
        return error(!study.isComplete() ? "The study is unfinished"
                     : study.data.isOnSeveralPcs()
                         ? "A study on several PCs has only this site's models, alone and together"
                         : "The study does not have this model");
    }
    sites.clear();
    for (const StudyModel& each : models) {
        sites.push_back(study.data.sites[each.site].name);
    }
    const bool areAlike =
        models.size() == 1 || (!study.data.goodClass && !study.data.isTable && models.front().arm != StudyArm::local);
    const std::optional<std::size_t> site = !arguments.site.empty() ? findClassName(sites, arguments.site)
                                            : areAlike              ? 0
                                                       : askOnTerminal("At which site will the model be used?", sites);
    if (!site) {
        return error(study.hasSites() ? "Each site has its own settings for this model. Choose one of %1 with --site."
                                      : "The study has no sites; leave out --site",
                     {formatNameList(sites)});
    }
    StudyModel model = models[*site];
    const std::vector<double> stops = study.stops();
    model.stop =
        std::size_t(std::ranges::find(stops, arguments.falseAlarmRate.value_or(study.falseAlarmRate)) - stops.begin());
    if (model.stop == stops.size()) {
        return error(
            "--false-alarms must be the study's rate, or one of 0.1%, 0.2%, 0.5%, 1%, 2%, 5%, 10%, 20%, 30% and 50%");
    }
    return model;
}

/// Says so if \p model rejects more good parts than was asked for.
void printRaisedFalseAlarmRate(const Study& study, const StudyModel& model)
{
    const double asked = study.stops()[model.stop];
    const double inUse = falseAlarmRateOf(study, model);
    if (!study.data.goodClass || inUse <= asked) {
        return;
    }
    const std::uint32_t goodSamples = study.arm(model.arm)->bySite[model.site].thresholdSamples;
    const auto [low, high] = expectedFalseAlarms(study, model);
    printDiagnostic("Note: the model is set to " + formatCompactPercent(inUse) + " false alarms instead of " +
                        formatCompactPercent(asked) + ", because only " + formatCount(goodSamples) +
                        " good samples set its threshold. On new parts, expect " + formatPercent(low) + " to " +
                        formatPercent(high) + ".",
                    kExitDone);
}

Result<int> exportFromStudy(const Study& study, const ExportArguments& arguments)
{
    if (arguments.heatMap && !study.hasHeatMaps()) {
        return error("--heat-map needs the pretrained model and a good class");
    }
    const Result<StudyModel> chosen = chooseStudyModel(study, arguments);
    GOSSIP_TRY_ASSIGN(TrainedModel model, chosen ? loadStudyModel(study, arguments.folder, *chosen) : chosen.error());
    model.outputsHeatMap = arguments.heatMap;
    GOSSIP_TRY(writeModel(model, arguments.file));
    printRaisedFalseAlarmRate(study, *chosen);
    if (study.verdict == StudyVerdict::checkData || study.verdict == StudyVerdict::notUsable) {
        printDiagnostic("Warning: " + studyPage(study).headline.str() + " " + studyPage(study).explanation.str(),
                        kExitDone);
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
        isKnown = isKnown || format.extension == "." + extension;
    }
    if (!isKnown) {
        return error("\"%1\" must end in %2.pdf, .svg or .png", {arguments.file, extensions});
    }
    const bool isModel = isModelFormat(arguments.file);
    const bool isStudy = isStudyFolder(arguments.folder);
    if (!isModel) {
        GOSSIP_TRY(refuseOptions(command, {"--model"}, "applies only to a model (.onnx or .safetensors)"));
    }
    if (!isStudy || !isModel) {
        GOSSIP_TRY(
            refuseOptions(command, {"--site", "--false-alarms", "--heat-map"}, "applies only to the model of a study"));
    }
    if (extension == "safetensors") {
        GOSSIP_TRY(
            refuseOptions(command, {"--heat-map"}, "applies only to an .onnx file, because tensors have no outputs"));
    }
    if (!isStudy || extension != "pdf") {
        GOSSIP_TRY(refuseOptions(command, {"--images", "--title", "--author", "--company", "--prices"},
                                 "applies only to the PDF of a study"));
    }
    if (!isDocumentFormat(extension) && !(isStudy && extension == "xlsx")) {
        GOSSIP_TRY(
            refuseOptions(command, {"--language"}, "applies only to a PDF, to charts and to the workbook of a study"));
    }
    return {};
}

Result<int> exportDocument(const ExportArguments& arguments)
{
    GOSSIP_TRY_ASSIGN(const report::Document document, report::buildReport(arguments.folder, arguments.pdf));
    if (arguments.pdf.hasImages && document.studyImages.empty()) {
        return error("--images has no effect, because the folder of this study has no images");
    }
    const Result<void> written = writeDocument(document, arguments.file, arguments.language);
    const bool isPdf = lowercaseExtension(arguments.file) == "pdf";
    return written ? kExitDone : printDiagnostic(written.error().str(), isPdf ? kExitFailed : kExitBadInput);
}

/// Exports a folder to a file for another program. Returns the exit code.
Result<int> exportCommand(const CLI::App& command, const ExportArguments& arguments)
{
    GOSSIP_TRY(checkKeepsSources(arguments.file, arguments.folder));
    GOSSIP_TRY(checkFormatAndOptions(command, arguments));
    if (isStudyFolder(arguments.folder)) {
        GOSSIP_TRY_ASSIGN(const Study study, readStudy(arguments.folder));
        GOSSIP_TRY(study.data.goodClass ? Result<void>() : refuseInspectionOptions(command));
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
    GOSSIP_TRY_ASSIGN(const std::vector<LocalizedText> written,
                      exportFolder(arguments.folder, arguments.file, model, {.translate = *translate}));
    for (const LocalizedText& note : written) {
        printDiagnostic(note.str(), kExitDone);
    }
    return kExitDone;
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
                     "(default: that of the headline). Of a run: mean (the averaged model; default), best (on "
                     "validation data) or a worker index from 0")
        ->type_name("WHICH");
    command->add_option("--site", arguments->site, "For a study's model: the site at which it will be used")
        ->type_name("NAME");
    addFalseAlarmsOption(*command, arguments->falseAlarmRate,
                         "For a study's model: the share of good parts to reject (default: as in the study)");
    command->add_flag("--heat-map", arguments->heatMap, "For a study's model: add the heat map as a second output");
    addLanguageOption(*command, arguments->language);
    command->option_defaults()->group("PDF");
    report::StudyReportOptions& study = arguments->pdf;
    command->add_flag("--images", study.hasImages,
                      "For a study's PDF: include examples of test images; anyone who gets the report can see them");
    command->add_option("--title", study.title, "For a study's PDF: the title (default: the study's question)");
    command->add_option("--author", study.author, "For a study's PDF: the author");
    command->add_option("--company", study.company, "For a study's PDF: the company or department");
    addPricesOption(*command, study.prices);
    std::string formats = "Formats:\n";
    formats += labeledText("  .pdf", "A report of a run, comparison or study", 16, 80);
    for (const ExportFormat& format : exportFormats()) {
        formats += labeledText(std::string("  ") + format.extension, format.description, 16, 80);
    }
    formats += labeledText("  .svg, .png", "The charts of a run or comparison as one image", 16, 80);
    command->footer(formats + "All but text files embed their scenario.\n\n"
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
