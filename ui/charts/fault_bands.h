// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/outages.h>

#include <vector>

namespace gossip::ui {

/// A disturbance as a stretch of time.
struct FaultBand {
    FaultKind kind = FaultKind::crash;
    int worker = kServerNode;  ///< of kinds that have one
    double beginS = 0.0;
    double endS = 0.0;  ///< infinite: still going on

    [[nodiscard]] bool covers(double timeS) const { return beginS <= timeS && timeS < endS; }
    bool operator==(const FaultBand&) const = default;
};

/// A moment worth a mark: a worker diverged.
struct FaultMark {
    int worker = kServerNode;
    double timeS = 0.0;
};

/// What charts shade: a band for each kind and worker that is disturbed, whatever number of disturbances follow each
/// other in it. The exchange probability is a setting and shades nothing.
std::vector<FaultBand> faultBands(const Disturbances& disturbances, const Outages& outages = {});

}  // namespace gossip::ui
