// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

/// The values and seeds that the search of a variant may try.
namespace gossip::compare {

/// The exchange rates of a variant, and where its search begins. A rung is an index into `ladder`.
struct SearchSpace {
    /// From the most to the least traffic, in steps of about three. If the rate is not searched, there is one rung,
    /// which has no value.
    std::vector<std::optional<double>> ladder = {std::nullopt};
    std::size_t firstRung = 0;  ///< The rungs from this one to `lastRung` are always tried.
    std::size_t lastRung = 0;
    std::size_t startRung = 0;  ///< Of those, the one that is closest to the scenario's own rate.
    /// True if the rate says how often to send. A full link then lowers it, whereas it does not change a density.
    bool isFrequency = false;
    TunedValues start;  ///< The first setting to try. A value that it lacks is not searched.
};

/// Returns what can be searched for `plan.variants[variant]`. A value that the variant itself sets is left as it is.
SearchSpace searchSpaceOf(const ComparisonPlan& plan, std::size_t variant);

/// Returns the settings with twice and half the learning rate of \p center, those with twice and half its coupling, and
/// the one with the running average switched over. They may be out of range.
/// \param isFarOff  True if \p center has learned nothing. Close neighbors would then not show the way, so much higher
///                  and lower learning rates are added.
std::vector<TunedValues> neighborsOf(const TunedValues& center, bool isFarOff);

/// Returns the first \p count seeds for tuning runs. None of them is a seed of \p plan.
std::vector<std::uint64_t> tuningSeeds(const ComparisonPlan& plan, std::size_t count);

}  // namespace gossip::compare
