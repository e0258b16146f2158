// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace CLI {
class App;
}

/// The subcommands of `cluster`. These functions work like those in cli/commands.h.
namespace gossip::cli {

/// Adds `init`, `invite` and `revoke`.
void addMemberCommands(CLI::App& cluster, int& exitCode);
void addNodeCommand(CLI::App& cluster, int& exitCode);
void addObserveCommand(CLI::App& cluster, int& exitCode);
/// Adds `start`, `resume`, `stop`, `fault` and `status`.
void addControlCommands(CLI::App& cluster, int& exitCode);

}  // namespace gossip::cli
