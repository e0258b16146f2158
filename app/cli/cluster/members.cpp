// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/members.h"
#include "cli/cluster/cluster_support.h"
#include "cli/cluster/subcommands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/shared_options.h"
#include "engine/remote/node/node_agent.h"

#include <CLI/CLI.hpp>

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the commands that manage the members.
struct MemberArguments {
    NodeAgentOptions agent;
    std::string net;                 ///< The owner's folder. If empty, the only one in the current folder is used.
    std::vector<std::string> names;  ///< The members to invite.
    std::vector<std::string> roles = {"worker"};
    std::string address;
    int days = 0;
    std::string revoked;  ///< The member to revoke.
};

Result<std::string> netFolder(const MemberArguments& arguments)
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
    return found.size() == 1
               ? Result<std::string>(found.front())
               : error("This folder contains %1 clusters; select one with --net, or create one with cluster init",
                       {std::to_string(found.size())});
}

/// Opens the owner's agent, makes a change and prints the report. Returns the exit code.
/// \param unconfirmedCode  The exit code if no node has confirmed the change.
Result<int> changeMembers(const MemberArguments& arguments, int unconfirmedCode,
                          const std::function<Result<MemberChange>(NodeAgent&)>& makeChange)
{
    const Result<std::string> folder = netFolder(arguments);
    GOSSIP_TRY(folder);
    installSignalHandlers();
    NodeAgentOptions options = arguments.agent;
    options.memberFile = ownerMemberFile(*folder);
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(options);
    const Result<MemberChange> change = agent ? makeChange(**agent) : agent.error();
    GOSSIP_TRY(change);
    const int exitCode = change->isConfirmed ? kExitDone : unconfirmedCode;
    for (const LocalizedText& line : change->report) {
        exitCode == kExitDone ? printOutput(line.str() + "\n") : printDiagnostic(line.str(), exitCode);
    }
    return exitCode;
}

void printHowToJoin(const std::string& name, const Roles& roles)
{
    const char* const command = roles.worker ? "node" : roles.observer ? "observe" : "status";
    const std::string file = defaultMemberFileName(name);
    printOutput(
        LocalizedText{"Copy %1 to its PC and run: gossiplab-cli cluster %2 --join %1\n", {file, command}}.str());
}

Result<int> inviteCommand(const MemberArguments& arguments)
{
    return changeMembers(arguments, kExitDone, [&](NodeAgent& agent) -> Result<MemberChange> {
        const std::string& name = arguments.names.front();
        const Result<Roles> roles = parseRoles(arguments.roles);
        GOSSIP_TRY(roles);
        Result<MemberChange> change =
            agent.invite({name, *roles, arguments.address, arguments.days}, defaultMemberFileName(name), notStopped);
        if (change) {
            printHowToJoin(name, *roles);
        }
        return change;
    });
}

/// A new cluster has no node that could be asked or told.
Result<int> initCommand(const CLI::App& command, const MemberArguments& arguments)
{
    if (arguments.names.empty()) {
        GOSSIP_TRY(refuseOptions(command, {"--roles"}, "applies only to the PCs that are named after the folder"));
    }
    const Result<Roles> roles = parseRoles(arguments.roles);
    const Result<void> possible = roles ? checkInitialMembers(arguments.names) : roles.error();
    GOSSIP_TRY(possible ? createCluster(arguments.net) : possible);
    printOutput(arguments.net + " contains the owner's key; keep it private. To observe and control runs, use --join " +
                ownerMemberFile(arguments.net) + "\n");
    for (const std::string& name : arguments.names) {
        GOSSIP_TRY(inviteMember(arguments.net, {name, *roles}, defaultMemberFileName(name)));
        printHowToJoin(name, *roles);
    }
    return kExitDone;
}

Result<int> revokeCommand(const MemberArguments& arguments)
{
    return changeMembers(arguments, kExitFailed,
                         [&](NodeAgent& agent) { return agent.revoke(arguments.revoked, notStopped); });
}

}  // namespace

void addMemberCommands(CLI::App& cluster, int& exitCode)
{
    const auto arguments = std::make_shared<MemberArguments>();
    CLI::App& init = *cluster.add_subcommand("init", "Create the owner's key and the signed member list");
    init.callback([&init, arguments, &exitCode] { exitCode = exitCodeOf(initCommand(init, *arguments)); });
    init.add_option("FOLDER", arguments->net, "A new folder for the cluster, such as sites.net")->required();
    init.add_option("NAMES", arguments->names, "PCs to invite right away");
    CLI::App& invite =
        *cluster.add_subcommand("invite", "Write the invitation file NAME.member, to be copied to that PC");
    invite.callback([arguments, &exitCode] { exitCode = exitCodeOf(inviteCommand(*arguments)); });
    invite.add_option("NAME", arguments->names, "A name for the PC")->required()->expected(1);
    for (CLI::App* command : {&init, &invite}) {
        command
            ->add_option("--roles", arguments->roles,
                         "Any of worker (trains), observer (receives models), controller (starts and stops runs) "
                         "(default: worker)")
            ->delimiter(',')
            ->allow_extra_args(false);
    }
    invite.add_option("--address", arguments->address, "The node's address, so that other PCs do not need --peers")
        ->type_name("HOST[:PORT]");
    addNumberOption(invite, "--days", arguments->days, {1, 36500},
                    "Days until the invitation expires (default: never)");
    CLI::App& revoke = *cluster.add_subcommand("revoke", "Remove a member; fails unless a node confirms the change");
    revoke.callback([arguments, &exitCode] { exitCode = exitCodeOf(revokeCommand(*arguments)); });
    revoke.add_option("NAME", arguments->revoked, "The member's name")->required();
    for (CLI::App* command : {&invite, &revoke}) {
        addDiscoveryOptions(*command, arguments->agent);
        command->add_option("--net", arguments->net, "The owner's folder (default: the only one in the current folder)")
            ->type_name("FOLDER");
    }
}

}  // namespace gossip::cli
