// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands_cluster.h"

#include "cli/commands.h"
#include "cli/follow.h"
#include "cli/progress.h"
#include "cli/report.h"
#include "cli/scenario_file.h"
#include "cli/text.h"

#include <gossip/export.h>
#include <gossip/text.h>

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
        if (std::filesystem::exists(ownerFile(entry.path().string()), ignored)) {
            found.push_back(entry.path().filename().string());
        }
    }
    return found.size() == 1 ? Result<std::string>(found.front())
                             : error("This folder holds %1 clusters; name one by --net, or make one by net init",
                                     {std::to_string(found.size())});
}

/// Calls \p act once the nodes that are there are known.
int amongNodes(const StationOptions& options, const std::function<Result<std::string>(Station&)>& act)
{
    catchSignals();
    const Result<std::unique_ptr<Station>> station = Station::open(options);
    if (!station) {
        return complain(station.error().str(), kExitBadInput);
    }
    if (const Result<void> found = (*station)->lookAround(notStopped); !found) {
        return complain(found.error().str(), kExitFailed);
    }
    const Result<std::string> done = act(**station);
    return done ? print(*done) : complain(done.error().str(), kExitBadInput);
}

std::string pcTable(const ClusterStatus& status)
{
    std::string text =
        "PC               State             Address          Workers     Memory  Exchanges  Measuring  Refused\n";
    std::string problems;
    for (const PcStatus& pc : status.pcs) {
        const PcFigures& told = pc.figures;
        text += padded(pc.name, 16) + " " + padded(wordsFor(told.state).str(), 18) + padded(pc.host, 16) +
                padded(count(pc.workers.size()), 8, true);
        for (const std::uint64_t amount : {told.residentBytes, told.exchangeBytes, told.measuringBytes}) {
            text += padded(pc.heardAgoS ? bytes(amount) : "-", 11, true);
        }
        text += "  " + (told.refused.empty() ? "-" : refusalsOf(told)) + "\n";
        problems += told.problem.text.empty() ? "" : told.problem.str() + "\n";
    }
    for (const Message& problem : status.problems) {
        problems += problem.str() + "\n";
    }
    return text + problems;
}

Result<std::string> tableAfter(const Result<void>& done, const Station& station)
{
    return done ? Result<std::string>(pcTable(station.status())) : done.error();
}

/// The one that goes on; else the next or, by wish, the last.
Result<SharedRun> awaitedRun(Station& station, const ClusterArguments& arguments)
{
    if (const Result<void> found = station.lookAround(notStopped); !found) {
        return found.error();
    }
    const ClusterStatus first = station.status();
    const std::uint64_t over = first.run && !first.isRunning && !arguments.last ? first.run->id : 0;
    for (bool isSaid = arguments.quiet; notStopped(); std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
        if (const std::optional<SharedRun> run = station.status().run; run && run->id != over) {
            return *run;
        }
        if (!std::exchange(isSaid, true)) {
            complain(over != 0 ? "Waiting for the next run; --last fetches the result of the one that has ended"
                               : "Waiting for a run",
                     kExitDone);
        }
    }
    return error("Stopped before a run had begun");
}

int record(Station& station, SharedRun shared, const ClusterArguments& arguments)
{
    Scenario& scenario = shared.scenario;
    if (shared.isOnOwnData && arguments.data.empty()) {
        return complain(
            "This run is on each PC's own data; name by --data the samples here that its models are to be tested on",
            kExitBadInput);
    }
    scenario.dataset.path = shared.isOnOwnData ? std::filesystem::absolute(arguments.data).string() : "";
    const Result<DatasetPtr> data = loadData(scenario, arguments.quiet);
    const std::string folder = arguments.folder.empty() ? defaultRunFolder(scenario) : arguments.folder;
    const auto run =
        data ? station.observe(*data, scenario.dataset.path, {.folder = folder, .threads = arguments.threads})
             : data.error();
    if (!run) {
        return complain(run.error().str(), kExitBadInput);
    }
    std::optional<Progress> progress;
    if (!arguments.quiet) {
        progress.emplace(scenario, progressOnTerminal());
    }
    struct Watching {
        Run& run;
        [[nodiscard]] bool hasEnded() const { return run.hasEnded(); }
        void requestStop() { run.leave(); }
    } watching{**run};
    RunUpdate update;
    std::set<std::string> said;
    (*run)->drain(update);
    if (const std::optional<Message> late = lateNote(scenario, update.now.timeS)) {
        complain(late->str(), kExitDone);
    }
    follow(watching, progress, [&](Progress* shown) {
        (*run)->drain(update);
        if (shown != nullptr) {
            shown->update(update);
            for (const Message& problem : station.status().problems) {
                if (said.insert(problem.str()).second) {
                    shown->note(problem);
                }
            }
        }
    });
    if (progress) {
        progress->finish();
    }
    const Summary& summary = (*run)->wait();
    const int printed =
        print(arguments.json ? summaryJson(scenario, summary, *data ? (*data)->classNames : std::vector<std::string>(),
                                           readInspection(folder))
                             : summaryText(scenario, summary, *data, folder) + "\n" + pcTable(station.status()));
    return summary.outcome == RunState::failed ? complain(summary.reason.str(), kExitFailed) : printed;
}

}  // namespace

