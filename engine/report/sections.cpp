// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sections.h"

#include <utility>

namespace gossip::report {

double RunReportData::durationS() const
{
    return lastMetrics().timeS;
}

const MetricsRow& RunReportData::lastMetrics() const
{
    return files.records.back().metrics;
}

std::optional<RunScore> RunReportData::score() const
{
    std::optional<RunScore> found = files.summary ? finalScore(scenario(), *files.summary) : std::nullopt;
    for (auto record = files.records.rbegin(); !found && record != files.records.rend(); ++record) {
        if (record->metrics.testAccuracy) {
            Summary until;
            until.final = *record;
            found = finalScore(scenario(), until);
        }
    }
    return found;
}

Result<RunReportData> readRun(const std::string& folder)
{
    Result<RunFiles> files = readRunFolder(folder);
    GOSSIP_TRY(files);
    if (files->records.empty()) {
        return error(
            GOSSIP_TEXT("The run in %1 was interrupted before anything was recorded; there is nothing to report."),
            {folder});
    }
    GOSSIP_TRY(requireWholeRunFolder(files->scenario, folder));
    RunReportData run{.folder = folder, .files = std::move(*files), .faultImpacts = {}};
    run.summary = run.files.summary ? *run.files.summary : summarySoFar(run.files);
    run.faultImpacts = faultImpactsOf(run.files);
    run.clusterResult = readClusterResult(folder);
    return run;
}

}  // namespace gossip::report
