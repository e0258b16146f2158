// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/help_text.h"

#include <CLI/CLI.hpp>

#include <memory>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

/// Prints the help of the command that \p names lead to, such as {"cluster", "invite"}. Returns the exit code.
int helpCommand(const CLI::App& app, const std::vector<std::string>& names)
{
    const CLI::App* command = &app;
    for (const std::string& name : names) {
        const auto found = command->get_subcommands([&name](const CLI::App* each) { return each->get_name() == name; });
        if (found.empty()) {
            return printDiagnostic("Unknown command \"" + name + "\"; see gossiplab-cli help", kExitBadInput);
        }
        command = found.front();
    }
    return printOutput(helpText(*command));
}

}  // namespace

void addHelpCommand(CLI::App& app, int& exitCode)
{
    const auto names = std::make_shared<std::vector<std::string>>();
    CLI::App* help = app.add_subcommand("help", "Show the help for a command");
    help->add_option("COMMAND", *names, "A command, such as run or cluster invite");
    help->callback([&app, names, &exitCode] { exitCode = helpCommand(app, *names); });
}

}  // namespace gossip::cli
