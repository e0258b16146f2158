// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/experiment.h>

#include <string>

namespace gossip::study {

/// Rewrites study.json in \p folder from the runs of \p outcome, at the prices that are stored there.
Result<void> writeStudyFile(const ExperimentOutcome& outcome, const std::string& folder);

}  // namespace gossip::study
