// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/experiment.h>

#include <cstddef>
#include <string>
#include <vector>

namespace gossip::cli {

/// Formats the result of a sweep for the terminal: one row per setting, followed by the findings.
std::string sweepText(const ExperimentOutcome& outcome, const std::string& folder);

/// Lists the given runs for a dry run, as text or as JSON.
std::string plannedRunsText(const ExperimentPlan& plan, const std::vector<std::size_t>& runs);
std::string plannedRunsJson(const ExperimentPlan& plan, const std::vector<std::size_t>& runs);

}  // namespace gossip::cli