int netInitCommand(const ClusterArguments& arguments)
{
    const Result<void> possible = checkFirstMembers(arguments.names);
    if (const Result<void> made = possible ? foundCluster(arguments.net) : possible; !made) {
        return complain(made.error().str(), kExitBadInput);
    }
    print(arguments.net + " holds the owner's key: keep it to yourself. Observe and control with --join " +
          ownerFile(arguments.net) + "\n");
    return netInviteCommand(arguments);
}

int netInviteCommand(const ClusterArguments& arguments)
{
    const Result<std::string> folder = netFolder(arguments);
    const Result<Roles> roles = folder ? rolesOf(arguments.roles) : folder.error();
    for (const std::string& name : arguments.names) {
        const std::string file = memberFileOf(name);
        const Result<void> done =
            roles ? inviteMember(*folder, {name, *roles, arguments.address, arguments.days}, file) : roles.error();
        if (!done) {
            return complain(done.error().str(), kExitBadInput);
        }
        const char* const command = roles->worker ? "node" : roles->observer ? "observe" : "control";
        print(Message{"Carry %1 to its PC, and there: gossiplab-cli %2 --join %1\n", {file, command}}.str());
    }
    return kExitDone;
}

int netRevokeCommand(const ClusterArguments& arguments)
{
    const Result<std::string> folder = netFolder(arguments);
    if (const Result<void> done = folder ? revokeMember(*folder, arguments.subject) : folder.error(); !done) {
        return complain(done.error().str(), kExitBadInput);
    }
    print(arguments.subject + " is struck from the list. Nodes let it in until one of them has heard of that.\n");
    StationOptions options = arguments.station;
    options.memberFile = ownerFile(*folder);
    return amongNodes(options,
                      [](const Station& station) { return "Told: " + namedList(station.status().present()) + "\n"; });
}

int nodeCommand(const ClusterArguments& arguments)
{
    StationOptions options = arguments.station;
    NodeOptions node{.dataPath = arguments.data.empty() ? "" : std::filesystem::absolute(arguments.data).string(),
                     .folder = arguments.folder,
                     .threads = arguments.threads,
                     .resume = arguments.resume,
                     .load = [](const Scenario& scenario) { return loadData(scenario, false); },
                     .tell = [](const Message& news) { complain(news.str(), kExitDone); },
                     .goesOn = notStopped};
    if (const Result<void> read = completeFromNodeFile(options, node); !read) {
        return complain(read.error().str(), kExitBadInput);
    }
    if (std::error_code ignored; !node.dataPath.empty() && !std::filesystem::exists(node.dataPath, ignored)) {
        return complain("This PC's data: there is no folder or file " + node.dataPath, kExitBadInput);
    }
    catchSignals();
    options.port = options.port.value_or(kClusterPort);
    const Result<std::unique_ptr<Station>> station = Station::open(options);
    if (!station) {
        return complain(station.error().str(), kExitBadInput);
    }
    const ClusterStatus status = (*station)->status();
    print(status.self + " of " + status.name + " listens on port " + std::to_string(status.port) + "\n");
    node.folder = node.folder.empty() ? "runs/node-" + status.self : node.folder;
    const Result<void> served = (*station)->serve(node);
    return served ? kExitDone : complain(served.error().str(), kExitBadInput);
}

int observeCommand(const ClusterArguments& arguments)
{
    catchSignals();
    const Result<std::unique_ptr<Station>> station = Station::open(arguments.station);
    if (!station) {
        return complain(station.error().str(), kExitBadInput);
    }
    const Result<SharedRun> run = awaitedRun(**station, arguments);
    return run ? record(**station, *run, arguments) : complain(run.error().str(), kExitFailed);
}

int controlStartCommand(const ClusterArguments& arguments)
{
    const Result<Scenario> scenario = readScenario(arguments.subject, arguments.settings);
    if (!scenario) {
        return complain(scenario.error().str(), kExitBadInput);
    }
    return amongNodes(arguments.station, [&](Station& station) -> Result<std::string> {
        if (const ClusterStatus status = station.status(); status.roles.controller) {
            complain("Asking " + namedList(status.present()) + " to read their data", kExitDone);
        }
        if (const Result<void> begun = station.start(*scenario, notStopped); !begun) {
            return begun.error();
        }
        return pcTable(station.status()) + scenario->name + " has begun. Record it by: gossiplab-cli observe --join " +
               arguments.station.memberFile +
               (scenario->dataset.path.empty() ? "" : " --data " + scenario->dataset.path) + "\n";
    });
}

int controlStopCommand(const ClusterArguments& arguments)
{
    return amongNodes(arguments.station,
                      [](Station& station) { return tableAfter(station.stop(notStopped), station); });
}

int controlResumeCommand(const ClusterArguments& arguments)
{
    return amongNodes(arguments.station,
                      [](Station& station) { return tableAfter(station.resume(notStopped), station); });
}

int controlFaultCommand(const ClusterArguments& arguments)
{
    return amongNodes(arguments.station, [&](Station& station) {
        const Result<void> done = station.disturb(arguments.subject, notStopped);
        return done ? Result<std::string>("Told: " + namedList(station.status().present()) + "\n") : done.error();
    });
}

int controlStatusCommand(const ClusterArguments& arguments)
{
    return amongNodes(arguments.station, [&](const Station& station) {
        return arguments.json ? toJson(station.status().pcs) : pcTable(station.status());
    });
}

}  // namespace gossip::cli
