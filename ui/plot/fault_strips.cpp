// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/fault_strips.h"

#include <algorithm>

namespace gossip::ui {

namespace {

/// Assigns each strip to the first free row. Processing them in time order minimizes the number of rows.
void assignStripRows(std::vector<ChartFaultStrip>& strips)
{
    std::vector<double> ends;  // The end time of the last strip in each row.
    for (ChartFaultStrip& strip : strips) {
        const auto free =
            std::find_if(ends.begin(), ends.end(), [&strip](double endS) { return endS <= strip.beginS; });
        strip.row = int(free - ends.begin());
        if (free == ends.end()) {
            ends.push_back(strip.endS);
        } else {
            *free = strip.endS;
        }
    }
}

}  // namespace

std::vector<ChartFaultStrip> layOutFaultStrips(std::vector<FaultBand> bands, double newestS)
{
    std::stable_sort(bands.begin(), bands.end(),
                     [](const FaultBand& a, const FaultBand& b) { return a.beginS < b.beginS; });
    std::vector<ChartFaultStrip> strips;
    for (const FaultBand& band : bands) {
        const double endS = std::min(band.endS, newestS);
        const auto before = std::find_if(strips.begin(), strips.end(), [&band](const ChartFaultStrip& strip) {
            return strip.kind == band.kind && band.beginS < strip.endS;
        });
        ChartFaultStrip& own = before != strips.end()
                                   ? *before
                                   : strips.emplace_back(ChartFaultStrip{band.kind, {}, band.beginS, endS, 0});
        own.endS = std::max(own.endS, endS);
        if (band.worker >= 0 && std::find(own.workers.begin(), own.workers.end(), band.worker) == own.workers.end()) {
            own.workers.push_back(band.worker);
        }
    }
    assignStripRows(strips);
    return strips;
}

}  // namespace gossip::ui
