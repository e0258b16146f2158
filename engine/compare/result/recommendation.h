// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/compare/result/verdict.h"

#include <cstddef>
#include <vector>

/// Answers a search with the variant to use. resources/docs/comparisons.md has the rules.
namespace gossip::compare {

struct Recommendation {
    std::size_t variant = 0;
    LocalizedText headline;
    LocalizedText explanation = {};  ///< May be empty.
};

/// \param result  A complete search that has a leader.
/// \param evidence  One entry per variant of \p result.
/// \param pointEvidence  One entry per point of \p result.
Recommendation recommendationOf(const ComparisonResult& result, const std::vector<VariantEvidence>& evidence,
                                const std::vector<VariantEvidence>& pointEvidence);

}  // namespace gossip::compare
