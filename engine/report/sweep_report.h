// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/sections.h"

#include <gossip/experiment/experiment.h>
#include <gossip/experiment/sweep_labels.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// The parts of a sweep report.
namespace gossip::report {

/// The contents of a sweep folder, with its settings ranked.
struct SweepReportData {
    ExperimentOutcome sweep;
    std::vector<ArmResult> settings;          ///< The result of sweepSettings().
    std::vector<SweepDimension> differences;  ///< The result of sweepDimensions().
    /// Indices into `settings`, ranked by the sweep's objective; settings that violate its constraints come last. A
    /// setting is omitted if it differs from another only in parameters that its protocol ignores.
    std::vector<std::size_t> order;
    std::size_t withinLimits = 0;      ///< Number of entries of `order` that satisfy the constraints.
    Scenario scenario;                 ///< Scenario of the best setting.
    std::optional<RunReportData> run;  ///< The best setting's run with the first seed, if its folder was kept.

    [[nodiscard]] const ExperimentPlan& plan() const { return sweep.plan; }
    [[nodiscard]] const Trial& runOf(std::size_t settingIndex) const { return plan().runs[settings[settingIndex].run]; }
    [[nodiscard]] std::size_t settingCount() const;
    /// Returns a text argument that Document::names explains.
    [[nodiscard]] LocalizedText nameOf(std::size_t settingIndex) const;
};
/// Reads a sweep folder. Fails if no run has finished yet.
Result<SweepReportData> readSweepReportData(const std::string& folder);
/// Returns the folder of the run that the sweep report shows.
std::string bestRunFolder(const SweepReportData& view, const std::string& folder);

/// Describes how a report presents one metric that a sweep can optimize.
struct SweepMetricInfo {
    SweepMeasure measure;
    LocalizedText title;  ///< Title of a figure that shows all settings.
    LocalizedText axis;
    LocalizedText (*value)(double);
    double unit = 1.0;  ///< Values are divided by this for the axis.
};

/// Returns the metrics of the scenario's workload: time, traffic and accuracy for training, or else the consensus
/// distance.
std::vector<SweepMetricInfo> sweepMetricsFor(const Scenario& scenario);
/// Returns a setting's metric over its seeds. Returns nullopt if any seed has no value because it missed the target
/// accuracy, as the mean of the other seeds would be too optimistic.
std::optional<SeedStats> settingStats(const SweepReportData& view, std::size_t settingIndex,
                                      const SweepMetricInfo& measure);
/// Returns the text shown in place of a missing metric, such as "2 of 3 seeds" or "not reached".
LocalizedText missingMetricText(const std::optional<SeedStats>& figure, int runs);
/// Returns the formatted mean, such as "21.0 s", or else missingMetricText().
LocalizedText settingMetricText(const SweepReportData& view, std::size_t settingIndex, const SweepMetricInfo& measure);

LocalizedText conditionsOf(const SweepReportData& view);
LocalizedText questionOf(const SweepReportData& view);
std::vector<KeyMetric> factsOf(const SweepReportData& view);
Section measuresOf(const SweepReportData& view);
std::vector<Table::Row> sweptParameterRows(const SweepReportData& view);  ///< The rows for ReproductionInfo::sweptRows.

}  // namespace gossip::report
