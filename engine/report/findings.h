// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/scores/statistics.h"
#include "engine/report/fault_impact.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Functions that interpret metrics as sentences for a report. They are pure functions and read no files.
namespace gossip::report {

/// States whether faults slowed down the unaffected workers. Returns nullopt if there were no faults or their impact
/// could not be measured.
std::optional<LocalizedText> describeFaults(const std::vector<FaultImpact>& effects);
/// Describes one fault's impact on the unaffected workers for a table cell, such as "did not wait".
std::optional<LocalizedText> describeFaultImpact(const FaultImpact& effect);

/// The replica that sent and received the most messages.
struct BusiestReplica {
    int replica = 0;
    double share = 0.0;  ///< Fraction of all messages that this replica sent or received.
};
/// States whether the busiest replica is a bottleneck.
LocalizedText describeBusiestReplica(const BusiestReplica& busiest, int replicas, const Scenario& scenario);

/// States the 95 % confidence interval of a score that was measured on the given number of test images.
LocalizedText describeSampleSize(Metric metric, std::uint64_t images, const ConfidenceInterval& interval);
/// States what the number of seeds implies about run-to-run variance.
LocalizedText describeSeedCount(int seeds);

}  // namespace gossip::report
