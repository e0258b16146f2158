// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/scenario_file.h"

#include <gossip/model_io/provenance.h>
#include <gossip/scenario/effective_settings.h>

#include <CLI/CLI.hpp>

#include <memory>
#include <optional>
#include <string>

namespace gossip::cli {
namespace {

/// Prints the scenario from which a file was produced.
/// \return The exit code: kExitFailed if the embedded scenario has been modified.
int showCommand(const std::string& file)
{
    const Result<Provenance> found = provenanceOf(file);
    if (!found && builtInScenarioFiles().contains(file)) {
        return printDiagnostic(file + " is a bundled scenario. To print it: gossiplab-cli run " + file + " --dry-run",
                               kExitBadInput);
    }
    if (!found) {
        return printDiagnostic(found.error().str(), kExitBadInput);
    }
    const int printed = printOutput(toEffectiveJson(found->scenario));
    const std::optional<LocalizedText> warning = provenanceWarning(*found);
    if (printed != kExitDone || !warning) {
        return printed;
    }
    const bool isChanged = found->state == Provenance::State::changed;
    return printDiagnostic(file + ": " + warning->str(), isChanged ? kExitFailed : kExitDone);
}

}  // namespace

void addShowCommand(CLI::App& app, int& exitCode)
{
    const auto file = std::make_shared<std::string>();
    CLI::App* command = app.add_subcommand("show", "Print the scenario that produced a file or run folder");
    command->add_option("FILE", *file, "A chart, table, model, trace or report written by Gossip Lab, or a run folder")
        ->required();
    command->footer(
        "Exit status: 0 success, 1 the embedded scenario has been modified, 2 the file contains no scenario.\n"
        "\n"
        "Example:\n"
        "  gossiplab-cli show accuracy.png | gossiplab-cli run -");
    command->callback([file, &exitCode] { exitCode = showCommand(*file); });
}

}  // namespace gossip::cli
