// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace CLI {
class App;
}

/// The commands of gossiplab-cli, each defined in the file of its name in commands/.
///
/// Each function adds one subcommand with its options to \p app. If the command line selects that subcommand and is
/// valid, CLI::App::parse() runs it as its last step and stores the result in \p exitCode.
namespace gossip::cli {

void addRunCommand(CLI::App& app, int& exitCode);
void addStudyCommand(CLI::App& app, int& exitCode);
void addCompareCommand(CLI::App& app, int& exitCode);
void addListCommand(CLI::App& app, int& exitCode);
void addDataCommand(CLI::App& app, int& exitCode);
void addModelsCommand(CLI::App& app, int& exitCode);
void addPredictCommand(CLI::App& app, int& exitCode);
void addExportCommand(CLI::App& app, int& exitCode);
void addGradeCommand(CLI::App& app, int& exitCode);
void addJoinCommand(CLI::App& app, int& exitCode);
void addPcsCommand(CLI::App& app, int& exitCode);
void addHelpCommand(CLI::App& app, int& exitCode);

}  // namespace gossip::cli
