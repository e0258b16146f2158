// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/partition.h>
#include <gossip/spec/scenario.h>

#include <vector>

/// Functions for manually assigning classes to workers. Classes that are not assigned manually remain distributed by
/// the scenario's partition, whatever its kind.
namespace gossip::ui {

/// Returns all workers at the site of \p worker, or only \p worker if it belongs to no site.
std::vector<int> workersAtSameSite(const gossip::Scenario& scenario, int worker);

/// Assigns the class \p label exclusively to \p workers, in equal parts.
gossip::Scenario withClassAssigned(gossip::Scenario scenario, int label, std::vector<int> workers);

/// Toggles whether \p worker holds the class \p label. Removing the last holder is an error, because the class's images
/// would go unused.
/// \param counts  The current number of images per worker and class.
gossip::Result<gossip::Scenario> withClassToggled(const gossip::Scenario& scenario, const gossip::ClassMatrix& counts,
                                                  int label, int worker);

}  // namespace gossip::ui
