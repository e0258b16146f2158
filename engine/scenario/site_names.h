// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <functional>
#include <optional>
#include <string>

/// Keeps a site's link and PC with that site when the workers change.
namespace gossip::scenario {

/// Replaces the name of each site in `sites` and `faults` by what \p newName returns for it. For nullopt, the entry
/// goes.
void renameSites(Scenario& scenario, const std::function<std::optional<std::string>(const std::string&)>& newName);

/// Passes what a site of \p before had to the one that now has its name, or else its workers. Otherwise, it goes.
void adaptToSiteNames(Scenario& scenario, const WorkersSpec& before);

}  // namespace gossip::scenario
