// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/help_text.h"
#include "engine/core/platform/process.h"
#include "engine/learning/nn/versions.h"

#include <CLI/CLI.hpp>

#include <exception>
#include <sstream>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

/// Describes a usage error. CLI11 would not name an unknown command, and lists unexpected arguments backward.
std::string usageErrorText(const CLI::App& app, const CLI::ParseError& stop)
{
    const std::vector<std::string> extra = app.remaining(true);
    if (app.get_subcommands().empty() && !extra.empty()) {
        return "Unknown command or option \"" + extra.front() + "\" (commands: " + commandNames(app) + ")";
    }
    if (stop.get_exit_code() != int(CLI::ExitCodes::ExtrasError) || extra.empty()) {
        return stop.what();
    }
    std::string text = extra.size() > 1 ? "Unexpected arguments:" : "Unexpected argument:";
    for (const std::string& argument : extra) {
        text += " " + argument;
    }
    return text;
}

/// Handles a command line that CLI11 did not run: a request for the help or the version, or a usage error. Returns the
/// exit code.
int printParseOutcome(const CLI::App& app, const CLI::ParseError& stop)
{
    if (stop.get_exit_code() == int(CLI::ExitCodes::Success)) {
        std::ostringstream output;
        app.exit(stop, output, output);
        return printOutput(output.str());
    }
    std::string text = usageErrorText(app, stop) + "; see gossiplab-cli help";
    const std::vector<CLI::App*> chosen = app.get_subcommands();
    if (!chosen.empty()) {
        text += " " + chosen.front()->get_name();
    }
    return printDiagnostic(text, kExitBadInput);
}

/// Parses the command line and runs the command that it names. Returns the exit code.
int dispatch(int argc, char** argv)
{
    CLI::App app("Run, compare and evaluate decentralized (gossip) training", "gossiplab-cli");
    // Commands inherit both settings, so these must come first.
    app.set_help_flag("-h,--help", "Show this help and exit");
    app.formatter_fn(
        [](const CLI::App* command, const std::string&, CLI::AppFormatMode) { return helpText(*command); });
    int exitCode = kExitDone;
    addStudyCommand(app, exitCode);
    addRunCommand(app, exitCode);
    addCompareCommand(app, exitCode);
    addListCommand(app, exitCode);
    addDataCommand(app, exitCode);
    addModelsCommand(app, exitCode);
    addPredictCommand(app, exitCode);
    addExportCommand(app, exitCode);
    addGradeCommand(app, exitCode);
    addJoinCommand(app, exitCode);
    addPcsCommand(app, exitCode);
    addHelpCommand(app, exitCode);
    app.set_version_flag("-V,--version", versions())->description("Show the version and exit");
    app.require_subcommand(1);
    app.footer("Examples:\n"
               "  gossiplab-cli study our-images\n"
               "  gossiplab-cli list scenarios\n"
               "  gossiplab-cli run two-plants\n"
               "  gossiplab-cli help run");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& stop) {
        return printParseOutcome(app, stop);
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
