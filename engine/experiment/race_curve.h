// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>
#include <gossip/metrics/derived_metrics.h>

#include <vector>

namespace gossip::race {

/// Appends the evaluations in \p records to the run's accuracy curve, and notes where the target accuracy was reached.
/// \param metric  The metric in which accuracy is measured.
/// \param goal  Must have seen all earlier records of the run.
void appendToCurve(const std::vector<Record>& records, Metric metric, TargetAccuracyMonitor& goal, RaceRun& run);

}  // namespace gossip::race
