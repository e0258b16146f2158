// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/cluster.h"

#include "cli/commands.h"
#include "cli/common/terminal_format.h"
#include "cli/poll_until_ended.h"
#include "cli/report.h"
#include "cli/run_progress_printer.h"
#include "cli/scenario_file.h"
#include "datasets/import/import.h"

#include <gossip/core/format.h>
#include <gossip/core/string_utils.h>
#include <gossip/run_store/summary_writer.h>

#include <filesystem>
#include <functional>
#include <set>

namespace gossip::cli {
namespace {

bool notStopped()
{
    return !stopRequested();
}

Result<std::string> netFolder(const ClusterArguments& arguments)
{
    if (!arguments.net.empty()) {
        return arguments.net;
    }
    std::vector<std::string> found;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(".", ignored)) {
        if (std::filesystem::exists(ownerMemberFile(entry.path().string()), ignored)) {
            found.push_back(entry.path().filename().string());
        }
    }
    return found.size() == 1 ? Result<std::string>(found.front())
                             : error("This folder holds %1 clusters; name one by --net, or make one by net init",
                                     {std::to_string(found.size())});
}

/// Opens a NodeAgent, waits for the nodes, calls \p act and prints its result. Returns the exit code.
int withConnectedAgent(const NodeAgentOptions& options, const std::function<Result<std::string>(NodeAgent&)>& act)
{
    installSignalHandlers();
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(options);
    if (!agent) {
        return printDiagnostic(agent.error().str(), kExitBadInput);
    }
    if (const Result<void> found = (*agent)->waitForNodes(notStopped); !found) {
        return printDiagnostic(found.error().str(), kExitFailed);
    }
    const Result<std::string> done = act(**agent);
    return done ? printOutput(*done) : printDiagnostic(done.error().str(), kExitBadInput);
}

std::string pcTable(const ClusterStatus& status)
{
    std::string text =
        "PC               State             Address          Workers     Memory  Exchanges  Measuring  Refused\n";
    std::string problems;
    for (const PcStatus& pc : status.pcs) {
        const PcMetrics& metrics = pc.metrics;
        text += padded(pc.name, 16) + " " + padded(pcStateLabel(metrics.state).str(), 18) + padded(pc.host, 16) +
                padded(formatCount(pc.workers.size()), 8, true);
        for (const std::uint64_t amount : {metrics.residentBytes, metrics.exchangeBytes, metrics.measuringBytes}) {
            text += padded(pc.heardAgoS ? formatBytes(double(amount)) : "-", 11, true);
        }
        text += "  " + (metrics.refused.empty() ? "-" : formatRejections(metrics)) + "\n";
        problems += metrics.problem.text.empty() ? "" : metrics.problem.str() + "\n";
    }
    for (const LocalizedText& problem : status.problems) {
        problems += problem.str() + "\n";
    }
    return text + problems;
}

Result<std::string> pcTableOrError(const Result<void>& done, const NodeAgent& agent)
{
    return done ? Result<std::string>(pcTable(agent.status())) : done.error();
}

/// Returns the active run. If there is none, waits for the next run or, with --last, returns the previous one.
Result<SharedRun> waitForRun(NodeAgent& agent, const ClusterArguments& arguments)
{
    GOSSIP_TRY(agent.waitForNodes(notStopped));
    const ClusterStatus first = agent.status();
    const std::uint64_t endedRunId = first.run && !first.isRunning && !arguments.last ? first.run->id : 0;
    for (bool isAnnounced = arguments.quiet; notStopped(); std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
        if (const std::optional<SharedRun> run = agent.status().run; run && run->id != endedRunId) {
            return *run;
        }
        if (!std::exchange(isAnnounced, true)) {
            printDiagnostic(endedRunId != 0
                                ? "Waiting for the next run; --last fetches the result of the one that has ended"
                                : "Waiting for a run",
                            kExitDone);
        }
    }
    return error("Stopped before a run had begun");
}

int recordObservedRun(NodeAgent& agent, SharedRun shared, const ClusterArguments& arguments)
{
    Scenario& scenario = shared.scenario;
    if (shared.usesUserDataset && arguments.data.empty()) {
        return printDiagnostic(
            "This run is on each PC's own data; name by --data the samples here that its models are to be tested on",
            kExitBadInput);
    }
    scenario.dataset.path = shared.usesUserDataset ? std::filesystem::absolute(arguments.data).string() : "";
    const Result<DatasetPtr> data = loadData(scenario, arguments.quiet);
    const std::string folder = arguments.folder.empty() ? defaultRunFolder(scenario) : arguments.folder;
    const auto run = data
                         ? agent.observe(*data, scenario.dataset.path, {.folder = folder, .threads = arguments.threads})
                         : data.error();
    if (!run) {
        return printDiagnostic(run.error().str(), kExitBadInput);
    }
    std::optional<RunProgressPrinter> progress;
    if (!arguments.quiet) {
        progress.emplace(scenario, isStderrTerminal());
    }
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
    pollUntilEnded(watching, progress, [&](RunProgressPrinter* shown) {
        (*run)->drain(update);
        if (shown != nullptr) {
            shown->update(update);
            for (const LocalizedText& problem : agent.status().problems) {
                if (shownProblems.insert(problem.str()).second) {
                    shown->printNote(problem);
                }
            }
        }
    });
    if (progress) {
        progress->finish();
    }
    const Summary& summary = (*run)->wait();
    const int printed = printOutput(
        arguments.json ? summaryJson(scenario, summary, *data ? (*data)->classNames : std::vector<std::string>(),
                                     readInspection(folder))
                       : summaryText(scenario, summary, *data, folder) + "\n" + pcTable(agent.status()));
    return summary.outcome == RunState::failed ? printDiagnostic(summary.reason.str(), kExitFailed) : printed;
}

}  // namespace

