// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/site_study_options.h"

#include <optional>
#include <string>

namespace gossip::cli {

/// Connects to the nodes and runs a study on them until it ends or the user presses Ctrl-C. Shows the progress on
/// stderr unless \p quiet. Without \p newStudy, the study in \p folder resumes.
Result<void> runSiteStudy(const NodeAgentOptions& cluster, const std::string& folder,
                          std::optional<NewSiteStudy> newStudy, bool quiet);

}  // namespace gossip::cli
