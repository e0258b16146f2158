// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include <gossip/export/support_report.h>
#include <gossip/run_store/run_files.h>

namespace gossip::cli {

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

}  // namespace gossip::cli
