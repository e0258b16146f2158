// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/search/search.h"

#include "engine/compare/plan/planning.h"
#include "engine/compare/search/variant_search.h"

#include <utility>

namespace gossip::compare {

bool addSearchRound(ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    std::vector<Trial> round;
    std::size_t laterRuns = 0;
    plan.recommended.clear();
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        const SearchStep step = nextSearchStep(plan, variant, rows);
        round.insert(round.end(), step.runs.begin(), step.runs.end());
        laterRuns += step.laterRuns;
        plan.recommended.push_back(step.recommended);
    }
    for (const Trial& run : round) {
        addTrial(plan, run);
    }
    plan.totalRuns = plan.runs.size() + laterRuns;
    return !round.empty();
}

}  // namespace gossip::compare
