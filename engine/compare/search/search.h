// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/compare/trial_result.h"

#include <vector>

/// The search for the settings that each variant should use (ComparisonPlan::searches).
///
/// A *point* is a variant at one exchange rate, with the learning rate and the coupling that suit that rate best.
/// *Tuning runs* find those values, and choose the point to recommend, on validation data and with seeds of their own.
/// *Result runs* then measure each point on the test data, with the seeds of the plan.
///
/// The search plans its runs in rounds. Each round follows from the results of the earlier ones alone, so every process
/// arrives at the same plan, also after an interruption. resources/docs/comparisons.md describes the rules.
namespace gossip::compare {

/// Appends the next round to \p plan, and updates its recommendations and its estimate of all runs. Returns false if
/// the search is over, and appends nothing then.
/// \param rows  One for each run of \p plan, in the same order.
bool addSearchRound(ComparisonPlan& plan, const std::vector<TrialResult>& rows);

}  // namespace gossip::compare
