// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/fault_bands.h"

#include <vector>

namespace gossip::ui {

/// A labeled strip above a chart that combines overlapping faults of one kind, such as "Down: A-2, B-1".
struct ChartFaultStrip {
    FaultKind kind = FaultKind::crash;
    std::vector<int> workers;  ///< The affected workers in order of occurrence; empty for network and partition faults.
    double beginS = 0.0;
    double endS = 0.0;
    int row = 0;  ///< Overlapping strips are placed in different rows.
};

/// Merges \p bands into strips and assigns the strips to rows.
/// \param newestS  The current run time, at which ongoing strips end.
std::vector<ChartFaultStrip> layOutFaultStrips(std::vector<FaultBand> bands, double newestS);

}  // namespace gossip::ui
