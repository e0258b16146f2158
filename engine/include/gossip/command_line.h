// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/scenario.h>

#include <optional>
#include <string>

/// Lines for a POSIX shell that do what was done once more. Each is checked by reading it back.
namespace gossip {

/// \p text as one word of a shell.
std::string shellQuoted(const std::string& text);

/// The gossiplab-cli line that runs exactly this scenario by the shipped one of its name, with what was changed as
/// --set. Nothing when there is none, or when more differs than can be said so.
/// \param command  run, or race
std::optional<std::string> shippedCommand(const Scenario& scenario, const std::string& command);

/// The same by any means: the file or shipped name with what was changed, or else the whole scenario through standard
/// input.
/// \param path  file that the scenario was opened from or saved to; may be empty
std::string commandLine(const Scenario& scenario, const std::string& path, const std::string& command);

/// The command that runs it once: "run", unless it is for several PCs.
std::string startingCommand(const Scenario& scenario);

}  // namespace gossip
