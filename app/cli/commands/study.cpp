// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study.h"
#include "cli/commands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/prompt.h"
#include "cli/common/signals.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "cli/study_text.h"
#include "cli/user_data.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/experiment/experiment.h"
#include "engine/experiment/study/judged_samples.h"
#include "engine/experiment/study/study_driver.h"
#include "engine/experiment/study/study_training.h"
#include "engine/remote/node/node_agent.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/scenario/command_line.h"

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
    std::string folder;
    Settings settings;
    std::optional<std::uint64_t> seed;
    std::optional<double> falseAlarmRate;
    ProductionAssumptions prices;
    int threads = 0;
    bool resume = false;
    bool repeat = false;
    bool json = false;
    bool quiet = false;
    NodeAgentOptions cluster;  ///< Its member file is empty for a study on this PC.
};

/// Returns true if \p path is the user's data, and neither a scenario nor a study.
bool namesUserData(const std::string& path)
{
    std::error_code unreadable;
    return lowercaseExtension(path) != "json" && std::filesystem::exists(path, unreadable) && !isStudyFolder(path);
}

/// Returns the scenario that is proposed for the user's data. On a terminal, it asks the open questions first, and
/// adds the answers to the settings.
Result<ScenarioDocument> proposeAfterQuestions(StudyArguments& arguments, const UnusedFinder& findUnused)
{
    Result<UserData> data = inspectUserData(arguments.path, arguments.settings, arguments.quiet, findUnused);
    GOSSIP_TRY(data);
    const datasets::ImportReport& report = data->import.report;
    if (!report.questions.empty()) {
        const datasets::Question& question = report.questions.front();
        std::vector<std::string> labels;
        for (const datasets::Question::Choice& choice : question.choices) {
            labels.push_back(choice.label.str());
        }
        if (const std::optional<std::size_t> answer =
                askOnTerminal(question.text.str() + " " + question.detail.str(), labels)) {
            std::ranges::copy(question.choices[*answer].settings, std::back_inserter(arguments.settings));
            *data = {};  // Two copies may not fit into memory.
            return proposeAfterQuestions(arguments, findUnused);
        }
    }
    if (const std::string text = decisionText(data->decision); !text.empty() && !arguments.quiet) {
        printDiagnostic(text, kExitDone);
    }
    return data->document;
}

int printStudy(const Study& study, const std::string& folder, const StudyArguments& arguments)
{
    const int printed = printOutput(arguments.json ? studyJson(study) : studyText(study, folder));
    if (study.data.isTable && study.isLinear() && namesUserData(arguments.path) && !arguments.quiet &&
        !study.data.isOnSeveralPcs) {
        std::vector<std::string> settings = arguments.settings;
        std::erase_if(settings, isModelSetting);
        settings.emplace_back("model.id=mlp");
        printDiagnostic("A neural network can also learn how columns interact: gossiplab-cli study " +
                            shellQuoted(arguments.path) + " " + formatSetOptions(settings),
                        kExitDone);
    }
    return printed;
}

/// Runs a study here or on the nodes, with its progress on stderr.
Result<Study> runWithProgress(const CLI::App& command, StudyOptions options, const StudyArguments& arguments)
{
    installSignalHandlers();
    StatusLine status(arguments.quiet);
    options.load = [&](const Scenario& scenario) -> Result<DatasetPtr> {
        Result<DatasetPtr> data = loadData(scenario, arguments.quiet, DataWarnings::print);
        // On several PCs, another site may have the good class.
        if (data && arguments.cluster.memberFile.empty() &&
            !findGoodClass((*data)->classNames, scenario.dataset.import.goodClass)) {
            GOSSIP_TRY(refuseInspectionOptions(command));
        }
        return data;
    };
    options.onProgress = [&status](double share) { status.show("Training: " + formatPercent(share, 0)); };
    options.shouldContinue = [] { return !stopRequested(); };
    Result<std::unique_ptr<NodeAgent>> agent = std::unique_ptr<NodeAgent>();
    if (!arguments.cluster.memberFile.empty()) {
        agent = NodeAgent::open(arguments.cluster);
        GOSSIP_TRY(agent);
        GOSSIP_TRY((*agent)->waitForNodes(options.shouldContinue));
        status.printLine("Connected to " + formatNameList((*agent)->status().connectedNodes()));
    }
    Result<Study> study = *agent ? (*agent)->runStudy(options) : runStudy(options);
    status.clear();
    return study;
}

