// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/trial_result.h"
#include "engine/run/metrics/ranking.h"

#include <span>

/// How well a setting has done in its tuning runs.
namespace gossip::compare {

/// The means over the tuning runs of one setting.
struct SettingScore {
    Quality quality = Quality::score;  ///< The kind of `standing.quality`.
    /// The time is set if any run reached the target and kept it. The others count with all their time.
    Standing standing;
    double missedShare = 0.0;    ///< The fraction of the runs that missed or lost the target.
    double bytes = 0.0;          ///< To the target, or to the end of a run that missed it.
    double longestRunS = 0.0;    ///< This is a maximum, not a mean.
    double blockedShare = 0.0;   ///< See TrialResult::blockedShare.
    bool hasNotLearned = false;  ///< True if every run diverged or learned nothing.

    [[nodiscard]] bool alwaysReachesTarget() const { return missedShare == 0.0; }
    /// Returns true if this setting is better: it has not failed, or else misses the target less often, or else ranks
    /// before \p other.
    [[nodiscard]] bool beats(const SettingScore& other) const;
    /// Returns true if this setting is as reliable as \p best, and its time is longer by at most the fraction \p
    /// margin. If neither reaches the target, the same holds for a distance, and a margin of 10 % allows a score one
    /// point less.
    [[nodiscard]] bool isWithin(double margin, const SettingScore& best) const;
};

/// \param rows  There must be at least one.
SettingScore scoreOfRuns(std::span<const TrialResult* const> rows, const Scenario& scenario);

}  // namespace gossip::compare
