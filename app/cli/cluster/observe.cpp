// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/cluster/cluster_support.h"
#include "cli/cluster/subcommands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/poll_until_ended.h"
#include "cli/result_text.h"
#include "cli/run_progress_printer.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/import/import.h"
#include "engine/remote/node/node_agent.h"
#include "engine/report/sites_result.h"
#include "engine/run/evaluation_interval.h"
#include "engine/run/folder/summary_writer.h"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <utility>

namespace gossip::cli {
namespace {

/// Arguments of the `observe` command.
struct ObserveArguments {
    NodeAgentOptions agent;
    std::string data;
    std::string folder;
    int threads = 0;
    bool last = false;
    bool json = false;
    bool quiet = false;
};

/// Returns the active run. If there is none, waits for the next run or, with --last, returns the previous one.
Result<SharedRun> waitForRun(const NodeAgent& agent, const ObserveArguments& arguments)
{
    const ClusterStatus first = agent.status();
    const std::uint64_t endedRunId = first.run && !first.isRunning && !arguments.last ? first.run->id : 0;
    for (bool isAnnounced = arguments.quiet; notStopped(); std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
        if (const std::optional<SharedRun> run = agent.status().run; run && run->id != endedRunId) {
            return *run;
        }
        if (!std::exchange(isAnnounced, true)) {
            printDiagnostic(endedRunId != 0
                                ? "Waiting for the next run; use --last to fetch the result of the previous one"
                                : "Waiting for a run",
                            kExitDone);
        }
    }
    return error("Stopped before a run started");
}

/// Saves the result that the nodes have on their disks, after waiting for the end of an active run.
Result<int> fetchResult(NodeAgent& agent, const ObserveArguments& arguments)
{
    const ClusterStatus status = agent.status();
    if (status.isRunning && !arguments.quiet) {
        printDiagnostic("Waiting for the result. To record the run as well, give local test data with --data",
                        kExitDone);
    }
    Scenario named;
    named.name = status.run ? status.run->scenario.name : status.name;
    FolderReservation reservation;
    const std::string folder =
        arguments.folder.empty() ? reservation.reserve(defaultRunFolder(named)) : arguments.folder;
    const Result<ClusterResult> result = agent.fetchResult(folder, notStopped);
    if (!result) {
        return printDiagnostic(result.error().str(), kExitFailed);
    }
    const bool hasModel = std::filesystem::exists(folder + "/model.onnx");
    return printOutput(arguments.json
                           ? clusterResultFiles(*result).front().second
                           : blocksText(report::sitesResult(*result)) +
                                 (hasModel ? "The model and this table are in " : "This table is in ") + folder + "\n");
}

/// Returns the summary, whose test results are this PC's, with the contents of sites.json as "cluster_result".
std::string observedRunJson(const Scenario& scenario, const Summary& summary, const DatasetPtr& data,
                            const std::string& folder)
{
    auto json = nlohmann::ordered_json::parse(
        summaryJson(scenario, summary, data ? data->classNames : std::vector<std::string>()));
    if (const std::optional<ClusterResult> result = readClusterResult(folder)) {
        json["cluster_result"] = nlohmann::ordered_json::parse(clusterResultFiles(*result).front().second);
    }
    return json.dump(2) + "\n";
}

Result<int> recordObservedRun(NodeAgent& agent, SharedRun shared, const ObserveArguments& arguments)
{
    Scenario& scenario = shared.scenario;
    scenario.dataset.path = shared.usesUserDataset ? std::filesystem::absolute(arguments.data).string() : "";
    const Result<DatasetPtr> data = loadData(scenario, arguments.quiet);
    FolderReservation reservation;
    const std::string folder =
        arguments.folder.empty() ? reservation.reserve(defaultRunFolder(scenario)) : arguments.folder;
    const auto run = data
                         ? agent.observe(*data, scenario.dataset.path, {.folder = folder, .threads = arguments.threads})
                         : data.error();
    GOSSIP_TRY(run);
    RunProgressPrinter progress(scenario, arguments.quiet);
    struct ObservedRun {
        Run& run;
        [[nodiscard]] bool hasEnded() const { return run.hasEnded(); }
        void requestStop() { run.leave(); }
    } watching{**run};
    RunUpdate update;
    std::set<std::string> shownProblems;
    (*run)->drain(update);
    if (const std::optional<LocalizedText> late = lateRecordingNote(scenario, update.status.timeS)) {
        printDiagnostic(late->str(), kExitDone);
    }
    pollUntilEnded(watching, progress, [&] {
        (*run)->drain(update);
        progress.update(update);
        for (const LocalizedText& problem : agent.status().problems) {
            if (shownProblems.insert(problem.str()).second) {
                progress.printNote(problem);
            }
        }
    });
    progress.finish();
    const Summary& summary = (*run)->wait();
    const int printed =
        printOutput(arguments.json ? observedRunJson(scenario, summary, *data, folder)
                                   : summaryText(scenario, summary, *data, folder) + "\n" + pcTable(agent.status()));
    return summary.outcome == RunState::failed ? printDiagnostic(summary.reason.str(), kExitFailed) : printed;
}

Result<int> observeCommand(const ObserveArguments& arguments)
{
    installSignalHandlers();
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(arguments.agent);
    GOSSIP_TRY(agent);
    if (const Result<void> found = (*agent)->waitForNodes(notStopped); !found) {
        return printDiagnostic(found.error().str(), kExitFailed);
    }
    if (arguments.last && !(*agent)->status().run) {  // The nodes have been restarted since their last run.
        return fetchResult(**agent, arguments);
    }
    const Result<SharedRun> run = waitForRun(**agent, arguments);
    if (!run) {
        return printDiagnostic(run.error().str(), kExitFailed);
    }
    if (!run->usesUserDataset && !arguments.data.empty()) {
        return error("--data applies only to a run on your data, and this run uses none");
    }
    return run->usesUserDataset && arguments.data.empty() ? fetchResult(**agent, arguments)
                                                          : recordObservedRun(**agent, *run, arguments);
}

}  // namespace

void addObserveCommand(CLI::App& cluster, int& exitCode)
{
    const auto arguments = std::make_shared<ObserveArguments>();
    CLI::App& observe = *cluster.add_subcommand("observe", "Record a cluster's run in a run folder");
    observe.callback([arguments, &exitCode] { exitCode = exitCodeOf(observeCommand(*arguments)); });
    addJoinOptions(observe, arguments->agent);
    observe
        .add_option("--data", arguments->data,
                    "Local test data, for runs on your data (default: fetch only the result)")
        ->type_name("PATH");
    addOutOption(observe, arguments->folder, "Output folder, new or empty (default: runs/<name>-<time>)");
    observe.add_flag("--last", arguments->last,
                     "If no run is active, fetch the result of the previous one instead of waiting");
    addThreadsOption(observe, arguments->threads, "Number of evaluation threads");
    observe.add_flag("--json", arguments->json, "Print the summary as JSON");
    addQuietFlag(observe, arguments->quiet);
    observe.footer(
        "Ctrl-C stops the recording; the run continues.\n\nExamples:\n  gossiplab-cli cluster observe --join "
        "sites.net/owner.member");
}

}  // namespace gossip::cli
