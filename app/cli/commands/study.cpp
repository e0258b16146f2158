// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study.h"

#include "cli/commands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/scenario_file.h"
#include "cli/several_nodes.h"
#include "cli/shared_options.h"
#include "cli/study_progress.h"
#include "cli/study_text.h"
#include "cli/user_data.h"
#include "datasets/catalog/catalog.h"
#include "datasets/proposal/import_assumptions.h"
#include "engine/compare/comparison.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/string_utils.h"
#include "engine/remote/study/approval.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/scenario/command_line.h"
#include "engine/study/predicted_samples.h"
#include "engine/study/study_driver.h"
#include "engine/study/study_training.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <thread>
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
    bool resume = false;
    std::vector<std::string> without;  ///< The sites that a resumed study leaves out.
    bool yes = false;                  ///< Whether a resumed study may use this PC's changed data.
    bool repeat = false;
    bool json = false;
    bool quiet = false;
    int pcs = 0;  ///< The number of PCs to wait for, or 0 for a study on this PC.
    NodeOptions node{datasets::builtInSource()};
};

/// Returns true if \p path is the user's data, and neither a scenario nor a study.
bool namesUserData(const std::string& path)
{
    std::error_code unreadable;
    return lowercaseExtension(path) != "json" && std::filesystem::exists(path, unreadable) && !isStudyFolder(path);
}

int printStudy(const Study& study, const std::string& folder, const StudyArguments& arguments)
{
    const int printed = printOutput(arguments.json ? studyJson(study) : studyText(study, folder));
    const bool couldTryNetwork = study.data.isTable && study.isLinear() && !study.data.isOnSeveralNodes();
    if (couldTryNetwork && namesUserData(arguments.path) && !arguments.quiet) {
        std::vector<std::string> settings = arguments.settings;
        std::erase_if(settings, isModelSetting);
        settings.emplace_back("model.id=mlp");
        printDiagnostic("A neural network can also learn how columns interact: gossiplab-cli study " +
                            shellQuoted(arguments.path) + " " + formatSetOptions(settings),
                        kExitDone);
    }
    return printed;
}

/// Names the values that a study ignores. They are not refused, because a scenario may keep them for its other uses.
void printUnusedValues(const Scenario& scenario)
{
    std::vector<std::string> paths;
    std::ranges::transform(unusedInStudy(scenario), std::back_inserter(paths), &UnusedSetting::path);
    if (const std::vector<std::string> keys = changedKeysWithin(scenario, paths); !keys.empty()) {
        printDiagnostic("Note: this study does not use the scenario's " + formatNameList(keys) + ".", kExitDone);
    }
}

/// Prints a note if the batch size and the steps differ from those that the user has set. That happens without sites,
/// where one model does the work of all workers.
void printBudgetOfSingleModel(const Scenario& scenario, const Settings& settings)
{
    const auto concernsBudget = [](const std::string& setting) {
        const std::string key = keyOfSetting(setting);
        return key == "training.batch" || key == "stop.steps" || key == "workers.count";
    };
    if (isDividedBySites(scenario) || std::ranges::none_of(settings, concernsBudget)) {
        return;
    }
    const Scenario single = study::armScenario(studyScenario(scenario), StudyArm::centralized, false);
    if (single.training.batch == scenario.training.batch) {
        return;
    }
    std::string inUse = "training.batch=" + std::to_string(single.training.batch);
    if (single.stop.steps > 0) {
        inUse += " and stop.steps=" + std::to_string(single.stop.steps);
    }
    printDiagnostic("Note: without sites, one model takes the batches of " + std::to_string(scenario.workers.count) +
                        " workers, so it trains with " + inUse + ".",
                    kExitDone);
}

