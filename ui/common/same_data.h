// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

namespace gossip::ui {

/// Returns true if both scenarios use the same data source, so that settings found with one can be applied to the
/// other.
inline bool haveSameData(const gossip::Scenario& a, const gossip::Scenario& b)
{
    return a.dataset.path == b.dataset.path && (!a.dataset.path.empty() || a.dataset.id == b.dataset.id);
}

}  // namespace gossip::ui
