// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help_text.h"

#include "cli/common/terminal_format.h"
#include "engine/core/text/string_utils.h"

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

/// Returns a name such as "gossiplab-cli run".
std::string fullCommandName(const CLI::App& command)
{
    if (command.get_parent() == nullptr) {
        return command.get_name();
    }
    return fullCommandName(*command.get_parent()) + " " + command.get_name();
}

/// Formats a positional argument for the usage line, such as "FILES..." or "[ID]".
std::string usageOf(const CLI::Option& argument)
{
    std::string name = argument.get_name(true);
    if (argument.get_expected_max() > 1) {
        name += "...";
    }
    if (argument.get_required()) {
        return name;
    }
    return "[" + name + "]";
}

/// Formats an option's names as "  -o, --out DIR". The bash completion reads this layout.
std::string optionLabel(const CLI::Option& option)
{
    std::string label = "      ";
    if (!option.get_snames().empty()) {
        label = "  -" + option.get_snames().front() + ", ";
    }
    std::vector<std::string> longNames;
    for (const std::string& name : option.get_lnames()) {
        longNames.push_back("--" + name);
    }
    label += commaSeparated(longNames);
    const bool takesValue = option.get_items_expected_max() > 0;
    if (takesValue) {
        label += " " + option.get_type_name();
    }
    return label;
}

std::string optionDescription(const CLI::Option& option)
{
    if (option.get_required()) {
        return option.get_description() + " (required)";
    }
    return option.get_description();
}

std::string helpSection(const std::string& heading, const std::string& entries)
{
    if (entries.empty()) {
        return {};
    }
    return "\n" + heading + ":\n" + entries;
}

/// Wraps each line of \p footer as a paragraph, but leaves the indented examples whole.
std::string helpFooter(const std::string& footer, int width)
{
    if (footer.empty()) {
        return {};
    }
    std::string text = "\n";
    std::istringstream lines(footer);
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with(' ')) {
            text += line + "\n";
        } else {
            text += wrapWithPrefix("", line, width);
        }
    }
    return text;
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
            options += labeledText(optionLabel(*option), optionDescription(*option), kOptionIndent, width);
        } else {
            usage += " " + usageOf(*option);
            arguments += labeledText("  " + option->get_name(true), option->get_description(), kOptionIndent, width);
        }
    }
    std::string commands;
    for (const CLI::App* each : subcommandsOf(command)) {
        commands += labeledText("  " + each->get_name(), each->get_description(), kCommandIndent, width);
    }
    if (!commands.empty()) {
        usage += " COMMAND";
    }

    std::string text = wrapWithPrefix("", command.get_description(), width) + "\n";
    text += wrapWithPrefix("Usage: ", usage, width);
    text += helpSection("Commands", commands);
    text += helpSection("Arguments", arguments);
    text += helpSection("Options", options);
    return text + helpFooter(command.get_footer(), width);
}

std::string commandNames(const CLI::App& command)
{
    std::vector<std::string> names;
    for (const CLI::App* each : subcommandsOf(command)) {
        names.push_back(each->get_name());
    }
    return commaSeparated(names);
}

}  // namespace gossip::cli
