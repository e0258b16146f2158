// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/arm_result.h>
#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/trial_result.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// The conclusions that are drawn from a sweep's runs.
namespace gossip {

/// Aggregates the rows by setting, in the order of the plan.
std::vector<ArmResult> sweepSettings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// The conclusions of a sweep as sentences for users.
struct SweepFindings {
    /// The result in the goal's measure as a headline, followed by at most two sentences. Never empty.
    std::vector<LocalizedText> verdict;
    std::vector<LocalizedText> details;  ///< The comparisons with further rivals, and the other measures.
    std::vector<LocalizedText> caveats;  ///< Warnings and effective settings, none of which may be left out.

    [[nodiscard]] std::vector<LocalizedText> all() const;
};

/// Settings are ranked by their validation score, or by their test score if they have none.
SweepFindings sweepFindings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

/// Returns the index in \p settings of the setting that is significantly better by the plan's goal than all others
/// within the goal's limits, or nullopt if there is no such winner.
std::optional<std::size_t> bestSetting(const ExperimentPlan& plan, const std::vector<ArmResult>& settings);

/// Returns the Pareto front over time to target, traffic to target and final accuracy, as indices into \p settings,
/// fastest first. Settings that missed the target with any seed are excluded.
std::vector<std::size_t> sweepParetoFront(const std::vector<ArmResult>& settings);

/// Returns the rows and findings as one JSON document.
std::string sweepResultJson(const ExperimentPlan& plan, const std::vector<TrialResult>& rows);

}  // namespace gossip
