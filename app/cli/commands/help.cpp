// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/help_text.h"

#include <CLI/CLI.hpp>

#include <memory>
#include <string>

namespace gossip::cli {
namespace {

/// Prints the help of the command \p name, or the general one if that is empty. Returns the exit code.
int helpCommand(const CLI::App& app, const std::string& name)
{
    const auto found = app.get_subcommands([&name](const CLI::App* each) { return each->get_name() == name; });
    if (found.empty() && !name.empty()) {
        return printDiagnostic("Unknown command \"" + name + "\"; see gossiplab-cli help", kExitBadInput);
    }
    return printOutput(helpText(found.empty() ? app : *found.front()));
}

}  // namespace

void addHelpCommand(CLI::App& app, int& exitCode)
{
    const auto name = std::make_shared<std::string>();
    CLI::App* help = app.add_subcommand("help", "Show the help for a command");
    help->add_option("COMMAND", *name, "A command, such as run");
    help->callback([&app, name, &exitCode] { exitCode = helpCommand(app, *name); });
}

}  // namespace gossip::cli
