// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/compare/result/measurement.h"

#include <string>
#include <vector>

/// Decides whether the best variant of a comparison has won, and says so. resources/docs/comparisons.md has the rules.
namespace gossip::compare {

/// The values behind the measure of one variant, from which its differences from other variants follow.
struct VariantEvidence {
    MeasurementsBySeed scores;
    std::vector<std::uint16_t> testLabels;
    std::string testSet;       ///< See DatasetFingerprint::testSamplesIn().
    SeedValues distances;      ///< The averaging error if the workload has one, and otherwise the consensus distance.
    SeedValues timesS;         ///< To the target, or to the end of a run that did not reach it.
    double resolutionS = 0.0;  ///< The mean time between the evaluations at which the target was missed and reached.
};

struct Verdict {
    LocalizedText text;
    bool hasWinner = false;
};

/// Returns the sentence that names the winner, or says why there is none.
/// \param result  Complete apart from its verdict.
/// \param order  The indices of the variants that compete, the best first.
/// \param evidence  One entry per variant of \p result.
Verdict verdictOf(const ComparisonResult& result, const std::vector<std::size_t>& order,
                  const std::vector<VariantEvidence>& evidence);

}  // namespace gossip::compare