/// Returns the scenario of a new study. The answers to questions about the data are added to the settings.
Result<ScenarioDocument> scenarioOfNewStudy(const CLI::App& command, StudyArguments& arguments)
{
    const bool isUserData = namesUserData(arguments.path);
    const bool setsSeed = std::ranges::count(arguments.settings, "seed", keyOfSetting) > 0;
    if (setsSeed) {
        GOSSIP_TRY(refuseOptions(command, {"--seed"}, "does not go with --set seed"));
    }
    if (arguments.pcs > 0) {
        GOSSIP_TRY(refuseOptions(command, {"--seed"}, "does not go with --pcs"));
        if (!isUserData) {
            GOSSIP_TRY(refuseOptions(command, {"--pcs"}, "needs this PC's data as PATH"));
        }
        GOSSIP_TRY(checkSiteSettings(arguments.settings, /*isLeader=*/true));
        GOSSIP_TRY_ASSIGN(const UserData data, inspectSiteData(arguments.path, arguments.settings, arguments.quiet));
        GOSSIP_TRY(checkHasEnoughParts(data.document.scenario(), data.import.data, "This PC"));
        return data.document;
    }
    if (isUserData) {
        GOSSIP_TRY_ASSIGN(const UserData data,
                          inspectAfterQuestions(arguments.path, arguments.settings, arguments.quiet, unusedInStudy));
        return data.document;
    }
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, readScenario(arguments.path, arguments.settings, unusedInStudy));
    if (!arguments.quiet) {
        printUnusedValues(document.scenario());
    }
    return document;
}

/// Runs a study on this PC alone. The options that need a good class are refused once the data show that there is none.
Result<Study> runStudyHere(const CLI::App& command, StudyOptions options)
{
    options.load = [&command, load = options.load](const Scenario& scenario) -> Result<DatasetPtr> {
        Result<DatasetPtr> data = load(scenario);
        if (data && !findGoodClass((*data)->classNames, scenario.dataset.import->goodClass)) {
            GOSSIP_TRY(refuseInspectionOptions(command));
        }
        return data;
    };
    return runStudy(options);
}

/// Waits for the other PCs, and leads a new study on them.
Result<Study> leadNewStudy(WatchedNode& node, const StudyOptions& options, const StudyArguments& arguments)
{
    GOSSIP_TRY_ASSIGN(const StudyRecipe recipe, recipeOf(*options.scenario));
    GOSSIP_TRY_ASSIGN(const std::vector<std::string> names, node.waitForNodes(std::size_t(arguments.pcs)));
    GOSSIP_TRY_ASSIGN(const StudyOffer offer, node->makeOffer(names, recipe, options.falseAlarmRate));
    const std::optional<Consent> consent = obtainConsent(offer, names.front(), canAskUser());
    if (!consent) {
        return error("The study was not started. To remove a PC: gossiplab-cli pcs --remove NAME");
    }
    return node.attendStudy([&] { return node->takePart(*consent, options); }, /*consentsAlways=*/false);
}

/// Returns this PC as a site of its unfinished study, without the sites of --without. A member resumes the study only
/// without the leader, which it may have left out itself or by following another member.
Result<std::unique_ptr<Node>> openUnfinishedStudy(const StudyArguments& arguments)
{
    const std::optional<RememberedNodes> pcs = rememberedNodes();
    const bool wasLeader = pcs && pcs->isLeader();
    GOSSIP_TRY_ASSIGN(std::unique_ptr<Node> node,
                      wasLeader ? Node::lead(arguments.node) : Node::join(arguments.node, {}));
    const NodeStatus status = node->status();
    const bool followsLeader = !wasLeader && status.studyLeader == status.nodes.front().name;
    if (followsLeader && !std::ranges::contains(arguments.without, status.studyLeader)) {
        return error("%1 leads this study. Continue it there, and here run: gossiplab-cli join. If %1 stays away, add "
                     "--without %2",
                     {status.studyLeader, shellQuoted(status.studyLeader)});
    }
    std::vector<std::string> sites = arguments.without;
    std::stable_partition(sites.begin(), sites.end(),
                          [&status](const std::string& site) { return site == status.studyLeader; });
    for (const std::string& site : sites) {
        GOSSIP_TRY(node->goOnWithout(site));
    }
    return node;
}

