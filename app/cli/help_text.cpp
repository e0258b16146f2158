// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help_text.h"

#include "cli/common/terminal_format.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <sstream>
#include <vector>

namespace gossip::cli {
namespace {

std::vector<const CLI::App*> subcommandsOf(const CLI::App& command)
{
    return command.get_subcommands([](const CLI::App*) { return true; });
}

std::string fullCommandName(const CLI::App& command)
{
    return (command.get_parent() != nullptr ? fullCommandName(*command.get_parent()) + " " : "") + command.get_name();
}

std::string usageOf(const CLI::Option& argument)
{
    const std::string name = argument.get_name(true) + (argument.get_expected_max() > 1 ? "..." : "");
    return argument.get_required() ? name : "[" + name + "]";
}

/// Formats an option's names as "  -o, --out DIR". The bash completion reads this layout.
std::string optionLabel(const CLI::Option& option)
{
    std::string label = option.get_snames().empty() ? "      " : "  -" + option.get_snames().front() + ", ";
    for (const std::string& name : option.get_lnames()) {
        label += (name == option.get_lnames().front() ? "--" : ", --") + name;
    }
    return option.get_items_expected_max() > 0 ? label + " " + option.get_type_name() : label;
}

std::string helpSection(const std::string& heading, const std::string& entries)
{
    return entries.empty() ? "" : "\n" + heading + ":\n" + entries;
}

}  // namespace

std::string helpText(const CLI::App& command)
{
    constexpr int kOptionIndent = 24;
    constexpr int kCommandIndent = 15;
    const int width = outputWidth(80);
    std::string usage = fullCommandName(command) + " [OPTIONS]";
    std::string arguments;
    std::string options;
    for (const CLI::Option* option : command.get_options()) {
        if (option->nonpositional()) {
            const std::string description = option->get_description() + (option->get_required() ? " (required)" : "");
            options += labeledText(optionLabel(*option), description, kOptionIndent, width);
        } else {
            usage += " " + usageOf(*option);
            arguments += labeledText("  " + option->get_name(true), option->get_description(), kOptionIndent, width);
        }
    }
    std::string commands;
    for (const CLI::App* each : subcommandsOf(command)) {
        commands += labeledText("  " + each->get_name(), each->get_description(), kCommandIndent, width);
    }
    std::string text = wrapWithPrefix("", command.get_description(), width) + "\n" +
                       wrapWithPrefix("Usage: ", usage + (commands.empty() ? "" : " COMMAND"), width) +
                       helpSection("Commands", commands) + helpSection("Arguments", arguments) +
                       helpSection("Options", options) + (command.get_footer().empty() ? "" : "\n");
    std::istringstream footer(command.get_footer());
    for (std::string line; std::getline(footer, line);) {
        text += line.starts_with(' ') ? line + "\n" : wrapWithPrefix("", line, width);
    }
    return text;
}

std::string commandNames(const CLI::App& command)
{
    std::string names;
    for (const CLI::App* each : subcommandsOf(command)) {
        names += (names.empty() ? "" : ", ") + each->get_name();
    }
    return names;
}

}  // namespace gossip::cli
