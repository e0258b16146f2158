// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/run_files.h"

#include <optional>
#include <vector>

namespace gossip::report {

/// The impact of one fault: accuracy and step rate before it began and while it was active.
struct FaultImpact {
    Fault fault;
    double fromS = 0.0;
    double toS = 0.0;                           ///< End of the fault, or of the run if that came first.
    bool hasEnded = false;                      ///< True if the fault ended before the run did.
    std::optional<double> accuracyBefore = {};  ///< The last attainable accuracy evaluated before the fault began.
    std::optional<double> accuracyAfter = {};   ///< The last attainable accuracy evaluated before the fault ended.
    /// Mean steps per second of the unaffected workers before and during the fault. Nullopt if the fault affected all
    /// workers or the interval was too short to measure.
    std::optional<double> stepRateBefore = {};
    std::optional<double> stepRateDuring = {};

    /// Returns stepRateDuring / stepRateBefore, or nullopt if either is unknown. A value of 1 means that the unaffected
    /// workers did not wait.
    [[nodiscard]] std::optional<double> relativeStepRate() const;
};

/// Returns the impact of every fault with a nonzero duration, in order of start time.
std::vector<FaultImpact> faultImpactsOf(const RunFiles& run);

}  // namespace gossip::report
