// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"

#include <string>

/// The files of an experiment's folder, apart from its runs.
namespace gossip::compare {

/// Reads the plan in an experiment's folder, with the runs of its first round.
Result<ComparisonPlan> readPlan(const std::string& folder);
Result<void> writePlan(const ComparisonPlan& plan, const std::string& folder);

/// Rewrites the files that are derived from the runs.
Result<void> writeResultFiles(const ComparisonOutcome& outcome, const std::string& folder);

/// Writes comparison.csv and curves.csv. That reads the tables of all runs, which is too slow to repeat after each one.
Result<void> writeFinalFiles(const ComparisonOutcome& outcome, const std::string& folder);

}  // namespace gossip::compare
