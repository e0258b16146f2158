// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/compare/result/verdict.h"

#include <vector>

/// Answers a search with the setting to use, why, and what the runner-up would trade. search/standings.h has the rule.
namespace gossip::compare {

/// Sets the advice of \p result, and its leader, verdict and explanation.
/// \param result  A complete search that has a leader.
/// \param runs, evidence  One entry per finalist of \p result.
void addAdvice(ComparisonResult& result, const std::vector<SettingRuns>& runs,
               const std::vector<VariantEvidence>& evidence);

/// Sets the verdict of a search that has ComparisonPlan::tooFewDefects.
void addTooFewDefectsVerdict(ComparisonResult& result);

}  // namespace gossip::compare
