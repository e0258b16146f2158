// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "scenario/json_document.h"

#include <string>

/// Rewrites the paths in a sweep specification: those of the scenario (see kPathKeys), and their values where they are
/// swept.
namespace gossip::sweep {

/// Makes the scenario's paths absolute, taking them as relative to \p folder.
void makeScenarioPathAbsolute(scenario::Json& document, const std::string& folder);
/// Makes the paths under `keys` and `runs` absolute, taking them as relative to \p folder.
void makeKeyPathsAbsolute(scenario::Json& specification, const std::string& folder);
/// Returns a resolved specification with its paths in the portable form for a file stored in \p folder.
scenario::Json withPortablePaths(scenario::Json resolved, const std::string& folder);

}  // namespace gossip::sweep