/// Resumes the study. A PC that follows another one does that whenever the other offers it, as the command `join` does.
Result<Study> attendUnfinishedStudy(WatchedNode& node, const StudyOptions& options, bool consentsAlways)
{
    const auto isWaitingForOffer = [&node] {
        const NodeStatus status = node->status();
        const bool isPaused = !status.unfinishedFolder.empty() && status.approvedFolder.empty();
        return isPaused && !status.leadsStudy() && !status.needsCode && !stopRequested();
    };
    while (true) {
        while (isWaitingForOffer()) {
            std::this_thread::sleep_for(kNodePollInterval);
        }
        Result<Study> study = node.attendStudy([&] { return node->resumeStudy(options); }, consentsAlways);
        if (study || stopRequested() || !node->hasUnfinishedStudy() || node->status().leadsStudy()) {
            return study;
        }
        printNews(study.error().str());
    }
}

/// Prints why a study has stopped and, if it can be continued, how. Returns the exit code.
/// A study on this PC that has left nothing to continue counts as refused input. On several PCs, it can be continued
/// only while this PC's consent to it is still on record.
int printStudyFailure(const Error& failure, const std::string& folder, bool isOnSeveralNodes)
{
    const bool canContinue = isOnSeveralNodes ? hasConsentFor(folder) : isStudyFolder(folder);
    std::string text = failure.str();
    if (canContinue) {
        text += " To continue: gossiplab-cli study " + shellQuoted(folder) + " --resume";
    }
    const int exitCode = canContinue || isOnSeveralNodes ? kExitFailed : kExitBadInput;
    return printDiagnostic(text, signalExitCodeOr(exitCode));
}

/// Runs the study that \p options describe, or resumes it if they have no scenario. Prints the result and returns the
/// exit code.
Result<int> runAndPrintStudy(const CLI::App& command, const StudyArguments& arguments, StudyOptions options,
                             bool isOnSeveralNodes)
{
    if (!isOnSeveralNodes) {
        GOSSIP_TRY(refuseOptions(command, {"--name", "--port"}, "applies only with --pcs"));
        GOSSIP_TRY(refuseOptions(command, {"--without", "--yes"}, "applies only to a study on several PCs"));
    }
    if (options.scenario) {
        const auto isWanted = [](double) { return !stopRequested(); };
        GOSSIP_TRY_ASSIGN(options.scenario, withAssumptionsOfNewStudy(*options.scenario, isWanted));
    }
    FolderReservation reservation;
    if (options.folder.empty()) {
        options.folder = reservation.reserve(defaultStudyFolder(*options.scenario));
    }
    std::unique_ptr<WatchedNode> node;
    if (isOnSeveralNodes) {
        GOSSIP_TRY_ASSIGN(std::unique_ptr<Node> opened,
                          options.scenario ? Node::lead(arguments.node) : openUnfinishedStudy(arguments));
        node = std::make_unique<WatchedNode>(std::move(opened));
    }
    const Result<Study> study = withStudyProgress(options, arguments.quiet, [&](const StudyOptions& complete) {
        if (!node) {
            return runStudyHere(command, complete);
        }
        if (complete.scenario) {
            return leadNewStudy(*node, complete, arguments);
        }
        return attendUnfinishedStudy(*node, complete, arguments.yes);
    });
    if (!study) {
        return printStudyFailure(study.error(), options.folder, isOnSeveralNodes);
    }
    return printStudy(*study, options.folder, arguments);
}

StudyOptions studyOptionsOf(const StudyArguments& arguments)
{
    return {.folder = arguments.folder,
            .falseAlarmRate = arguments.falseAlarmRate.value_or(kDefaultFalseAlarmRate),
            .prices = arguments.prices};
}

