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
    std::optional<double> SweepRow::*metric;
    /// The matching statistics if SweepGoal::atMost may limit this metric, otherwise null.
    std::optional<SeedStats> SweepSetting::*cost = nullptr;
};

inline constexpr std::array kMetricColumns = {
    MetricColumn{"time_to_target_s", &SweepRow::timeToTargetS, &SweepSetting::timeToTargetS},
    MetricColumn{"bytes_to_target", &SweepRow::bytesToTarget, &SweepSetting::bytesToTarget},
    MetricColumn{"test_accuracy", &SweepRow::testAccuracy},
    MetricColumn{"worker_accuracy_mean", &SweepRow::workerAccuracyMean},
    MetricColumn{"balanced_accuracy", &SweepRow::balancedAccuracy},
    MetricColumn{"bytes_sent", &SweepRow::bytesSent, &SweepSetting::bytesSent},
    MetricColumn{"consensus_distance", &SweepRow::consensusDistance, &SweepSetting::consensusDistance},
    MetricColumn{"waited_share", &SweepRow::waitedShare, &SweepSetting::waitedShare},
    MetricColumn{"wall_s", &SweepRow::wallS}};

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
