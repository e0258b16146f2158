// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/cluster/cluster_support.h"
#include "cli/cluster/subcommands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/catalog/catalog.h"
#include "engine/core/spec/data_path.h"
#include "engine/remote/node/node_agent.h"

#include <CLI/CLI.hpp>

#include <filesystem>
#include <memory>
#include <string>

namespace gossip::cli {
namespace {

/// Arguments of the `node` command.
struct NodeArguments {
    NodeAgentOptions agent;
    std::string data;
    std::string corrections;
    std::string folder;
    int threads = 0;
    bool resume = false;
};

Result<int> nodeCommand(const NodeArguments& arguments)
{
    NodeAgentOptions options = arguments.agent;
    NodeOptions node{.dataPath = arguments.data.empty() ? "" : std::filesystem::absolute(arguments.data).string(),
                     .corrections = absolutePath(arguments.corrections, "."),
                     .folder = arguments.folder,
                     .threads = arguments.threads,
                     .resume = arguments.resume,
                     .load =
                         [shownFor = std::string()](const Scenario& scenario) mutable {
                             // The runs of a study have one name, and would all repeat the same questions and warnings.
                             const bool isNew = std::exchange(shownFor, scenario.name) != scenario.name;
                             return loadData(scenario, false, isNew ? DataWarnings::print : DataWarnings::omit);
                         },
                     .notify = [](const LocalizedText& news) { printDiagnostic(news.str(), kExitDone); },
                     .shouldContinue = notStopped,
                     .outline = datasets::outline};
    GOSSIP_TRY(applyNodeConfigFile(options, node));
    if (std::error_code ignored; !node.dataPath.empty() && !std::filesystem::exists(node.dataPath, ignored)) {
        return printDiagnostic("This PC's data: there is no folder or file " + node.dataPath, kExitBadInput);
    }
    limitThreadBudget(node.threads);  // The number may come from node.json.
    installSignalHandlers();
    options.port = options.port.value_or(kClusterPort);
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(options);
    GOSSIP_TRY(agent);
    const ClusterStatus status = (*agent)->status();
    printOutput(status.self + " of " + status.name + " listens on port " + std::to_string(status.port) + "\n");
    node.folder = node.folder.empty() ? "runs/node-" + status.self : node.folder;
    const Result<void> served = (*agent)->serve(node);
    return served ? kExitDone : printDiagnostic(served.error().str(), kExitBadInput);
}

}  // namespace

void addNodeCommand(CLI::App& cluster, int& exitCode)
{
    const auto arguments = std::make_shared<NodeArguments>();
    const std::string port = std::to_string(kClusterPort);
    CLI::App& node = *cluster.add_subcommand("node", "Run this PC as a node of a cluster until Ctrl-C");
    node.callback([arguments, &exitCode] { exitCode = exitCodeOf(nodeCommand(*arguments)); });
    addJoinOptions(node, arguments->agent);
    node.add_option("--data", arguments->data,
                    "This PC's images or table, for scenarios with a dataset.path; the data is never sent")
        ->type_name("PATH");
    node.add_option("--corrections", arguments->corrections,
                    "The corrections.csv of a study of this PC's data; only the number of corrections is sent")
        ->type_name("FILE")
        ->check(CLI::ExistingFile);
    addNumberOption(node, "--port", arguments->agent.port, {0, 65535},
                    "TCP port to listen on, or 0 for any free port (default: " + port + ")");
    addOutOption(node, arguments->folder, "Folder for this node's runs and audit.jsonl (default: runs/node-<name>)");
    node.add_flag("--resume", arguments->resume, "Resume the unfinished run in that folder from its checkpoint");
    addThreadsOption(node, arguments->threads, "Number of training threads");
    node.footer(
        "A node needs no root privileges and one open port: " + port +
        " (TCP, and UDP for discovery). Ctrl-C leaves the run, which continues on the other PCs.\n\nA node.json next "
        "to the invitation file may set data, port, interface, threads, peers and policy; options take precedence. "
        "The policy limits what other members can make this PC do: controllers, min_batch, min_steps, columns, "
        "label_columns, memory_mb and share_lone_model.\n\nModel parameters are sent to other PCs and can reveal "
        "information about the "
        "data. There is "
        "no differential privacy.\n\nExamples:\n  "
        "gossiplab-cli cluster node --join A.member --data images\n  gossiplab-cli cluster node --join B.member "
        "--peers "
        "192.168.1.20");
}

}  // namespace gossip::cli
