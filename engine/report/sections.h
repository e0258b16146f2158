// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"
#include "engine/report/report_format.h"
#include "engine/report/run_result.h"
#include "engine/run/folder/cluster_result.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/primary_metric.h"

#include <optional>
#include <string>
#include <vector>

/// Builders for the sections of a report. A section that has nothing to show is returned without blocks.
namespace gossip::report {

/// The contents of a run folder, with the values that reports derive from them.
struct RunReportData {
    std::string folder;
    RunFiles files;
    Summary summary;                      ///< For a run that has not ended, it covers the records so far.
    std::vector<FaultSpan> faultSpans;    ///< The faults and the outages of real PCs, as the run's events record them.
    std::vector<FaultSpan> randomFaults;  ///< See LineFigure::randomFaults. They are not among `faultSpans`.
    std::optional<ClusterResult> clusterResult;  ///< Set for a run on several PCs that has a result per site.

    [[nodiscard]] const Scenario& scenario() const { return files.scenario; }
    [[nodiscard]] Metric metric() const { return scenario().evaluation.metric; }
};
/// Reads a run folder. Fails if it cannot be read, has no records yet or holds only a part of a run.
Result<RunReportData> readRun(const std::string& folder);

/// Returns the headline and the key metrics.
Blocks runAnswer(const RunReportData& run);
/// Lists the metrics that runAnswer() leaves out.
Section summarySection(const RunReportData& run);
/// Shows the accuracy, the loss and the consensus distance over time, as far as the run has them.
Section curvesSection(const RunReportData& run);
/// Shows the confusion matrix of the final model, and the scores that follow from it.
Section classesSection(const RunReportData& run, const DatasetInfo& dataset);

/// The information needed to reproduce a run or a comparison.
struct ReproductionInfo {
    const Scenario& scenario;
    const DatasetInfo& dataset;
    std::string versions;
    std::string machine;
    std::string commandLine;    ///< Shell command that repeats it.
    bool isComparison = false;  ///< If true, `variantRows` list the protocols' parameters.
    double wallSeconds = 0.0;
    std::optional<double> stoppedAtS = {};  ///< When the user stopped the run, in its own time.
    /// The effective settings of the variants of a comparison, shown in place of the scenario's values. Each row has
    /// three cells: the name, the value, and the scenario key by which the row that it replaces is found.
    std::vector<Table::Row> variantRows = {};
};
/// Lists the settings, the faults and the environment, and gives the command.
Section settingsSection(const ReproductionInfo& reproduction);
/// Shows the text of the rule in \p protocol with its line numbers, or nothing for another protocol.
Section ruleSection(LocalizedText title, const ProtocolSpec& protocol);

/// The facts about a comparison that decide which limitations it has.
struct LimitationsInput {
    const Scenario& scenario;
    const RunReportData* run;  ///< The first run of the leading variant; nullptr if its run folder was not kept.
    int seeds = 1;
    std::size_t settings = 1;  ///< Number of settings from which the best one was selected.
    bool isSynthetic = false;
    bool hasFaults = false;  ///< See ComparisonPlan::hasFaults.
};
/// Warns against conclusions that the results of a comparison do not support.
Section limitationsSection(const LimitationsInput& input);

}  // namespace gossip::report
