// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "run_store/summary_json.h"

#include <gossip/experiment/arm_result.h>
#include <gossip/experiment/trial_result.h>
#include <gossip/metrics/derived_metrics.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// Fills the rows of an experiment from what its runs report, and aggregates them over the seeds.
namespace gossip::sweep {

/// A numeric column of the experiment's table.
struct MetricColumn {
    const char* name;
    std::optional<double> (*of)(const TrialResult&);
    std::optional<SeedStats> ArmResult::*stats = nullptr;  ///< Null if it is not aggregated.
    bool isCost = false;                                   ///< True if SweepGoal::atMost may limit it.
};

template <auto Member>
std::optional<double> columnValue(const TrialResult& row)
{
    return row.*Member;
}

inline constexpr std::array kMetricColumns = {
    MetricColumn{"time_to_target_s", columnValue<&TrialResult::timeToTargetS>, &ArmResult::timeToTargetS, true},
    MetricColumn{"bytes_to_target", columnValue<&TrialResult::bytesToTarget>, &ArmResult::bytesToTarget, true},
    MetricColumn{"messages_to_target", columnValue<&TrialResult::messagesToTarget>, &ArmResult::messagesToTarget},
    MetricColumn{"steps_to_target", columnValue<&TrialResult::stepsToTarget>, &ArmResult::stepsToTarget},
    MetricColumn{"accuracy", columnValue<&TrialResult::score>, &ArmResult::accuracy},
    MetricColumn{"validation_score", columnValue<&TrialResult::validationScore>, &ArmResult::validationScore},
    MetricColumn{"not_learned", columnValue<&TrialResult::hasNotLearned>},
    MetricColumn{"test_accuracy", columnValue<&TrialResult::testAccuracy>},
    MetricColumn{"balanced_accuracy", columnValue<&TrialResult::balancedAccuracy>},
    MetricColumn{"worker_accuracy_mean", columnValue<&TrialResult::workerAccuracyMean>, &ArmResult::workerAccuracyMean},
    MetricColumn{"worker_accuracy_min", columnValue<&TrialResult::workerAccuracyMin>, &ArmResult::workerAccuracyMin},
    MetricColumn{"local_score", columnValue<&TrialResult::localScore>, &ArmResult::localScore},
    MetricColumn{"lowest_local_score", columnValue<&TrialResult::lowestLocalScore>, &ArmResult::lowestLocalScore},
    MetricColumn{"time_s", columnValue<&TrialResult::timeS>, &ArmResult::endS},
    MetricColumn{"steps", columnValue<&TrialResult::steps>},
    MetricColumn{"messages_sent", columnValue<&TrialResult::messages>},
    MetricColumn{"bytes_sent", columnValue<&TrialResult::bytesSent>, &ArmResult::bytesSent, true},
    MetricColumn{"consensus_distance", columnValue<&TrialResult::consensusDistance>, &ArmResult::consensusDistance,
                 true},
    MetricColumn{"waited_s", columnValue<&TrialResult::waitedS>},
    MetricColumn{"waited_share", columnValue<&TrialResult::waitedShare>, &ArmResult::waitedShare, true},
    MetricColumn{"bottleneck_share", columnValue<&TrialResult::bottleneckShare>, &ArmResult::bottleneckShare},
    MetricColumn{"busiest_node_bytes", columnValue<&TrialResult::busiestNodeBytes>, &ArmResult::busiestNodeBytes},
    MetricColumn{"wall_s", columnValue<&TrialResult::wallS>}};

/// Returns the names of the columns that SweepGoal::atMost may limit.
std::vector<std::string> costNames();

/// Returns a row that has no measurements yet.
TrialResult emptyRow(const ExperimentPlan& plan, std::size_t run, TrialResult::State state);
/// Extends the row's curve and takes the latest values from \p records.
/// \param metric  The metric in which accuracy is measured.
/// \param target  Must have seen all earlier records of the run.
void addRecords(TrialResult& row, const std::vector<Record>& records, Metric metric, TargetAccuracyMonitor& target);
/// Sets everything but the curve from the summary of a run of \p scenario.
void addSummary(TrialResult& row, const io::SummaryFile& file, const Scenario& scenario);

using RowsBySeed = std::map<std::uint64_t, const TrialResult*>;
/// Aggregates the given runs of one arm, regardless of how they ended.
ArmResult aggregateArm(const std::string& protocol, const RowsBySeed& rows);

}  // namespace gossip::sweep
