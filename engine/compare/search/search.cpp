// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/search/search.h"

#include "engine/compare/plan/planning.h"
#include "engine/compare/search/search_space.h"
#include "engine/compare/search/variant_search.h"

#include <algorithm>
#include <utility>

namespace gossip::compare {

namespace {

/// Returns true if the first round, which has tried each variant as it is, shows that the choice does not matter,
/// and that the target comes too soon for tuning to save any time worth having.
bool isTuningPointless(const ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    if (rows.empty()) {
        return false;
    }
    std::vector<SettingRuns> untuned;
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        untuned.push_back(triedSettings(plan, variant, rows, true).front().runs);
    }
    const Standings standings = standingsOf(untuned, plan.firstScenario);
    const std::size_t present = defaultVariantOf(plan);
    const bool isQuick = standings.isByTarget && standings.scores[present].timeS <= kImmaterialS;
    return isQuick && isChoiceImmaterial(standings, present, plan.firstScenario);
}

bool isTargetReachable(const ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        for (const TriedSetting& setting : triedSettings(plan, variant, rows, true)) {
            if (setting.runs.size() == kTuningSeeds && standingsOf({setting.runs}, plan.firstScenario).isByTarget) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace

std::vector<TriedSetting> triedSettings(const ComparisonPlan& plan, std::size_t variant,
                                        const std::vector<TrialResult>& rows, bool isTuning)
{
    std::vector<TriedSetting> settings;
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        if (run.variant != variant || run.isTuning != isTuning) {
            continue;
        }
        auto setting = std::ranges::find(settings, run.tuned, &TriedSetting::values);
        if (setting == settings.end()) {
            setting = settings.insert(setting, {.values = run.tuned});
        }
        setting->runs.push_back(&row);
    }
    return settings;
}

std::vector<SettingRuns> runsOf(const std::vector<TriedSetting>& settings)
{
    std::vector<SettingRuns> runs;
    for (const TriedSetting& setting : settings) {
        runs.push_back(setting.runs);
    }
    return runs;
}

bool addSearchRound(ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    if (plan.tooFewDefects) {
        plan.recommended.assign(plan.variants.size(), TunedValues());
        plan.totalRuns = 0;
        return false;
    }
    const SharedFindings shared{.isTuningPointless = isTuningPointless(plan, rows),
                                .isTargetReachable = isTargetReachable(plan, rows)};
    std::vector<Trial> round;
    std::size_t laterRuns = 0;
    plan.recommended.clear();
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        const SearchStep step = nextSearchStep(plan, variant, rows, shared);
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
