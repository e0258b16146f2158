// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <optional>

namespace gossip {

/// Returns the study's scenario with larger images: four times the patches, or as many as a backbone takes. It returns
/// nothing for a study on several PCs, and unless a backbone has missed defects in images that were shrunk. More
/// patches take about five times as long, and help only where shrinking has erased a defect.
std::optional<Scenario> inMoreDetail(const Study& study);

}  // namespace gossip
