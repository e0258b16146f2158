// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/sweep_result.h>

#include <cstddef>
#include <string>
#include <vector>

/// Successive halving (Jamieson and Talwalkar 2016; the rounds of ASHA, Li et al. 2020) with a reduction factor of 3.
/// All settings run for a ninth of the scenario's stop limits, and the best third of them for a third. The best third
/// of those run to the end, with every seed.
namespace gossip::sweep {

/// Returns the fraction of the scenario's stop limits for which the runs of \p round (counted from 0) last.
double roundFraction(int round);
/// Returns the keys of the stop limits that the scenario sets. Each round has its own values for them.
std::vector<std::string> stopLimitKeys(const StopSpec& stop);
/// Returns the values of stopLimitKeys() in \p round, as JSON texts.
std::vector<std::string> stopLimitValues(const StopSpec& stop, int round);

/// Returns how many settings the first round can have within a budget of \p budgetRuns full-length runs.
std::size_t initialSettingCount(int budgetRuns, std::size_t seeds);
/// Returns the cost of all rounds, in full-length runs, when the first round has \p initialSettings settings.
double workOfAllRounds(std::size_t initialSettings, std::size_t seeds);
/// Returns the number of runs in all rounds when the first round has \p initialSettings settings.
std::size_t runsOfAllRounds(std::size_t initialSettings, std::size_t seeds);

/// Appends the runs of the next round to the plan. All runs of the plan must have ended; a run without a row cannot
/// advance.
/// \return False if no round follows.
bool addRound(ExperimentPlan& plan, const std::vector<TrialResult>& rows);
/// Returns true if every run has ended and no further round follows.
bool isComplete(ExperimentPlan plan, const std::vector<TrialResult>& rows);

}  // namespace gossip::sweep
