// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/sweep_result.h>

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace gossip::sweep {

/// A metric column of sweep.csv.
struct MetricColumn {
    const char* name;
    std::optional<double> TrialResult::*metric;
    /// The matching statistics if SweepGoal::atMost may limit this metric, otherwise null.
    std::optional<SeedStats> ArmResult::*cost = nullptr;
};

inline constexpr std::array kMetricColumns = {
    MetricColumn{"time_to_target_s", &TrialResult::timeToTargetS, &ArmResult::timeToTargetS},
    MetricColumn{"bytes_to_target", &TrialResult::bytesToTarget, &ArmResult::bytesToTarget},
    MetricColumn{"test_accuracy", &TrialResult::testAccuracy},
    MetricColumn{"worker_accuracy_mean", &TrialResult::workerAccuracyMean},
    MetricColumn{"balanced_accuracy", &TrialResult::balancedAccuracy},
    MetricColumn{"bytes_sent", &TrialResult::bytesSent, &ArmResult::bytesSent},
    MetricColumn{"consensus_distance", &TrialResult::consensusDistance, &ArmResult::consensusDistance},
    MetricColumn{"waited_share", &TrialResult::waitedShare, &ArmResult::waitedShare},
    MetricColumn{"wall_s", &TrialResult::wallS}};

/// Returns the names of the columns that SweepGoal::atMost may limit.
inline std::vector<std::string> costNames()
{
    std::vector<std::string> names;
    for (const MetricColumn& column : kMetricColumns) {
        if (column.cost != nullptr) {
            names.emplace_back(column.name);
        }
    }
    return names;
}

}  // namespace gossip::sweep
