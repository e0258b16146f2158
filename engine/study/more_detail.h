// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <optional>

namespace gossip {

/// Returns the study's scenario with larger images: four times the patches, or as many as a backbone takes. It returns
/// nothing for a study on several PCs, and unless a backbone has missed defects in images that were shrunk; see
/// resources/docs/decisions.md.
std::optional<Scenario> inMoreDetail(const Study& study);

}  // namespace gossip
