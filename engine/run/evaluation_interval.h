// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"

#include <optional>

namespace gossip {

/// The evaluation interval of a run on several PCs, where each evaluation moves models over the real network, and of a
/// workload without data, unless the scenario sets one [s].
inline constexpr double kFixedEvaluationIntervalS = 2.0;

/// Returns the time between evaluations that applies after the record \p latest [s]. Unless `evaluation.every_s` sets
/// it, it is a round number that gives the run 40 to 60 evaluations at its pace so far. On the simulated clock it
/// depends only on the scenario and the record, so it is reproducible.
/// \param lastCostS  How long the latest evaluation took on the live clock. Long live runs are evaluated every second
/// for those who watch them, as long as that is a small share of the work.
double evaluationIntervalS(const Scenario& scenario, const MetricsRow& latest, double lastCostS);

}  // namespace gossip
