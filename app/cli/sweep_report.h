// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/experiment.h>

#include <cstddef>
#include <string>
#include <vector>

namespace gossip::cli {

/// Formats the result of a sweep for the terminal: one row per setting, followed by the findings.
std::string sweepText(const ExperimentOutcome& outcome, const std::string& folder);

/// Formats the estimated time and disk space for the given runs, as text or as JSON.
std::string estimateText(const ExperimentPlan& plan, const std::vector<std::size_t>& runs,
                         const SweepEstimate& estimate);
std::string estimateJson(const ExperimentPlan& plan, const std::vector<std::size_t>& runs,
                         const SweepEstimate& estimate);

}  // namespace gossip::cli
