// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/core/spec/scenario.h"

#include <optional>
#include <string>

/// What the plan and the result of a comparison with `network.model_mb` share; see ComparisonPlan::hasLargerModel.
namespace gossip::compare {

inline constexpr const char* kModelSizeKey = "network.model_mb";

/// What the settings of a protocol ask of the network. Times are those of an average worker that never waits.
struct ExchangeDemand {
    double stepS = 0.0;      ///< The time of one step.
    double steps = 1.0;      ///< The steps from one exchange to the next.
    double messages = 0.0;   ///< The messages of one worker's exchange, with replies; 0 if they are not predictable.
    double linkBytes = 0.0;  ///< What the busiest link carries in one direction while every worker exchanges once.

    /// Returns the bandwidth at which the exchanges take as long as the steps between them [10^6 bit/s].
    [[nodiscard]] std::optional<double> neededMbps() const;
};

/// Returns the demand of a variant's scenario, which has a step time and a workload without data.
ExchangeDemand exchangeDemandOf(const Scenario& scenario);

/// Returns true if \p plan sets \p key only to give each variant a run of a suitable length and cost.
bool isRunSizeKey(const ComparisonPlan& plan, const std::string& key);

}  // namespace gossip::compare
