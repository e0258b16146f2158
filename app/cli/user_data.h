// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"

#include <gossip/core/result.h>

#include <string>
#include <vector>

namespace gossip::cli {

/// Imports the user's data at \p path and proposes a scenario for them. Shows progress unless \p quiet is set. Ctrl-C
/// aborts with an error, if the signal handlers are installed.
/// \param settings  Scenario overrides of the form "a.b=value" that apply to the import.
Result<datasets::ImportResult> inspectUserData(const std::string& path, const std::vector<std::string>& settings,
                                               bool quiet);

}  // namespace gossip::cli