/// Starts a new study with the settings and the corrected labels of the one in PATH. Returns the exit code.
Result<int> repeatEarlierStudy(const CLI::App& command, const StudyArguments& arguments)
{
    GOSSIP_TRY(refuseOptions(command, {"--set", "--seed", "--resume"}, "does not go with --repeat"));
    GOSSIP_TRY_ASSIGN(const Study earlier, readStudy(arguments.path));
    const bool isOnSeveralNodes = arguments.pcs > 0;
    if (isOnSeveralNodes && !earlier.data.isOnSeveralNodes()) {
        return error("This study ran on one PC; leave out --pcs");
    }
    if (!isOnSeveralNodes && earlier.data.isOnSeveralNodes()) {
        return error("This study ran on several PCs; add --pcs N");
    }
    StudyOptions options = studyOptionsOf(arguments);
    options.scenario = withCorrectionsOf(earlier.scenario, earlier, arguments.path);
    std::error_code unreadable;
    if (!std::filesystem::exists(options.scenario->dataset.import->corrections, unreadable)) {
        return error("%1 has no corrections.csv. Correct labels in the window's Review, or write that list with the "
                     "columns sample and class",
                     {arguments.path});
    }
    options.falseAlarmRate = arguments.falseAlarmRate.value_or(earlier.falseAlarmRate);
    if (arguments.prices.isBlank()) {
        options.prices = earlier.prices;
    }
    return runAndPrintStudy(command, arguments, options, isOnSeveralNodes);
}

/// Reads the study in PATH, after storing the prices of --prices in it if they were given.
Result<Study> readStudyWithPrices(const CLI::App& command, const StudyArguments& arguments)
{
    Result<Study> stored = readStudy(arguments.path);
    if (stored && !stored->data.goodClass) {
        GOSSIP_TRY(refuseInspectionOptions(command));
    }
    if (arguments.prices.isBlank()) {
        return stored;
    }
    return setStudyPrices(arguments.path, arguments.prices);
}

/// Continues the study on several PCs in PATH. Returns the exit code.
Result<int> resumeOnSeveralNodes(const CLI::App& command, const StudyArguments& arguments)
{
    GOSSIP_TRY(remote::readApproval(arguments.node.folder));
    if (!hasConsentFor(arguments.path)) {
        return error("The consent to this study has ended. The leader has to ask for a new one.");
    }
    return runAndPrintStudy(command, arguments, {.folder = arguments.path}, /*isOnSeveralNodes=*/true);
}

/// Prints or resumes the study in PATH. Returns the exit code.
Result<int> revisitStudy(const CLI::App& command, const StudyArguments& arguments)
{
    GOSSIP_TRY(refuseOptions(command, {"--set", "--seed", "--false-alarms", "--out", "--pcs", "--name"},
                             "cannot change an existing study; start a new one from the data"));
    if (!arguments.resume) {
        GOSSIP_TRY(refuseOptions(command, {"--threads", "--port"}, "applies to an existing study only with --resume"));
    }
    // Until all sites have read their data, a study exists only as a consent.
    if (!isStudyFolder(arguments.path)) {
        GOSSIP_TRY(refuseOptions(command, {"--prices"}, "can be changed once the study has begun to train"));
        return resumeOnSeveralNodes(command, arguments);
    }
    GOSSIP_TRY_ASSIGN(const Study stored, readStudyWithPrices(command, arguments));
    if (!arguments.resume || stored.isComplete()) {
        GOSSIP_TRY(refuseOptions(command, {"--without", "--yes"}, "applies only to an unfinished study"));
        return printStudy(stored, arguments.path, arguments);
    }
    if (stored.version != kStudyVersion && !arguments.quiet) {
        const std::string version = std::to_string(stored.version);
        printDiagnostic("Note: version " + version +
                            " counted traffic differently, so the study runs again on the same "
                            "folds. What it had is kept in its subfolder version-" +
                            version + ".",
                        kExitDone);
    }
    if (stored.data.isOnSeveralNodes()) {
        return resumeOnSeveralNodes(command, arguments);
    }
    return runAndPrintStudy(command, arguments, {.folder = arguments.path}, /*isOnSeveralNodes=*/false);
}

