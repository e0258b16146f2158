// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/distributed/node_agent.h>

#include <string>
#include <vector>

namespace CLI {
class App;
}

/// The commands for running on several PCs. Each returns the exit code.
namespace gossip::cli {

/// The arguments of all cluster commands (`net`, `node`, `observe` and `control`).
struct ClusterArguments {
    using Command = int (*)(const ClusterArguments&);

    Command chosen = nullptr;  ///< The command selected on the command line, or null.
    NodeAgentOptions agent;
    std::string net;                 ///< The owner's folder. If empty, the only one in the current folder is used.
    std::vector<std::string> names;  ///< Member names.
    std::vector<std::string> roles = {"worker", "observer", "controller"};
    std::string address;
    int days = 0;
    std::string data;
    std::string folder;
    int threads = 0;
    bool resume = false;
    std::string subject;  ///< The scenario, fault or member name, depending on the command.
    std::vector<std::string> settings;
    bool last = false;
    bool json = false;
    bool quiet = false;
};

void addClusterCommands(CLI::App& app, ClusterArguments& arguments);

int netInitCommand(const ClusterArguments& arguments);
int netInviteCommand(const ClusterArguments& arguments);
int netRevokeCommand(const ClusterArguments& arguments);
int nodeCommand(const ClusterArguments& arguments);
int observeCommand(const ClusterArguments& arguments);
int controlStartCommand(const ClusterArguments& arguments);
int controlStopCommand(const ClusterArguments& arguments);
int controlResumeCommand(const ClusterArguments& arguments);
int controlFaultCommand(const ClusterArguments& arguments);
int controlStatusCommand(const ClusterArguments& arguments);

}  // namespace gossip::cli