Result<int> studyCommand(const CLI::App& command, StudyArguments arguments)
{
    if (arguments.cluster.memberFile.empty()) {
        GOSSIP_TRY(refuseOptions(command, {"--peers", "--no-beacon", "--interface"}, "applies only with --join"));
    }
    StudyOptions options{.folder = arguments.folder,
                         .falseAlarmRate = arguments.falseAlarmRate.value_or(kDefaultFalseAlarmRate),
                         .prices = arguments.prices};
    FolderReservation reservation;
    if (arguments.repeat) {
        GOSSIP_TRY(refuseOptions(command, {"--set", "--seed", "--resume", "--join"}, "does not go with --repeat"));
        const Result<Study> earlier = readStudy(arguments.path);
        GOSSIP_TRY(earlier);
        options.scenario = withCorrectionsOf(earlier->scenario, *earlier, arguments.path);
        if (std::error_code unreadable;
            !std::filesystem::exists(options.scenario->dataset.import.corrections, unreadable)) {
            return error(
                "%1 has no corrections.csv. Correct labels in the window's Review, or write that list with the "
                "columns sample and class",
                {arguments.path});
        }
        options.falseAlarmRate = arguments.falseAlarmRate.value_or(earlier->falseAlarmRate);
        options.prices = arguments.prices.isBlank() ? earlier->prices : arguments.prices;
    } else if (isStudyFolder(arguments.path)) {
        GOSSIP_TRY(refuseOptions(command, {"--set", "--seed", "--false-alarms", "--out"},
                                 "cannot change an existing study; start a new one from the data"));
        if (!arguments.resume) {
            GOSSIP_TRY(
                refuseOptions(command, {"--threads", "--join"}, "applies to an existing study only with --resume"));
        }
        options.folder = arguments.path;
        if (const Result<Study> before = readStudy(options.folder); before && !before->data.goodClass) {
            GOSSIP_TRY(refuseInspectionOptions(command));
        }
        const Result<Study> stored =
            arguments.prices.isBlank() ? readStudy(options.folder) : setStudyPrices(options.folder, arguments.prices);
        GOSSIP_TRY(stored);
        if (!arguments.resume || stored->isComplete()) {
            return printStudy(*stored, options.folder, arguments);
        }
        if (stored->data.isOnSeveralPcs == arguments.cluster.memberFile.empty()) {
            return error(stored->data.isOnSeveralPcs ? "This study runs on several PCs; add --join NAME.member"
                                                     : "This study runs on one PC; leave out --join");
        }
    } else if (isStudyFolder(options.folder)) {
        return error(
            "%1 already holds a study. Choose another folder, or continue with: gossiplab-cli study %1 --resume",
            {shellQuoted(options.folder)});
    } else {
        GOSSIP_TRY(refuseOptions(command, {"--resume"}, "needs the folder of a study as PATH"));
        const UnusedFinder findUnused = [&arguments](const Scenario& scenario) {
            return unusedInStudy(scenario, !arguments.cluster.memberFile.empty());
        };
        const Result<ScenarioDocument> document = namesUserData(arguments.path)
                                                      ? proposeAfterQuestions(arguments, findUnused)
                                                      : readScenario(arguments.path, arguments.settings, findUnused);
        GOSSIP_TRY(document);
        options.scenario = document->scenario();
        options.scenario->seed = arguments.seed.value_or(options.scenario->seed);
    }
    if (options.folder.empty()) {
        Scenario named = *options.scenario;
        named.name += "-study";
        options.folder = reservation.reserve(defaultRunFolder(named));
    }
    const Result<Study> study = runWithProgress(command, options, arguments);
    if (study) {
        return printStudy(*study, options.folder, arguments);
    }
    const bool hasBegun = isStudyFolder(options.folder);
    const std::string join =
        arguments.cluster.memberFile.empty() ? "" : " --join " + shellQuoted(arguments.cluster.memberFile);
    return printDiagnostic(
        study.error().str() +
            (hasBegun ? " To continue: gossiplab-cli study " + shellQuoted(options.folder) + " --resume" + join : ""),
        signalExitCodeOr(hasBegun || !join.empty() ? kExitFailed : kExitBadInput));
}

constexpr const char* kStudyHelp =
    "The study trains the sites alone, together by gossip, and centralized, in five folds, and counts the missed "
    "defects at one false-alarm rate. Data without sites get one model. On a terminal, it first asks the questions "
    "that the data raise.\n\n"
    "With --join, each node of the cluster is a site that keeps its data, and PATH is this PC's share. Only models and "
    "sums are sent, and all-reduce stands in for centralized training.\n\n"
    "Ctrl-C stops and saves everything, and --resume continues. A second Ctrl-C exits immediately.\n"
    "Exit status: 0 success, whatever the result, 1 a run could not be started or saved, 2 invalid usage or input, "
    "128+N stopped by signal N.\n"
    R"(
Examples:
  gossiplab-cli study our-images -o results/study
  gossiplab-cli study results/study --prices prices.json
  gossiplab-cli study results/study --repeat -o results/corrected
  gossiplab-cli export results/study report.pdf
  gossiplab-cli export results/study model.onnx --site Osaka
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
    addFalseAlarmsOption(*study, arguments->falseAlarmRate,
                         "The share of good parts that every model may reject (default: 5%)");
    addNumberOption(*study, "--seed,--seeds", arguments->seed, {0, 1e15}, "The seed of the training (default: 1)");
    addPricesOption(*study, arguments->prices);
    addOutOption(*study, arguments->folder, "Output folder (default: runs/<name>-study-<time>)");
    study->add_flag("--resume", arguments->resume, "Continue the study in the folder PATH");
    study->add_flag("--repeat", arguments->repeat,
                    "Start a new study with the settings, folds and corrections.csv of the study in the folder PATH");
    addThreadsOption(*study, arguments->threads, "Number of training threads");
    study->add_flag("--json", arguments->json, "Print the results as JSON");
    addQuietFlag(*study, arguments->quiet);
    study->add_option("--join", arguments->cluster.memberFile, "Run the study on the nodes of this member's cluster")
        ->type_name("NAME.member");
    addDiscoveryOptions(*study, arguments->cluster);
    study->footer(kStudyHelp);
    study->callback([study, arguments, &exitCode] { exitCode = exitCodeOf(studyCommand(*study, *arguments)); });
}

}  // namespace gossip::cli
