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

/// The share of the threads' time that evaluations may take from a live run, unless the scenario sets their interval.
inline constexpr double kMaxEvaluationShare = 0.08;

/// Returns the time from the start of one evaluation to that of the next which keeps them within kMaxEvaluationShare
/// [s], or 0 if that limit does not apply.
/// \param costS  The CPU time of the first of them, divided by the number of threads.
double affordableIntervalS(const Scenario& scenario, double costS);

/// Returns the time between evaluations that applies after the record \p latest [s]. Unless `evaluation.every_s` sets
/// it, it is a round number that gives the run 40 to 60 evaluations at its pace so far. On the simulated clock it
/// depends only on the scenario and the record, so it is reproducible.
/// Long live runs are evaluated every second, so that they can be watched, but none more often than it can afford.
/// \param lastCostS  The cost of the latest evaluation; see affordableIntervalS().
double evaluationIntervalS(const Scenario& scenario, const MetricsRow& latest, double lastCostS);

/// Like evaluationIntervalS(), for a run of a search, whose length nobody knows in advance. It is a tenth of the time
/// so far, but at least what the workers need for three steps, so that all protocols are timed about equally well.
double searchIntervalS(const Scenario& scenario, const MetricsRow& latest);

}  // namespace gossip
