// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/fault_impact.h"
#include "engine/report/report.h"
#include "engine/report/report_format.h"
#include "engine/report/run_result.h"
#include "engine/run/folder/cluster_result.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Builders for the sections of a report. A section that has nothing to show is returned without blocks.
namespace gossip::report {

/// The contents of a run folder, with the values that reports derive from them.
struct RunReportData {
    std::string folder;
    RunFiles files;
    std::vector<FaultImpact> faultImpacts;
    std::optional<ClusterResult> clusterResult = {};  ///< Set for a run on several PCs that has a result per site.
    Summary summary = {};                             ///< For a run that has not ended, it covers the records so far.

    [[nodiscard]] const Scenario& scenario() const { return files.scenario; }
    [[nodiscard]] bool isTraining() const { return scenario().workload == Workload::training; }
    /// 0 if the run has no target.
    [[nodiscard]] double targetAccuracy() const { return isTraining() ? scenario().effectiveTargetAccuracy() : 0.0; }
    [[nodiscard]] double durationS() const;
    [[nodiscard]] Metric metric() const { return scenario().evaluation.metric; }
    /// Returns the run's result or, if it did not end with an evaluation, the latest score.
    [[nodiscard]] std::optional<RunScore> score() const;
    [[nodiscard]] const MetricsRow& lastMetrics() const;  ///< Metrics of the last record; there is always at least one.
};
/// Reads a run folder. Fails if it cannot be read, has no records yet or holds only a part of a run.
Result<RunReportData> readRun(const std::string& folder);

// Parts of a run report.
void addAnswer(const RunReportData& run, Blocks& blocks);  ///< Appends the headline and the key metrics.
Section metricsSection(const RunReportData& run);
Section faultsSection(const RunReportData& run);
/// Puts singlePcTestNote() at the top of a section with test results, if it applies to the run.
Section withSinglePcNote(Section section, const RunReportData& run);

// Parts of both run and comparison reports.
std::vector<FaultSpan> faultSpansOf(const RunReportData& run);
Section exchangesSection(const std::vector<RunReportData>& runs);
/// Describes the model's misclassifications.
Section errorsSection(const RunReportData& run, const Options& options);

/// The information needed to reproduce an experiment.
struct ReproductionInfo {
    const Scenario& scenario;
    std::string datasetLabel;  ///< Display name of the dataset.
    std::string versions;
    std::string machine;
    std::string commandLine;  ///< Shell command that repeats the experiment.
    bool isSingleProtocol = true;
    double wallSeconds = 0.0;
    /// The effective settings of the arms of a comparison, shown in place of the scenario's values.
    std::vector<Table::Row> armRows = {};
};
Section settingsSection(const ReproductionInfo& making);

/// The input of the section on limitations, which warns against conclusions that the results do not support.
struct LimitationsInput {
    const Scenario& scenario;
    const RunReportData* run;  ///< The run whose model is shown; nullptr if its run folder was not kept.
    int seeds = 1;
    std::size_t settings = 1;  ///< Number of settings from which the best one was selected.
    bool isSynthetic = false;
};
Section limitationsSection(const LimitationsInput& reach);

}  // namespace gossip::report
