// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"

#include <string>

/// Opens the tuned comparisons of version 3, whose searches no longer exist.
namespace gossip::compare {

/// Turns the stored \p plan into one without a search, whose runs are those that runs.csv in \p folder marks as chosen.
Result<void> adoptEarlierTuning(ComparisonPlan& plan, const std::string& folder);

}  // namespace gossip::compare
