// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <gossip/data/dataset.h>
#include <gossip/spec/scenario.h>

namespace gossip::datasets {

/// Returns a scenario for this dataset with the protocol and network of \p base. Model, workers (one group per site),
/// batch size, duration and target accuracy are chosen to suit the data.
/// It uses the simulated clock, so results are reproducible for a seed. Parts of \p base that refer to other data
/// (texts, faults, partition) are removed.
Scenario proposeScenario(const Scenario& base, const ImportReport& report, const Dataset& data);

}  // namespace gossip::datasets
