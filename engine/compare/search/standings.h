// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/trial_result.h"

#include <cstddef>
#include <optional>
#include <vector>

/// The one rule by which a search chooses among settings, in tuning and in its advice: quality first, then time, then
/// traffic. All functions are pure.
namespace gossip::compare {

/// Times, and distances that stand in place of a score, are as good as the best up to this factor.
inline constexpr double kTieFactor = 1.1;
/// Nobody would change a protocol to save this much time.
inline constexpr double kImmaterialS = 1.0;

/// The ended runs of one setting. There must be at least one.
using SettingRuns = std::vector<const TrialResult*>;

/// The means over the runs of one setting.
struct SettingScore {
    /// False if a run diverged, or its protocol exchanges and hardly any message arrived. Such a setting comes last.
    bool isUsable = true;
    /// True if it keeps the target or, if no setting does, ends within one point of the best.
    bool qualifies = false;
    /// True if it does not qualify, but a limit in steps ended its runs before the time of the best setting.
    bool isUndecided = false;
    int keptRuns = 0;  ///< The number of its runs that reached the target and kept it.
    /// At the end, on the validation set if the runs have one; see qualityOf() for its kind.
    std::optional<double> quality;
    double timeS = 0.0;  ///< To the target if Standings::isByTarget and the run got there, or else to its end.
    double bytes = 0.0;  ///< Likewise.
};

struct Standings {
    std::vector<SettingScore> scores;  ///< One per setting.
    /// The indices of the settings, the best first. That is the fastest of those that qualify or, among those that take
    /// at most a tenth longer, the one with the least traffic. Those that do not qualify follow by their quality.
    std::vector<std::size_t> order;
    bool isByTarget = false;  ///< True if any setting keeps the scenario's target.
};

/// Returns true if \p scenario trains, and has a target accuracy.
bool hasTarget(const Scenario& scenario);

/// \param settings  There must be at least one. Of equal settings, the earlier one is the better.
Standings standingsOf(const std::vector<SettingRuns>& settings, const Scenario& scenario);

/// Returns true if the choice among several settings does not matter, so that the setting \p present can stay. All must
/// qualify, by the target if \p scenario has one. Their times must differ by at most a tenth or a second, and none may
/// save more traffic than a link carries in a second.
bool isChoiceImmaterial(const Standings& standings, std::size_t present, const Scenario& scenario);

}  // namespace gossip::compare
