// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/cluster_support.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/shared_options.h"

#include <gossip/core/string_utils.h>
#include <gossip/distributed/members.h>
#include <gossip/distributed/node_agent.h>

#include <CLI/CLI.hpp>

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the `net` command and its subcommands.
struct NetArguments {
    NodeAgentOptions agent;
    std::string net;                 ///< The owner's folder. If empty, the only one in the current folder is used.
    std::vector<std::string> names;  ///< The members to invite.
    std::vector<std::string> roles = {"worker", "observer", "controller"};
    std::string address;
    int days = 0;
    std::string revoked;  ///< The member to revoke.
};

Result<std::string> netFolder(const NetArguments& arguments)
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

int netInviteCommand(const NetArguments& arguments)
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

int netInitCommand(const NetArguments& arguments)
{
    const Result<void> possible = checkInitialMembers(arguments.names);
    if (const Result<void> made = possible ? createCluster(arguments.net) : possible; !made) {
        return printDiagnostic(made.error().str(), kExitBadInput);
    }
    printOutput(arguments.net + " holds the owner's key: keep it to yourself. Observe and control with --join " +
                ownerMemberFile(arguments.net) + "\n");
    return netInviteCommand(arguments);
}

int netRevokeCommand(const NetArguments& arguments)
{
    const Result<std::string> folder = netFolder(arguments);
    if (const Result<void> done = folder ? revokeMember(*folder, arguments.revoked) : folder.error(); !done) {
        return printDiagnostic(done.error().str(), kExitBadInput);
    }
    printOutput(arguments.revoked + " is struck from the list. Nodes let it in until one of them has heard of that.\n");
    NodeAgentOptions options = arguments.agent;
    options.memberFile = ownerMemberFile(*folder);
    return withConnectedAgent(options, [](const NodeAgent& agent) {
        return "Told: " + formatNameList(agent.status().connectedNodes()) + "\n";
    });
}

}  // namespace

void addNetCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<NetArguments>();
    CLI::App& net =
        *app.add_subcommand("net", "Make a cluster of several PCs, and say who belongs to it")->require_subcommand(1);
    CLI::App& init = *net.add_subcommand("init", "Make the owner's key and the signed list of members");
    init.callback([arguments, &exitCode] { exitCode = netInitCommand(*arguments); });
    init.add_option("FOLDER", arguments->net, "A new folder for them, such as plant.net")->required();
    init.add_option("NAMES", arguments->names, "PCs to invite at once");
    CLI::App& invite = *net.add_subcommand("invite", "Write NAME.member, to be carried to that PC by hand");
    invite.callback([arguments, &exitCode] { exitCode = netInviteCommand(*arguments); });
    invite.add_option("NAME", arguments->names, "What the PC is to be called")->required()->expected(1);
    invite.add_option("--roles", arguments->roles, "Of worker, observer, controller (default: all)")
        ->delimiter(',')
        ->allow_extra_args(false);
    invite.add_option("--address", arguments->address, "Where its node will be, so that nobody needs --peers")
        ->type_name("HOST[:PORT]");
    addNumberOption(invite, "--days", arguments->days, {1, 36500},
                    "A member for so long (default: until it is revoked)");
    CLI::App& revoke = *net.add_subcommand("revoke", "Shut a member out, and tell the nodes");
    revoke.callback([arguments, &exitCode] { exitCode = netRevokeCommand(*arguments); });
    revoke.add_option("NAME", arguments->revoked, "As it was invited")->required();
    addDiscoveryOptions(revoke, arguments->agent);
    for (CLI::App* command : {&invite, &revoke}) {
        command->add_option("--net", arguments->net, "The owner's folder (default: the only one here)")
            ->type_name("FOLDER");
    }
    net.footer("Examples:\n  gossiplab-cli net init plant.net A B\n  gossiplab-cli net invite office --roles "
               "observer\n  gossiplab-cli net revoke B");
}

}  // namespace gossip::cli
