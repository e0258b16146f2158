// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study.h"
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/experiment_command.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "cli/site_study_command.h"
#include "cli/study_text.h"
#include "cli/user_data.h"
#include "datasets/catalog/catalog.h"
#include "engine/experiment/experiment.h"
#include "engine/experiment/proposal/inspect.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/scenario/command_line.h"
#include "engine/run/scenario/parser.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the `study` command.
struct StudyArguments {
    std::string path;  ///< The user's data, a scenario or a study folder.
    std::vector<std::uint64_t> seeds;
    std::vector<std::string> settings;  ///< Scenario overrides of the form "a.b=value".
    ProductionAssumptions prices;
    ExperimentArguments common;
    NodeAgentOptions cluster;  ///< Its member file is empty for a study on this PC.
};

/// Returns true if \p path is the user's data, and neither a scenario nor a study.
bool namesUserData(const std::string& path)
{
    std::error_code unreadable;
    return !path.ends_with(".json") && std::filesystem::exists(path, unreadable) && !experimentKindOf(path);
}

/// Returns the scenario that the argument names, or the one that is proposed for the data that it names.
Result<Scenario> scenarioToStudy(const StudyArguments& arguments)
{
    if (!namesUserData(arguments.path)) {
        return readScenario(arguments.path, arguments.settings);
    }
    installSignalHandlers();
    std::vector<std::string> importSettings;
    std::ranges::copy_if(arguments.settings, std::back_inserter(importSettings), [](const std::string& setting) {
        return (setting.starts_with("dataset.") && !setting.starts_with("dataset.partition")) ||
               isModelSetting(setting);
    });
    const Result<UserData> data = inspectUserData(arguments.path, importSettings, arguments.common.quiet);
    GOSSIP_TRY(data);
    if (const std::string text = decisionText(data->decision); !text.empty() && !arguments.common.quiet) {
        printDiagnostic(text, kExitDone);
    }
    return parseScenario(toJson(data->import.report.proposal), arguments.settings);
}

Result<ExperimentPlan> planNewStudy(const StudyArguments& arguments)
{
    const Result<Scenario> given = scenarioToStudy(arguments);
    GOSSIP_TRY(given);
    installSignalHandlers();  // Not earlier; see runCommand().
    const Scenario scenario = studyScenario(*given);
    const auto isWanted = [](double) { return !stopRequested(); };
    const Result<datasets::ImportResult> loaded = datasets::loadWithWarnings(scenario.dataset, isWanted);
    GOSSIP_TRY(loaded);
    const Result<DatasetPtr> data = datasets::withFeatures(loaded->data, scenario.model, isWanted);
    GOSSIP_TRY(data);
    return planStudy(scenario, *data, datasets::doubtsAbout(loaded->report, scenario.dataset), arguments.seeds);
}

/// Returns the command that repeats the study without the backbone.
std::string fromScratchCommand(const StudyArguments& arguments)
{
    std::string command = "gossiplab-cli study " + shellQuoted(arguments.path);
    for (const std::string& setting : arguments.settings) {
        command += isModelSetting(setting) ? "" : " --set " + shellQuoted(setting);
    }
    return command + " --set model.id=compact-cnn";
}

int printStudy(const std::string& folder, const StudyArguments& arguments)
{
    const bool hasPrices = arguments.prices != ProductionAssumptions();
    const Result<Study> study = hasPrices ? setStudyPrices(folder, arguments.prices) : readStudy(folder);
    if (!study) {
        return printDiagnostic(study.error().str(), kExitFailed);
    }
    const int printed = printOutput(arguments.common.json ? studyJson(*study) : studyText(*study, folder));
    if (!study->scenario.model.backbone.empty() && namesUserData(arguments.path) && !arguments.common.quiet &&
        !study->data.isOnSeveralPcs) {
        printDiagnostic("Training from scratch takes longer, but is sometimes better: " + fromScratchCommand(arguments),
                        kExitDone);
    }
    return printed;
}

Result<NewSiteStudy> planStudyOnPcs(const StudyArguments& arguments)
{
    const Result<Scenario> given = scenarioToStudy(arguments);
    GOSSIP_TRY(given);
    NewSiteStudy planned{.scenario = *given, .seeds = arguments.seeds, .prices = arguments.prices};
    if (std::error_code unreadable; std::filesystem::exists(given->dataset.path, unreadable)) {
        const Result<datasets::ImportResult> loaded =
            datasets::loadWithWarnings(given->dataset, [](double) { return !stopRequested(); });
        GOSSIP_TRY(loaded);
        planned.localData = loaded->data;
        planned.doubts = datasets::doubtsAbout(loaded->report, given->dataset);
    }
    return planned;
}

