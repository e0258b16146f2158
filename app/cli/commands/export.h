// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/run/run.h>

#include <string>

namespace CLI {
class App;
}

namespace gossip::cli {

/// Arguments of the `export` command.
struct ExportArguments {
    std::string folder;  ///< The folder of a run, race or sweep.
    std::string file;
    ModelChoice model;
    bool quiet = false;
};

void addExportCommand(CLI::App& app, ExportArguments& arguments);
/// Exports a folder to a file for another program. Returns the exit code.
int exportCommand(const ExportArguments& arguments);

void addShowCommand(CLI::App& app, std::string& file);
/// Prints the scenario from which a file was produced.
/// \return The exit code: kExitFailed if the embedded scenario has been modified.
int showCommand(const std::string& file);

}  // namespace gossip::cli
