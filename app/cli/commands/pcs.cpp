// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "engine/remote/node/node.h"

#include <CLI/CLI.hpp>

#include <memory>

namespace gossip::cli {
namespace {

/// Removes the PC \p removed, if one is given, and lists the PCs that this one remembers. Returns the exit code.
Result<int> pcsCommand(const std::optional<std::string>& removed)
{
    if (removed) {
        GOSSIP_TRY(removeNode(*removed));
    }
    const std::optional<RememberedNodes> pcs = rememberedNodes();
    if (!pcs) {
        return printDiagnostic("This PC has not worked with other PCs yet; see gossiplab-cli help join", kExitDone);
    }
    std::string text;
    for (const std::string& name : pcs->names) {
        text += name;
        if (name == pcs->names.front()) {
            text += " (leader)";
        }
        if (name == pcs->self) {
            text += " (this PC)";
        }
        text += "\n";
    }
    return printOutput(text);
}

}  // namespace

void addPcsCommand(CLI::App& app, int& exitCode)
{
    const auto removed = std::make_shared<std::optional<std::string>>();
    CLI::App* pcs = app.add_subcommand("pcs", "List the PCs that this one works with, or remove one");
    pcs->add_option("--remove", *removed,
                    "On the leader: remove this PC, which then needs a new code to return. "
                    "An unfinished study trains again without it")
        ->type_name("NAME");
    pcs->footer("Examples:\n  gossiplab-cli pcs\n  gossiplab-cli pcs --remove Nagoya");
    pcs->callback([removed, &exitCode] { exitCode = exitCodeOf(pcsCommand(*removed)); });
}

}  // namespace gossip::cli
