// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sections.h"

#include "engine/run/metrics/derived_metrics.h"

#include <algorithm>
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

RunPage RunReportData::page() const
{
    if (files.summary) {
        return runPage(scenario(), *files.summary, inspection);
    }
    Summary soFar;
    soFar.outcome = RunState::running;
    soFar.final = files.records.back();
    soFar.target = targetAccuracy();
    soFar.usedValidation = hasValidationScores(files.records);
    if (const std::optional<RunScore> latest = score()) {
        soFar.score = latest->value;
    }
    TargetAccuracyMonitor monitor(scenario());
    for (const Record& record : files.records) {
        monitor.add(record);
    }
    if (const std::optional<MetricsRow> reached = monitor.reached()) {
        soFar.timeToTargetS = reached->timeS;
        soFar.bytesToTarget = reached->bytesSent;
    }
    return runPage(scenario(), soFar);
}

RunPage runPageSoFar(RunFiles files)
{
    for (Record& record : files.records) {  // The model that is exported now is newer than any that was recorded.
        record.metrics.averagedAccuracy = record.metrics.averagedBalancedAccuracy = std::nullopt;
    }
    RunReportData run;
    run.files = std::move(files);
    return run.page();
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
    RunReportData run{
        .folder = folder, .files = std::move(*files), .inspection = readInspection(folder), .faultImpacts = {}};
    run.faultImpacts = faultImpactsOf(run.files);
    run.clusterResult = readClusterResult(folder);
    return run;
}

}  // namespace gossip::report
