// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/sweep_plan.h>
#include <gossip/sweep_result.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// What the parts of a sweep ask of its runs.
namespace gossip::sweep {

/// "07-gosgd-2": its place among all, its protocol and its seed.
std::string runName(std::size_t place, std::size_t all, const SweepRun& run);

/// A value's JSON text as people and tables have it: words without quotation marks.
std::string unquoted(const std::string& json);
/// The number that a value's JSON text is; empty: it is none.
std::optional<double> numberIn(const std::string& json);

/// "protocol.probability 0.02"; of a key for a single protocol only its last part.
std::string keyText(const std::string& key, const std::string& json);
/// What findings call a run's setting: "gosgd (protocol.probability 0.02)".
std::string settingName(const SweepPlan& plan, const SweepRun& run);

/// Whether a key of the plan changes anything for that protocol, and is no limit of halving's rounds.
bool heeds(const SweepPlan& plan, const std::string& protocol, const std::string& key);

/// How a measure is read: less is better with sign 1, more with -1. Without accuracies all go by the distance between
/// the workers.
struct Measured {
    std::optional<Spread> SweepSetting::*figure;
    double sign;
};
Measured measured(const SweepPlan& plan, SweepMeasure measure);

/// Places in \p settings, best first: who has the figure with most seeds, then by its mean, then by accuracy; of
/// traffic protocols that never send last. Those that exceed the goal's limits are left out.
std::vector<std::size_t> ranking(const SweepPlan& plan, const std::vector<SweepSetting>& settings,
                                 SweepMeasure measure);

}  // namespace gossip::sweep
