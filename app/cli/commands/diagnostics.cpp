// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"

#include <gossip/export/support_report.h>
#include <gossip/run_store/run_files.h>

#include <CLI/CLI.hpp>

#include <memory>
#include <string>

namespace gossip::cli {
namespace {

/// Prints the information needed for a support request. Returns the exit code.
/// \param folder  The folder of the run in question, or empty.
int diagnosticsCommand(const std::string& folder)
{
    SupportReportContext about{.folder = folder};
    if (!folder.empty()) {
        const Result<Scenario> scenario = readFolderScenario(folder);
        if (!scenario) {
            return printDiagnostic(scenario.error().str(), kExitBadInput);
        }
        about.scenario = *scenario;
    }
    return printOutput(supportReportText(about));
}

}  // namespace

void addDiagnosticsCommand(CLI::App& app, int& exitCode)
{
    const auto folder = std::make_shared<std::string>();
    CLI::App* diagnostics = app.add_subcommand(
        "diagnostics", "Print versions, system details, settings and recent log lines for a support request");
    diagnostics->add_option("FOLDER", *folder, "The run folder in question");
    diagnostics->footer("The output contains no images, and paths are shortened to their last component.");
    diagnostics->callback([folder, &exitCode] { exitCode = diagnosticsCommand(*folder); });
}

}  // namespace gossip::cli
