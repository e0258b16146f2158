// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <vector>

/// The conditions on which a result rests: the link and the PC of every site, and the faults. The window, the terminal,
/// the report and the workbook all state them in these whole sentences. Sites that are alike share one.
namespace gossip::report {

/// \param scenario  Its `faults` should include those that were made by hand.
/// \param endS  When the run ended. Later faults are left out.
std::vector<LocalizedText> assumedConditions(const Scenario& scenario, double endS);

/// A value in which the variants differ is called varied.
std::vector<LocalizedText> assumedConditions(const ComparisonPlan& plan);

}  // namespace gossip::report