/// Starts a study on several PCs, or resumes or prints the one in the folder that the argument names.
Result<int> studyOnPcsCommand(const StudyArguments& arguments)
{
    const bool isNew = !experimentKindOf(arguments.path);
    const ExperimentOptions& options = arguments.common.options;
    if (!isNew && (!arguments.settings.empty() || !arguments.seeds.empty() || !options.folder.empty())) {
        return printDiagnostic("--set, --seeds and --out cannot change an existing study", kExitBadInput);
    }
    if (!isNew && !options.resume) {
        return printStudy(arguments.path, arguments);
    }
    if (arguments.cluster.memberFile.empty()) {
        return printDiagnostic("This study runs on several PCs; add --join NAME.member", kExitBadInput);
    }
    std::string folder = isNew ? options.folder : arguments.path;
    std::optional<NewSiteStudy> newStudy;
    FolderReservation reservation;
    if (isNew && !(options.resume && experimentKindOf(folder))) {
        Result<NewSiteStudy> planned = planStudyOnPcs(arguments);
        GOSSIP_TRY(planned);
        Scenario named = planned->scenario;
        named.name += "-study";
        folder = folder.empty() ? reservation.reserve(defaultRunFolder(named)) : folder;
        newStudy = std::move(*planned);
    }
    const Result<void> done = runSiteStudy(arguments.cluster, folder, std::move(newStudy), arguments.common.quiet);
    if (!done) {
        const std::string resume = "\nTo continue: gossiplab-cli study " + shellQuoted(folder) + " --resume --join " +
                                   shellQuoted(arguments.cluster.memberFile);
        return printDiagnostic(done.error().str() + (isStudyOnPcs(folder) ? resume : ""),
                               signalExitCodeOr(kExitFailed));
    }
    return printStudy(folder, arguments);
}

Result<int> studyCommand(StudyArguments arguments)
{
    GOSSIP_TRY(checkStudyPrices(arguments.prices));
    if (!arguments.cluster.memberFile.empty() || isStudyOnPcs(arguments.path)) {
        return studyOnPcsCommand(arguments);
    }
    const DataLoader load = experimentLoader(arguments.common.quiet, DataWarnings::print);
    const auto print = [&arguments](const ExperimentOutcome&, const std::string& folder) {
        return printStudy(folder, arguments);
    };
    if (!experimentKindOf(arguments.path)) {
        Result<ExperimentPlan> plan = planNewStudy(arguments);
        GOSSIP_TRY(plan);
        return runExperiment(std::move(*plan), arguments.common, load, print);
    }
    if (!arguments.settings.empty() || !arguments.seeds.empty()) {
        return printDiagnostic("--set and --seeds cannot change an existing study; start a new one from the data",
                               kExitBadInput);
    }
    Result<ExperimentOutcome> there = openExperiment(arguments.path, ExperimentKind::study, arguments.common);
    GOSSIP_TRY(there);
    return revisitExperiment(std::move(*there), arguments.common, load, print);
}

constexpr const char* kStudyHelp =
    "The study trains the sites alone, together by gossip, and centralized, with five seeds. All are tuned alike on "
    "validation data. Data without sites is split into three simulated sites.\n\n"
    "With --join, each node of the cluster is a site that keeps its data, and PATH is this PC's share. Only models and "
    "counts are sent, and all-reduce stands in for centralized training.\n\n"
    "Ctrl-C stops and saves everything, and --resume continues. A second Ctrl-C exits immediately.\n"
    "Exit status: 0 success, whatever the result, 1 a run could not be started or saved, 2 invalid usage or input, "
    "128+N stopped by signal N.\n"
    R"(
Examples:
  gossiplab-cli study our-images -o results/study
  gossiplab-cli study results/study --prices prices.json
  gossiplab-cli export results/study report.pdf
  gossiplab-cli export results/study model.onnx
  gossiplab-cli study our-images --join sites.net/owner.member
  gossiplab-cli study three-factories)";

}  // namespace

void addStudyCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<StudyArguments>();
    CLI::App* study = app.add_subcommand("study", "Find out whether gossip training is worthwhile on your data");
    study
        ->add_option("PATH", arguments->path,
                     "Your images or table (see help data), or a scenario (a file, a bundled name or -). Give the "
                     "folder of a study to print its results")
        ->required();
    addSetOption(*study, arguments->settings, "dataset.import.good_class=OK");
    addSeedsOption(*study, arguments->seeds);
    addPricesOption(*study, arguments->prices);
    addExperimentOptions(*study, arguments->common);
    study->add_option("--join", arguments->cluster.memberFile, "Run the study on the nodes of this member's cluster")
        ->type_name("NAME.member")
        ->excludes("--dry-run");
    addDiscoveryOptions(*study, arguments->cluster);
    study->footer(kStudyHelp);
    study->callback([arguments, &exitCode] { exitCode = exitCodeOf(studyCommand(*arguments)); });
}

}  // namespace gossip::cli
