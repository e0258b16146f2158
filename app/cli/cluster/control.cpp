// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/cluster/cluster_support.h"
#include "cli/cluster/subcommands.h"
#include "cli/common/output.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/catalog/catalog.h"
#include "engine/core/text/string_utils.h"
#include "engine/remote/node/node_agent.h"
#include "engine/remote/session/run_start.h"

#include <CLI/CLI.hpp>

#include <memory>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the commands that control a run on several PCs.
struct ControlArguments {
    NodeAgentOptions agent;
    std::string subject;  ///< The scenario to start or the fault to inject.
    std::vector<std::string> settings;
    bool withoutAbsent = false;
    bool json = false;
};

Result<std::string> pcTableOrError(const Result<void>& done, const NodeAgent& agent)
{
    return done ? Result<std::string>(pcTable(agent.status())) : done.error();
}

/// Returns this PC's copy of a table or an image list, or null if it has none that it can read.
DatasetPtr loadLocalTable(const Scenario& scenario)
{
    DatasetSpec spec = scenario.dataset;
    if (spec.path.empty() || scenario.workload != Workload::training) {
        return nullptr;
    }
    const auto progress = [](double) { return notStopped(); };
    if (const auto outline = datasets::outline(spec);
        outline && outline->labelColumn.empty() && outline->inputColumns.empty()) {
        return nullptr;  // Class folders need no lists, so there is no reason to decode the images.
    }
    Result<DatasetPtr> data = datasets::load(spec, progress);
    if (!data) {  // The lists may be incomplete, and then the refusal is to say what they lack.
        spec.classes.clear();
        spec.import.categories.clear();
        data = datasets::load(spec, progress);
    }
    return data ? *data : nullptr;
}

Result<int> controlStartCommand(const ControlArguments& arguments)
{
    const Result<ScenarioDocument> document = readScenario(arguments.subject, arguments.settings, unusedOnSeveralPcs);
    GOSSIP_TRY(document);
    const Scenario& scenario = document->scenario();
    return withConnectedAgent(arguments.agent, [&](NodeAgent& agent) -> Result<std::string> {
        if (const ClusterStatus status = agent.status(); status.roles.controller) {
            printDiagnostic("Asking " + formatNameList(status.connectedNodes()) + " to read their data", kExitDone);
        }
        GOSSIP_TRY(agent.start(scenario, notStopped, {arguments.withoutAbsent, loadLocalTable(scenario)}));
        for (const LocalizedText& note : startNotes(scenario, agent.status())) {
            printDiagnostic(note.str(), kExitDone);
        }
        return pcTable(agent.status()) + scenario.name +
               " has started. To record it: gossiplab-cli cluster observe --join " + arguments.agent.memberFile +
               (scenario.dataset.path.empty() ? "" : " --data " + scenario.dataset.path) + "\n";
    });
}

Result<int> controlStopCommand(const ControlArguments& arguments)
{
    return withConnectedAgent(arguments.agent,
                              [](NodeAgent& agent) { return pcTableOrError(agent.stop(notStopped), agent); });
}

Result<int> controlResumeCommand(const ControlArguments& arguments)
{
    return withConnectedAgent(arguments.agent,
                              [](NodeAgent& agent) { return pcTableOrError(agent.resume(notStopped), agent); });
}

Result<int> controlFaultCommand(const ControlArguments& arguments)
{
    return withConnectedAgent(arguments.agent, [&](NodeAgent& agent) {
        const Result<void> done = agent.injectFault(arguments.subject, notStopped);
        return done ? Result<std::string>("Sent to: " + formatNameList(agent.status().connectedNodes()) + "\n")
                    : done.error();
    });
}

Result<int> controlStatusCommand(const ControlArguments& arguments)
{
    return withConnectedAgent(arguments.agent, [&](const NodeAgent& agent) {
        return arguments.json ? toJson(agent.status().pcs) : pcTable(agent.status());
    });
}

}  // namespace

void addControlCommands(CLI::App& cluster, int& exitCode)
{
    const auto arguments = std::make_shared<ControlArguments>();
    CLI::App& start = *cluster.add_subcommand("start", "Run a scenario on the connected nodes");
    start.callback([arguments, &exitCode] { exitCode = exitCodeOf(controlStartCommand(*arguments)); });
    addScenarioArgument(start, arguments->subject);
    addSetOption(start, arguments->settings, "stop.epochs=5");
    start.add_flag("--without-absent", arguments->withoutAbsent, "Start even if some invited PCs are not connected");
    CLI::App& resume = *cluster.add_subcommand("resume", "Resume a run that was paused from the window");
    resume.callback([arguments, &exitCode] { exitCode = exitCodeOf(controlResumeCommand(*arguments)); });
    CLI::App& stop = *cluster.add_subcommand("stop", "Stop the run on all PCs");
    stop.callback([arguments, &exitCode] { exitCode = exitCodeOf(controlStopCommand(*arguments)); });
    CLI::App& fault = *cluster.add_subcommand("fault", "Inject a fault now");
    fault.callback([arguments, &exitCode] { exitCode = exitCodeOf(controlFaultCommand(*arguments)); });
    fault.add_option("JSON", arguments->subject, "A fault, written like an entry of a scenario's faults")->required();
    CLI::App& status =
        *cluster.add_subcommand("status", "Show each PC with its state, memory, traffic and refused messages");
    status.callback([arguments, &exitCode] { exitCode = exitCodeOf(controlStatusCommand(*arguments)); });
    status.add_flag("--json", arguments->json, "Print JSON");
    fault.footer("Example:\n"
                 "  gossiplab-cli cluster fault --join sites.net/owner.member \\\n"
                 "    '{\"kind\": \"crash\", \"workers\": [2], \"for_s\": 5}'");
    for (CLI::App* command : {&start, &resume, &stop, &fault, &status}) {
        addJoinOptions(*command, arguments->agent);
    }
}

}  // namespace gossip::cli
