// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/race_result.h>
#include <gossip/metrics/records.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// The results of a sweep's runs and the conclusions drawn from them.
namespace gossip {

/// The metrics of one ended run: a row of sweep.csv. A metric is nullopt if the run does not have it.
struct TrialResult {
    std::size_t run = 0;  ///< Index into ExperimentPlan::runs.
    RunState outcome = RunState::finished;
    std::optional<double> score;            ///< Summary::score
    std::optional<double> validationScore;  ///< Summary::validationScore
    std::optional<double> timeToTargetS;
    std::optional<double> bytesToTarget;
    std::optional<double> testAccuracy;
    std::optional<double> workerAccuracyMean;
    std::optional<double> balancedAccuracy;
    std::optional<double> bytesSent;
    std::optional<double> consensusDistance;
    std::optional<double> waitedShare;  ///< Fraction of the run's time spent waiting, averaged over the workers.
    std::optional<double> wallS;  ///< Real time. This is the only metric that depends on the computer and its load.
};

/// Parses a run's summary.json into a row; TrialResult::run is left at 0. Returns nullopt if the text is not a summary,
/// or if the run was stopped by the user or by a write error.
std::optional<TrialResult> parseSweepRow(const std::string& summaryJson);

/// Returns the contents of sweep.csv.
/// \param rows  In the order of the plan.
std::string sweepCsv(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// The runs that are one protocol's results in a race or study. The runs that lost the tuning are not among them.
struct ChosenTrials {
    std::string protocol;
    std::optional<double> learningRate;  ///< Unset if the plan does not tune. The first rate until `isTuned`.
    bool isTuned = false;                ///< True once every protocol has tried every rate.
    /// Indices into ExperimentPlan::runs, in the order of the seeds. They need not have ended. Until `isTuned`, a plan
    /// that tunes has only the first seed.
    std::vector<std::size_t> runs;
};

/// Returns one entry per protocol of a race or study, in the order of the plan. The rate with the best validation score
/// is chosen. Diverged runs come last, and ties and missing scores go to the earliest rate.
std::vector<ChosenTrials> chosenTrials(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// The results of one setting (protocol and values), aggregated over its seeds. A metric is nullopt if no seed has it.
struct ArmResult {
    std::size_t run = 0;  ///< Index of its first run in ExperimentPlan::runs.
    int runs = 0;         ///< Number of its runs that have ended.
    int reached = 0;      ///< Number of those that reached the target accuracy.
    std::optional<SeedStats> timeToTargetS;
    std::optional<SeedStats> bytesToTarget;
    std::optional<SeedStats> accuracy;  ///< Final accuracy in the scenario's `evaluation.metric`.
    std::optional<SeedStats> bytesSent;
    std::optional<SeedStats> consensusDistance;
    std::optional<SeedStats> waitedShare;
};

/// Aggregates the rows by setting, in the order of the plan. With halving, only the newest round is included, because
/// earlier rounds ran for a shorter time.
std::vector<ArmResult> sweepSettings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// Returns the conclusions as sentences for users: the best setting in each measure with its variation over the seeds.
/// For the goal's measure, they also say how reliable the ranking is and whether the best value lies at the edge of the
/// tested range.
std::vector<LocalizedText> sweepFindings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// Returns the index in \p settings of the best setting by the plan's goal, or nullopt if no setting has a result
/// within the goal's limits.
std::optional<std::size_t> bestSetting(const ExperimentPlan& plan, const std::vector<ArmResult>& settings);

/// Returns the Pareto front over time to target, traffic to target and final accuracy, as indices into \p settings,
/// fastest first. Settings that missed the target with any seed are excluded.
std::vector<std::size_t> sweepParetoFront(const std::vector<ArmResult>& settings);

/// Returns the rows and findings as one JSON document.
std::string sweepResultJson(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

}  // namespace gossip
