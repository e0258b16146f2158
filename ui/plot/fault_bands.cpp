// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/fault_bands.h"

#include <gossip/spec/fault_kinds.h>

#include <algorithm>
#include <tuple>

namespace gossip::ui {

std::vector<FaultBand> faultBands(const ActiveFaults& faults, const OutageTracker& outages)
{
    std::vector<FaultBand> all;
    for (const FaultInstance& one : outages.combinedWith(faults)) {
        const Fault& fault = one.fault;
        const FaultTarget target = faultKindInfo(fault.kind).target;
        if (target == FaultTarget::protocol) {
            continue;
        }
        for (const int worker : target == FaultTarget::workers ? fault.workers : std::vector{kServerNode}) {
            all.push_back({fault.kind, worker, fault.atS, one.untilS()});
        }
    }
    std::sort(all.begin(), all.end(), [](const FaultBand& a, const FaultBand& b) {
        return std::tie(a.kind, a.worker, a.beginS) < std::tie(b.kind, b.worker, b.beginS);
    });
    std::vector<FaultBand> bands;
    for (const FaultBand& band : all) {
        const bool continuesPrevious = !bands.empty() && bands.back().kind == band.kind &&
                                       bands.back().worker == band.worker && band.beginS <= bands.back().endS;
        if (continuesPrevious) {
            bands.back().endS = std::max(bands.back().endS, band.endS);
        } else {
            bands.push_back(band);
        }
    }
    return bands;
}

}  // namespace gossip::ui