int netInitCommand(const ClusterArguments& arguments)
{
    const Result<void> possible = checkInitialMembers(arguments.names);
    if (const Result<void> made = possible ? createCluster(arguments.net) : possible; !made) {
        return printDiagnostic(made.error().str(), kExitBadInput);
    }
    printOutput(arguments.net + " holds the owner's key: keep it to yourself. Observe and control with --join " +
                ownerMemberFile(arguments.net) + "\n");
    return netInviteCommand(arguments);
}

int netInviteCommand(const ClusterArguments& arguments)
{
    const Result<std::string> folder = netFolder(arguments);
    const Result<Roles> roles = folder ? parseRoles(arguments.roles) : folder.error();
    for (const std::string& name : arguments.names) {
        const std::string file = defaultMemberFileName(name);
        const Result<void> done =
            roles ? inviteMember(*folder, {name, *roles, arguments.address, arguments.days}, file) : roles.error();
        if (!done) {
            return printDiagnostic(done.error().str(), kExitBadInput);
        }
        const char* const command = roles->worker ? "node" : roles->observer ? "observe" : "control";
        printOutput(
            LocalizedText{"Carry %1 to its PC, and there: gossiplab-cli %2 --join %1\n", {file, command}}.str());
    }
    return kExitDone;
}

int netRevokeCommand(const ClusterArguments& arguments)
{
    const Result<std::string> folder = netFolder(arguments);
    if (const Result<void> done = folder ? revokeMember(*folder, arguments.subject) : folder.error(); !done) {
        return printDiagnostic(done.error().str(), kExitBadInput);
    }
    printOutput(arguments.subject + " is struck from the list. Nodes let it in until one of them has heard of that.\n");
    NodeAgentOptions options = arguments.agent;
    options.memberFile = ownerMemberFile(*folder);
    return withConnectedAgent(options, [](const NodeAgent& agent) {
        return "Told: " + formatNameList(agent.status().connectedNodes()) + "\n";
    });
}

