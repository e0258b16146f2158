// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/verdict.h"

#include <vector>

/// The headline of a sweep, which is about the setting. resources/docs/comparisons.md has the rules.
namespace gossip::compare {

/// Replaces the verdict of a complete sweep by what the setting does to the first protocol that uses it. The
/// explanation says the same of the others.
/// \param evidence  One entry per variant of \p result.
void addSweepVerdict(ComparisonResult& result, const std::vector<VariantEvidence>& evidence);

}  // namespace gossip::compare
