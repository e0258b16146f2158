// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <optional>
#include <string>
#include <vector>

/// Builds POSIX shell commands that reproduce a run. A command that uses --set is verified by parsing the scenario it
/// describes and comparing the result with the original.
namespace gossip {

/// Quotes \p text, if necessary, so that a shell treats it as a single word.
std::string shellQuoted(const std::string& text);

/// Formats settings (KEY=VALUE) as options for a shell: "--set a=1 --set 'b=[]'".
std::string formatSetOptions(const std::vector<std::string>& settings);

/// Returns the setting (KEY=VALUE) that schedules the faults of \p scenario.
std::string faultsSetting(const Scenario& scenario);

/// Returns the gossiplab-cli command that reproduces \p scenario from the bundled scenario of the same name, with the
/// differences passed as --set options.
/// \param command  The subcommand, such as "run" or "study".
/// \return nullopt if there is no such bundled scenario, or if the differences cannot be expressed briefly with --set.
std::optional<std::string> bundledScenarioCommand(const Scenario& scenario, const std::string& command);

/// Returns the subcommand that starts a single run of \p scenario: "run", or "run --pcs N" for a distributed scenario.
std::string startSubcommand(const Scenario& scenario);

}  // namespace gossip
