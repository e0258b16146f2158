// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "experiment/ranking.h"

#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/sweep_result.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Internal helpers for naming, describing and ranking the runs of a sweep.
namespace gossip::sweep {

/// Returns a name such as "07-gosgd-2": the run's number (\p index + 1, padded to the width of \p all), protocol and
/// seed.
std::string runName(std::size_t index, std::size_t all, const Trial& run);

/// Rejects settings that are measured anew for each run, because they would make the runs incomparable.
Result<void> requireNoMeasuredSettings(const Scenario& scenario);

/// Returns a JSON value as it is shown in tables: strings lose their quotation marks.
std::string unquoted(const std::string& json);
/// Returns the number that \p json represents, or nullopt if it is not a number.
std::optional<double> parseJsonNumber(const std::string& json);

/// Formats a key and its value, such as "protocol.probability 0.02". A key under `protocol_overrides` is shortened to
/// its last component.
std::string formatKeyValue(const std::string& key, const std::string& json);
/// Returns the name of a run's setting as used in findings, such as "gosgd (protocol.probability 0.02)".
std::string settingName(const ExperimentPlan& plan, const Trial& run);

/// Returns true if the swept \p key affects \p protocol. False also for `protocol.id`.
bool keyAppliesTo(const ExperimentPlan& plan, const std::string& protocol, const std::string& key);

/// The metric that is shown for a measure. `sign` is 1 if smaller values are better and -1 if larger ones are.
struct RankingMetric {
    std::optional<SeedStats> ArmResult::*metric;
    double sign;
};
/// Returns the metric for \p measure. Workloads without accuracy are always ranked by consensus distance.
RankingMetric rankingMetric(const ExperimentPlan& plan, SweepMeasure measure);

/// Returns one arm per setting, in the same order. The arms point into \p settings.
ranking::Arms armsOf(const ExperimentPlan& plan, const std::vector<ArmResult>& settings);
/// Returns why the settings cannot be compared, or nullopt if they can.
std::optional<LocalizedText> whyIncomparable(const std::vector<ArmResult>& settings);
/// Ranks the settings within the goal's limits; the indices refer to \p settings. Accuracy is ranked on the validation
/// set if there is one. A setting that repeats an earlier one for its protocol is left out.
ranking::Ranking sweepRanking(const ExperimentPlan& plan, const std::vector<ArmResult>& settings, SweepMeasure measure);
/// Returns the order of sweepRanking().
std::vector<std::size_t> rankSettings(const ExperimentPlan& plan, const std::vector<ArmResult>& settings,
                                      SweepMeasure measure);

}  // namespace gossip::sweep
