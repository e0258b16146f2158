// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/outage_tracker.h>

#include <vector>

namespace gossip::ui {

/// The time interval during which a fault is active.
struct FaultBand {
    FaultKind kind = FaultKind::crash;
    int worker = kServerNode;  ///< The affected worker, for fault kinds that have one.
    double beginS = 0.0;
    double endS = 0.0;  ///< Infinite while the fault is still active.

    [[nodiscard]] bool covers(double timeS) const { return beginS <= timeS && timeS < endS; }
    bool operator==(const FaultBand&) const = default;
};

/// Marks the time at which a worker diverged.
struct FaultMark {
    int worker = kServerNode;
    double timeS = 0.0;
};

/// Returns the fault intervals that charts display. Overlapping or adjacent faults of the same kind and worker merge
/// into one band. Changes of the exchange probability are settings and produce no band.
std::vector<FaultBand> faultBands(const ActiveFaults& faults, const OutageTracker& outages = {});

}  // namespace gossip::ui
