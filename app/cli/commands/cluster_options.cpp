// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/cluster.h"

#include "cli/common/number_options.h"

namespace gossip::cli {
namespace {

CLI::App& addCommand(CLI::App& parent, ClusterArguments& arguments, const std::string& name,
                     ClusterArguments::Command command, const std::string& help)
{
    return *parent.add_subcommand(name, help)->callback([&arguments, command] { arguments.chosen = command; });
}

void addDiscoveryOptions(CLI::App& command, NodeAgentOptions& agent)
{
    command.add_option("--peers", agent.peers, "Addresses of nodes, where beacons do not reach; one is enough")
        ->type_name("HOST[:PORT],...")
        ->delimiter(',')
        ->allow_extra_args(false);
    command.add_flag_callback(
        "--no-beacon", [&agent] { agent.beacon = false; }, "Neither call into the LAN nor listen to it");
    command
        .add_option("--interface", agent.interface,
                    "The network interface for beacons, and the only one that a node listens on")
        ->type_name("NAME");
}

void addJoinOptions(CLI::App& command, NodeAgentOptions& agent)
{
    command.add_option("--join", agent.memberFile, "This PC's invitation")->type_name("NAME.member")->required();
    addDiscoveryOptions(command, agent);
}

void addNetCommand(CLI::App& app, ClusterArguments& arguments)
{
    CLI::App& net =
        *app.add_subcommand("net", "Make a cluster of several PCs, and say who belongs to it")->require_subcommand(1);
    CLI::App& init =
        addCommand(net, arguments, "init", netInitCommand, "Make the owner's key and the signed list of members");
    init.add_option("FOLDER", arguments.net, "A new folder for them, such as plant.net")->required();
    init.add_option("NAMES", arguments.names, "PCs to invite at once");
    CLI::App& invite =
        addCommand(net, arguments, "invite", netInviteCommand, "Write NAME.member, to be carried to that PC by hand");
    invite.add_option("NAME", arguments.names, "What the PC is to be called")->required()->expected(1);
    invite.add_option("--roles", arguments.roles, "Of worker, observer, controller (default: all)")
        ->delimiter(',')
        ->allow_extra_args(false);
    invite.add_option("--address", arguments.address, "Where its node will be, so that nobody needs --peers")
        ->type_name("HOST[:PORT]");
    addNumberOption(invite, "--days", arguments.days, {1, 36500},
                    "A member for so long (default: until it is revoked)");
    CLI::App& revoke = addCommand(net, arguments, "revoke", netRevokeCommand, "Shut a member out, and tell the nodes");
    revoke.add_option("NAME", arguments.subject, "As it was invited")->required();
    addDiscoveryOptions(revoke, arguments.agent);
    for (CLI::App* command : {&invite, &revoke}) {
        command->add_option("--net", arguments.net, "The owner's folder (default: the only one here)")
            ->type_name("FOLDER");
    }
    net.footer("Examples:\n  gossiplab-cli net init plant.net A B\n  gossiplab-cli net invite office --roles "
               "observer\n  gossiplab-cli net revoke B");
}

void addNodeCommand(CLI::App& app, ClusterArguments& arguments)
{
    const std::string port = std::to_string(kClusterPort);
    CLI::App& node =
        addCommand(app, arguments, "node", nodeCommand, "Let this PC take part in a cluster's runs, until Ctrl-C");
    addJoinOptions(node, arguments.agent);
    node.add_option("--data", arguments.data,
                    "This PC's own pictures or table, for scenarios with a dataset.path; never sent")
        ->type_name("PATH");
    addNumberOption(node, "--port", arguments.agent.port, {0, 65535},
                    "The TCP port to listen on; 0: any (default: " + port + ")");
    node.add_option("--out", arguments.folder, "Folder for its run folders (default: runs/node-<name>)")
        ->type_name("DIR");
    node.add_flag("--resume", arguments.resume, "Go on with the unfinished run in that folder, from its checkpoint");
    addThreadsOption(node, arguments.threads, "Training threads");
    node.footer("Needs no root, and one open port: " + port +
                " (TCP; UDP for beacons).\nCtrl-C leaves the run, which goes on on the other PCs.\nA node.json beside "
                "the member file may hold data, port, interface, threads and peers; options win.\n\nExamples:\n  "
                "gossiplab-cli node --join A.member --data pictures\n  gossiplab-cli node --join B.member --peers "
                "192.168.1.20");
}

void addObserveCommand(CLI::App& app, ClusterArguments& arguments)
{
    CLI::App& observe =
        addCommand(app, arguments, "observe", observeCommand, "Record a cluster's run into the usual run folder");
    addJoinOptions(observe, arguments.agent);
    observe.add_option("--data", arguments.data, "Of runs on own data: the samples here that models are tested on")
        ->type_name("PATH");
    observe.add_option("--out", arguments.folder, "Folder for the results, new or empty (default: runs/<name>-<time>)")
        ->type_name("DIR");
    observe.add_flag("--last", arguments.last,
                     "When no run goes on, fetch the result of the last one instead of waiting");
    addThreadsOption(observe, arguments.threads, "Threads for evaluations");
    observe.add_flag("--json", arguments.json, "Print the summary as JSON");
    observe.add_flag("--quiet", arguments.quiet, "No progress on standard error");
    observe.footer(
        "Ctrl-C ends the recording, not the run.\n\nExamples:\n  gossiplab-cli observe --join plant.net/owner.member");
}

void addControlCommand(CLI::App& app, ClusterArguments& arguments)
{
    CLI::App& control = *app.add_subcommand("control", "Start, disturb and stop a cluster's runs; see who is there")
                             ->require_subcommand(1)
                             ->fallthrough();
    addJoinOptions(control, arguments.agent);
    CLI::App& start =
        addCommand(control, arguments, "start", controlStartCommand, "Run a scenario on the nodes that are there");
    start.add_option("SCENARIO", arguments.subject, "A scenario file (JSON), or the name of a shipped one")->required();
    start.add_option("--set", arguments.settings, "Change one key of the scenario; may be repeated")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    addCommand(control, arguments, "resume", controlResumeCommand, "Let a run go on that a window has paused");
    addCommand(control, arguments, "stop", controlStopCommand, "End the run on all PCs");
    addCommand(control, arguments, "fault", controlFaultCommand, "Disturb the run now")
        .add_option("JSON", arguments.subject, "As an entry of a scenario's faults")
        ->required();
    addCommand(control, arguments, "status", controlStatusCommand, "Who is there, with memory, traffic and refusals")
        .add_flag("--json", arguments.json, "Print it as JSON");
    control.footer("Examples:\n  gossiplab-cli control --join A.member start two-plants\n  gossiplab-cli control "
                   "--join A.member fault '{\"kind\": \"crash\", \"workers\": [2], \"for_s\": 5}'");
}

}  // namespace

void addClusterCommands(CLI::App& app, ClusterArguments& arguments)
{
    addNetCommand(app, arguments);
    addNodeCommand(app, arguments);
    addObserveCommand(app, arguments);
    addControlCommand(app, arguments);
}

}  // namespace gossip::cli
