// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/cluster/subcommands.h"

#include <CLI/CLI.hpp>

namespace gossip::cli {

void addClusterCommand(CLI::App& app, int& exitCode)
{
    CLI::App& cluster = *app.add_subcommand("cluster", "Train on several PCs");
    addMemberCommands(cluster, exitCode);
    addNodeCommand(cluster, exitCode);
    addControlCommands(cluster, exitCode);
    addObserveCommand(cluster, exitCode);
    cluster.require_subcommand(1);
    cluster.footer("Examples:\n"
                   "  gossiplab-cli cluster init sites.net A B\n"
                   "  gossiplab-cli cluster node --join A.member\n"
                   "  gossiplab-cli cluster start --join sites.net/owner.member two-plants\n"
                   "  gossiplab-cli cluster observe --join sites.net/owner.member");
}

}  // namespace gossip::cli