/// Starts a study of the data or the scenario in PATH. Returns the exit code.
Result<int> startNewStudy(const CLI::App& command, StudyArguments arguments)
{
    if (isStudyFolder(arguments.folder)) {
        return error(
            "%1 already holds a study. Choose another folder, or continue with: gossiplab-cli study %1 --resume",
            {shellQuoted(arguments.folder)});
    }
    GOSSIP_TRY(refuseOptions(command, {"--resume"}, "needs the folder of a study as PATH"));
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, scenarioOfNewStudy(command, arguments));
    StudyOptions options = studyOptionsOf(arguments);
    options.scenario = document.scenario();
    if (arguments.seed) {
        options.scenario->seed = *arguments.seed;
    }
    if (!arguments.quiet) {
        printBudgetOfSingleModel(*options.scenario, arguments.settings);
    }
    const bool isOnSeveralNodes = arguments.pcs > 0;
    return runAndPrintStudy(command, arguments, options, isOnSeveralNodes);
}

Result<int> studyCommand(const CLI::App& command, const StudyArguments& arguments)
{
    if (arguments.repeat) {
        return repeatEarlierStudy(command, arguments);
    }
    if (isStudyFolder(arguments.path) || (arguments.resume && hasConsentFor(arguments.path))) {
        return revisitStudy(command, arguments);
    }
    return startNewStudy(command, arguments);
}

constexpr const char* kStudyHelp =
    "The study trains the sites alone, together by gossip, and centralized, in five folds, and counts the missed "
    "defects at one false-alarm rate. Data without sites get one model. On a terminal, it first asks the questions "
    "that the data raise. The study's folder holds the table's rows or some of the images, so pass on a report "
    "instead.\n\n"
    "With --pcs, each PC is a site, and PATH is this PC's data. The sites consent, and send models and sums instead of "
    "their samples; there is no centralized model. The study waits for a PC that drops out or has an error, and can go "
    "on without any, even the leader. ";
constexpr const char* kStudyExamples =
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
  gossiplab-cli study our-images --pcs 3
  gossiplab-cli study results/study --resume --without Nagoya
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
    addNumberOption(*study, "--seed", arguments->seed, {0, 1e15}, "The seed of the training (default: 1)");
    addPricesOption(*study, arguments->prices);
    addOutOption(*study, arguments->folder, "Output folder (default: runs/<name>-study-<time>)");
    CLI::Option* resume = study->add_flag("--resume", arguments->resume, "Continue the study in the folder PATH");
    study->add_option("--without", arguments->without, "Go on without this PC; the others train every fold again")
        ->type_name("NAME")
        ->allow_extra_args(false)
        ->needs(resume);
    study->add_flag("-y,--yes", arguments->yes, "On several PCs, consent again if this PC's data have changed")
        ->needs(resume);
    study->add_flag("--repeat", arguments->repeat,
                    "Start a new study with the settings, folds and corrections.csv of the study in the folder PATH");
    addThreadsOption(*study, arguments->node.threads, "Number of training threads");
    study->add_flag("--json", arguments->json, "Print the results as JSON");
    addQuietFlag(*study, arguments->quiet);
    addLeaderOptions(*study, arguments->pcs, arguments->node);
    study->footer(kStudyHelp + std::string(kRemainingRisk) + "\n\n" + kStudyExamples);
    study->callback([study, arguments, &exitCode] { exitCode = exitCodeOf(studyCommand(*study, *arguments)); });
}

}  // namespace gossip::cli
