// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_result.h>

#include "experiment/trial_metrics.h"

#include <gossip/scenario/effective_settings.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

namespace gossip {

std::vector<TrialResult> raceRuns(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    const std::vector<ChosenTrials> chosen = chosenTrials(plan, rows);
    std::vector<TrialResult> runs;
    for (std::size_t seed = 0; seed < chosen.front().runs.size(); ++seed) {
        for (const ChosenTrials& arm : chosen) {
            const auto row = std::ranges::find(rows, arm.runs[seed], &TrialResult::run);
            runs.push_back(row != rows.end() ? *row
                                             : sweep::emptyRow(plan, arm.runs[seed], TrialResult::State::queued));
        }
    }
    return runs;
}

std::vector<TrialResult> countedRaceRuns(std::vector<TrialResult> runs)
{
    std::set<std::uint64_t> incomplete;
    for (const TrialResult& run : runs) {
        if (!run.isDone()) {
            incomplete.insert(run.seed);
        }
    }
    if (std::ranges::all_of(runs, [&](const TrialResult& run) { return incomplete.contains(run.seed); })) {
        incomplete.clear();
    }
    std::erase_if(runs, [&](const TrialResult& run) { return !run.isDone() || incomplete.contains(run.seed); });
    return runs;
}

std::vector<ArmResult> raceStandings(const std::vector<std::string>& protocols, const std::vector<TrialResult>& runs)
{
    const std::vector<TrialResult> counted = countedRaceRuns(runs);
    std::vector<ArmResult> standings;
    for (const std::string& protocol : protocols) {
        sweep::RowsBySeed own;
        for (const TrialResult& run : counted) {
            if (run.protocol == protocol) {
                own[run.seed] = &run;
            }
        }
        standings.push_back(sweep::aggregateArm(protocol, own));
    }
    return standings;
}

RaceResult raceResult(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    RaceResult result;
    result.scenario = comparisonScenario(plan);
    result.runs = raceRuns(plan, rows);
    result.standings = raceStandings(plan.protocols, result.runs);
    result.goal = result.scenario.effectiveTargetAccuracy();
    result.isComplete = rows.size() == plan.totalRuns;
    for (const TrialResult& row : rows) {
        result.wallSeconds += row.wallS.value_or(0.0);
    }
    const std::vector<ChosenTrials> chosen = chosenTrials(plan, rows);
    result.verdict = raceVerdict(result.scenario, result.standings, chosen.front().isTuned);
    if (!result.isComplete) {
        result.verdict.notes.push_back({GOSSIP_TEXT("The comparison was stopped before all runs had finished."), {}});
        // This caveat matters more than the one about tuning, and takes its place.
        result.verdict.summary.resize(std::min<std::size_t>(result.verdict.summary.size(), 1));
        result.verdict.summary.push_back(result.verdict.notes.back());
    }
    std::vector<Scenario> arms;
    for (const ChosenTrials& arm : chosen) {
        arms.push_back(*trialScenario(plan, plan.runs[arm.runs.front()]));  // Planning has validated it.
    }
    std::vector<EffectiveSettings> settings = effectiveSettings(result.scenario, std::move(arms));
    for (std::size_t i = 0; i < settings.size(); ++i) {
        result.standings[i].settings = std::move(settings[i]);
    }
    return result;
}

}  // namespace gossip