int nodeCommand(const ClusterArguments& arguments)
{
    NodeAgentOptions options = arguments.agent;
    NodeOptions node{.dataPath = arguments.data.empty() ? "" : std::filesystem::absolute(arguments.data).string(),
                     .folder = arguments.folder,
                     .threads = arguments.threads,
                     .resume = arguments.resume,
                     .load = [](const Scenario& scenario) { return loadData(scenario, false); },
                     .notify = [](const LocalizedText& news) { printDiagnostic(news.str(), kExitDone); },
                     .shouldContinue = notStopped};
    if (const Result<void> read = applyNodeConfigFile(options, node); !read) {
        return printDiagnostic(read.error().str(), kExitBadInput);
    }
    if (std::error_code ignored; !node.dataPath.empty() && !std::filesystem::exists(node.dataPath, ignored)) {
        return printDiagnostic("This PC's data: there is no folder or file " + node.dataPath, kExitBadInput);
    }
    installSignalHandlers();
    options.port = options.port.value_or(kClusterPort);
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(options);
    if (!agent) {
        return printDiagnostic(agent.error().str(), kExitBadInput);
    }
    const ClusterStatus status = (*agent)->status();
    printOutput(status.self + " of " + status.name + " listens on port " + std::to_string(status.port) + "\n");
    node.folder = node.folder.empty() ? "runs/node-" + status.self : node.folder;
    const Result<void> served = (*agent)->serve(node);
    return served ? kExitDone : printDiagnostic(served.error().str(), kExitBadInput);
}

int observeCommand(const ClusterArguments& arguments)
{
    installSignalHandlers();
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(arguments.agent);
    if (!agent) {
        return printDiagnostic(agent.error().str(), kExitBadInput);
    }
    const Result<SharedRun> run = waitForRun(**agent, arguments);
    return run ? recordObservedRun(**agent, *run, arguments) : printDiagnostic(run.error().str(), kExitFailed);
}

int controlStartCommand(const ClusterArguments& arguments)
{
    const Result<Scenario> scenario = readScenario(arguments.subject, arguments.settings);
    if (!scenario) {
        return printDiagnostic(scenario.error().str(), kExitBadInput);
    }
    return withConnectedAgent(arguments.agent, [&](NodeAgent& agent) -> Result<std::string> {
        if (const ClusterStatus status = agent.status(); status.roles.controller) {
            printDiagnostic("Asking " + formatNameList(status.connectedNodes()) + " to read their data", kExitDone);
        }
        GOSSIP_TRY(agent.start(*scenario, notStopped));
        return pcTable(agent.status()) + scenario->name + " has begun. Record it by: gossiplab-cli observe --join " +
               arguments.agent.memberFile +
               (scenario->dataset.path.empty() ? "" : " --data " + scenario->dataset.path) + "\n";
    });
}

int controlStopCommand(const ClusterArguments& arguments)
{
    return withConnectedAgent(arguments.agent,
                              [](NodeAgent& agent) { return pcTableOrError(agent.stop(notStopped), agent); });
}

int controlResumeCommand(const ClusterArguments& arguments)
{
    return withConnectedAgent(arguments.agent,
                              [](NodeAgent& agent) { return pcTableOrError(agent.resume(notStopped), agent); });
}

int controlFaultCommand(const ClusterArguments& arguments)
{
    return withConnectedAgent(arguments.agent, [&](NodeAgent& agent) {
        const Result<void> done = agent.injectFault(arguments.subject, notStopped);
        return done ? Result<std::string>("Told: " + formatNameList(agent.status().connectedNodes()) + "\n")
                    : done.error();
    });
}

int controlStatusCommand(const ClusterArguments& arguments)
{
    return withConnectedAgent(arguments.agent, [&](const NodeAgent& agent) {
        return arguments.json ? toJson(agent.status().pcs) : pcTable(agent.status());
    });
}

}  // namespace gossip::cli
