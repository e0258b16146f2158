// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/spec/scenario.h>

namespace gossip::ui {

/// Estimates how many seconds a study of a proposed scenario takes on this PC. It counts operations and assumes a
/// typical processor, so it gives only the order of magnitude; the running study measures its remaining time.
[[nodiscard]] double estimateStudySeconds(const Scenario& scenario, const Dataset& dataset);

}  // namespace gossip::ui
