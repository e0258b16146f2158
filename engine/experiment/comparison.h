// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "scenario/json_document.h"

#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/trial_result.h>

#include <string>
#include <vector>

/// The plans of races and studies.
namespace gossip::sweep {

inline constexpr double kDefaultValidationShare = 0.1;

/// Returns \p first and the seeds that follow it.
std::vector<std::uint64_t> defaultSeeds(std::uint64_t first);

/// Reconstructs the plan of a race or study from the untrusted contents of experiment.json in \p folder.
Result<ExperimentPlan> readComparison(scenario::Json document, const std::string& folder);

/// Returns \p plan with the step time of \p measured in place of "measure", so that all its runs use the same one.
Result<ExperimentPlan> withMeasuredSettings(const ExperimentPlan& plan, const Scenario& measured);

/// Appends the other seeds at the chosen learning rates, once every rate has been tried. Returns false otherwise.
bool addTunedRound(ExperimentPlan& plan, const std::vector<TrialResult>& rows);

}  // namespace gossip::sweep
