// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/halving.h"

#include "experiment/axes.h"
#include "experiment/comparison.h"
#include "experiment/sweep_runs.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::sweep {

namespace {

constexpr int kRounds = 3;
constexpr std::size_t kReductionFactor = 3;  // One in this many settings advances to the next round.

std::size_t survivorCount(std::size_t count)
{
    return (count + kReductionFactor - 1) / kReductionFactor;
}

}  // namespace

double roundFraction(int round)
{
    return std::pow(double(kReductionFactor), round + 1 - kRounds);
}

double workOfAllRounds(std::size_t initialSettings, std::size_t seeds)
{
    double cost = 0.0;
    std::size_t left = initialSettings;
    for (int round = 0; round < kRounds; ++round) {
        cost += double(left) * roundFraction(round) * (round + 1 == kRounds ? double(seeds) : 1.0);
        left = survivorCount(left);
    }
    return cost;
}

std::vector<std::string> stopLimitKeys(const StopSpec& stop)
{
    std::vector<std::string> keys;
    for (const auto& [key, limit] : {std::pair("stop.epochs", stop.epochs), std::pair("stop.seconds", stop.seconds),
                                     std::pair("stop.steps", double(stop.steps))}) {
        if (limit > 0.0) {
            keys.emplace_back(key);
        }
    }
    return keys;
}

std::vector<std::string> stopLimitValues(const StopSpec& stop, int round)
{
    std::vector<std::string> limits;
    for (const auto& [limit, isWhole] :
         {std::pair(stop.epochs, false), std::pair(stop.seconds, false), std::pair(double(stop.steps), true)}) {
        if (limit > 0.0) {
            const ValueRange range{isWhole ? 1.0 : 0.0, limit, false, isWhole};
            limits.push_back(canonicalJson(range.at(roundFraction(round))));
        }
    }
    return limits;
}

std::size_t initialSettingCount(int budgetRuns, std::size_t seeds)
{
    std::size_t count = 0;
    while (workOfAllRounds(count + 1, seeds) <= double(budgetRuns) &&
           runsOfAllRounds(count + 1, seeds) <= kMaxSweepRuns) {
        ++count;
    }
    return count;
}

std::size_t runsOfAllRounds(std::size_t initialSettings, std::size_t seeds)
{
    std::size_t runs = 0;
    std::size_t left = initialSettings;
    for (int round = 0; round < kRounds; ++round) {
        runs += left * (round + 1 == kRounds ? seeds : 1);
        left = survivorCount(left);
    }
    return runs;
}

bool addRound(ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    if (plan.experiment != ExperimentKind::sweep) {
        return addTunedRound(plan, rows);
    }
    const int round = plan.runs.back().round + 1;
    if (plan.kind != SweepKind::halving || round == kRounds) {
        return false;
    }
    const std::vector<ArmResult> settings = sweepSettings(plan, rows);
    std::vector<std::size_t> best = rankSettings(plan, settings, plan.goal.best);
    const auto before = std::size_t(
        std::count_if(plan.runs.begin(), plan.runs.end(), [&](const Trial& run) { return run.round + 1 == round; }));
    best.resize(std::min(best.size(), survivorCount(before)));
    std::sort(best.begin(), best.end());  // Restore the order of the plan.
    const std::vector<std::string> limits = stopLimitValues(plan.firstScenario.stop, round);
    std::vector<Trial> runs;
    for (const std::size_t index : best) {
        for (const std::uint64_t seed : plan.seeds) {
            if (round + 1 < kRounds && seed != plan.seeds.front()) {
                continue;
            }
            Trial run = plan.runs[settings[index].run];
            run.seed = seed;
            run.round = round;
            std::copy(limits.begin(), limits.end(), run.values.end() - std::ptrdiff_t(limits.size()));
            run.name = runName(plan.runs.size() + runs.size(), plan.totalRuns, run);
            runs.push_back(std::move(run));
        }
    }
    plan.runs.insert(plan.runs.end(), runs.begin(), runs.end());
    return !runs.empty();
}

bool isComplete(ExperimentPlan plan, const std::vector<TrialResult>& rows)
{
    return rows.size() == plan.runs.size() && !addRound(plan, rows);
}

}  // namespace gossip::sweep
