// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>

#include <string>
#include <vector>

namespace gossip::race {

inline constexpr const char* kRunsHeader =
    "protocol,seed,outcome,time_s,steps,messages_sent,bytes_sent,time_to_target_s,bytes_to_target,messages_to_target,"
    "steps_to_target,waited_to_target_s,accuracy,worker_accuracy_mean,worker_accuracy_min,consensus_distance,"
    "busiest_node,busiest_node_bytes,bottleneck_node,bottleneck_share,waited_s";
inline constexpr const char* kCurvesHeader = "protocol,seed,time_s,steps,epochs,messages_sent,bytes_sent,waited_s,"
                                             "accuracy,worker_accuracy_mean,worker_accuracy_min,consensus_distance";

/// Returns the contents of race.csv: one row per run that has ended, in the given order.
std::string runsCsv(const std::vector<RaceRun>& runs);
/// Returns the contents of curves.csv: one row per evaluation.
std::string curvesCsv(const std::vector<RaceRun>& runs);

}  // namespace gossip::race
