// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/compare/result/verdict.h"

#include <string>
#include <vector>

namespace gossip::compare {

using VariantRows = std::vector<const TrialResult*>;

/// Returns the result of \p rows, which are runs like \p firstRun, and fills \p evidence with the values behind it.
/// \param comparison  Supplies the plan, and the keys that the names leave out.
VariantResult measureVariant(const ComparisonResult& comparison, const Trial& firstRun, const VariantRows& rows,
                             const std::string& folder, VariantEvidence& evidence);

}  // namespace gossip::compare
