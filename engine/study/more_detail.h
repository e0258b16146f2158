// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <optional>

namespace gossip {

/// Returns the study's scenario with images of twice the height and width, and so four times the patches. It returns
/// nothing unless a backbone has missed defects in images that were shrunk much; see resources/docs/decisions.md.
std::optional<Scenario> inMoreDetail(const Study& study);

}  // namespace gossip
