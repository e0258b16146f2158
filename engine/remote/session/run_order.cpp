// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/run_order.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {

bool followsRun(const RunManifest& manifest, std::uint64_t earlier)
{
    return std::ranges::count(manifest.earlierRuns, earlier) > 0;
}

bool replacesRun(RunReference offered, RunReference current, bool isCurrentActive, double nowS)
{
    constexpr double kClockToleranceS = 600.0;
    if (offered.id == current.id || followsRun(current.manifest, offered.id)) {
        return false;
    }
    if (followsRun(offered.manifest, current.id)) {
        return true;
    }
    const auto isFromFuture = [nowS](RunReference run) {
        return 1e-3 * double(run.manifest.serial) > nowS + kClockToleranceS;
    };
    const bool isHigher =
        std::pair(offered.manifest.serial, offered.id) > std::pair(current.manifest.serial, current.id);
    if (isCurrentActive) {
        return isHigher && !isFromFuture(offered);
    }
    return isFromFuture(offered) == isFromFuture(current) ? isHigher : isFromFuture(current);
}

}  // namespace gossip::remote
