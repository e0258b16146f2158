// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/study_progress.h"

#include "cli/scenario_file.h"
#include "cli/status_line.h"
#include "engine/core/text/format.h"
#include "engine/run/folder/summary_writer.h"

namespace gossip::cli {

std::string defaultStudyFolder(Scenario scenario)
{
    scenario.name += "-study";
    return defaultRunFolder(scenario);
}

Result<Study> withStudyProgress(StudyOptions options, bool quiet,
                                const std::function<Result<Study>(const StudyOptions&)>& run)
{
    installSignalHandlers();
    StatusLine status(quiet);
    WarningOutput warnings = WarningOutput::print;  // On several PCs, the data are loaded more than once.
    options.load = [&](const Scenario& scenario) {
        return loadData(scenario, quiet, std::exchange(warnings, WarningOutput::omit));
    };
    options.onProgress = [&status](double share) { status.show("Training: " + formatPercent(share, 0)); };
    options.shouldContinue = [] { return !stopRequested(); };
    Result<Study> study = run(options);
    status.clear();
    return study;
}

}  // namespace gossip::cli
