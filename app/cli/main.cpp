// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"

#include <gossip/core/process.h>
#include <gossip/nn/versions.h>

#include <CLI/CLI.hpp>

#include <exception>
#include <sstream>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

std::string commandNames(const CLI::App& app)
{
    std::string names;
    for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; })) {
        names += (names.empty() ? "" : ", ") + command->get_name();
    }
    return names;
}

int dispatch(int argc, char** argv)
{
    CLI::App app("Gossip Lab on the command line: workers that learn together by gossip, without a server",
                 "gossiplab-cli");
    int exitCode = kExitDone;
    addStudyCommand(app, exitCode);
    addRunCommand(app, exitCode);
    addRaceCommand(app, exitCode);
    addSweepCommand(app, exitCode);
    addListCommand(app, exitCode);
    addCostCommand(app, exitCode);
    addReportCommand(app, exitCode);
    addDataCommand(app, exitCode);
    addPredictCommand(app, exitCode);
    addExportCommand(app, exitCode);
    addShowCommand(app, exitCode);
    addLessonCommand(app, exitCode);
    addNetCommand(app, exitCode);
    addNodeCommand(app, exitCode);
    addObserveCommand(app, exitCode);
    addControlCommand(app, exitCode);
    addDiagnosticsCommand(app, exitCode);
    app.set_version_flag("--version", versions());
    app.require_subcommand(1);
    app.footer("Examples:\n  gossiplab-cli study our-images\n  gossiplab-cli run two-plants\n  gossiplab-cli list "
               "datasets\n  gossiplab-cli run --help");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& stop) {
        if (stop.get_exit_code() == int(CLI::ExitCodes::Success)) {
            std::ostringstream output;  // --help, --version
            app.exit(stop, output, output);
            return printOutput(output.str());
        }
        const std::vector<std::string> extra = app.remaining();
        // Name the unknown command; CLI11 would only say that a subcommand is required.
        const bool noCommand = app.get_subcommands().empty() && !extra.empty();
        const std::string sentence =
            noCommand ? "\"" + extra.front() + "\" is neither a command (" + commandNames(app) + ") nor an option"
                      : stop.what();
        return printDiagnostic(sentence + "; see gossiplab-cli --help", kExitBadInput);
    }
    return exitCode;
}

}  // namespace
}  // namespace gossip::cli

int main(int argc, char** argv)
{
    gossip::prepareProcess();
    try {
        return gossip::cli::dispatch(argc, argv);
    } catch (const std::exception& unexpected) {
        return gossip::cli::printDiagnostic(unexpected.what(), gossip::cli::kExitFailed);
    }
}
