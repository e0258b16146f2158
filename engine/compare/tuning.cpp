// SPDX-License-Identifier: GPL-3.0-or-later
// Plans the runs of an experiment round by round. With tuning, the first seed chooses the settings of the others.
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/varied_keys.h"
#include "engine/run/metrics/ranking.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

constexpr int kMaxSearchRounds = 12;

/// Names \p run and appends it.
void addTrial(ComparisonPlan& plan, Trial run)
{
    run.name = run.protocol + "-" + std::to_string(run.seed) +
               (run.learningRate ? "-lr" + compare::canonicalJson(*run.learningRate) : "") +
               (run.exchangeRate ? "-x" + compare::canonicalJson(*run.exchangeRate) : "");
    if (plan.variants.size() > plan.protocols.size()) {
        const std::string number = std::to_string(run.variant + 1);
        run.name =
            std::string(std::to_string(plan.variants.size()).size() - number.size(), '0') + number + "-" + run.name;
    }
    plan.runs.push_back(std::move(run));
}

/// Gives \p run the values from which its variant's search starts. An exchange rate that the variant sets is not
/// searched.
Result<void> setSearchStart(const ComparisonPlan& plan, Trial& run)
{
    GOSSIP_TRY_ASSIGN(const Scenario own, trialScenario(plan, run));
    run.learningRate = own.training.learningRate;
    const ParameterInfo* rate = compare::exchangeRateParameter(run.protocol);
    for (std::size_t i = 0; rate != nullptr && i < plan.keys.size(); ++i) {
        const bool isRate = plan.keys[i].starts_with("protocol") && plan.keys[i].ends_with("." + rate->key);
        rate = isRate && !plan.variants[run.variant].values[i].empty() ? nullptr : rate;
    }
    run.exchangeRate = rate != nullptr ? std::optional(own.protocol.parameters.at(rate->key)) : std::nullopt;
    return {};
}

/// Appends the settings next to \p center that its variant has not tried, so that the best one ends up surrounded.
/// \param isFarOff  True if nothing has learned yet, in which case close neighbors would not show the way.
void addNeighbors(ComparisonPlan& plan, Trial center, int round, bool isFarOff)
{
    const auto isClose = [](std::optional<double> a, std::optional<double> b) {
        return a == b || std::max(*a, *b) < 1.4 * std::min(*a, *b);
    };
    const auto addIfNew = [&](double learningRate, std::optional<double> exchangeRate) {
        if (std::ranges::none_of(plan.runs, [&](const Trial& run) {
                return run.variant == center.variant && isClose(run.learningRate, learningRate) &&
                       isClose(run.exchangeRate, exchangeRate);
            })) {
            addTrial(plan, {{}, center.protocol, center.seed, center.variant, learningRate, round, exchangeRate});
        }
    };
    const FieldInfo range = describeKey(compare::kLearningRateKey);
    for (const double factor : isFarOff ? std::vector{0.5, 2.0, 0.125, 8.0, 1.0 / 64, 512.0} : std::vector{0.5, 2.0}) {
        addIfNew(std::clamp(compare::roundedToDigits(factor * *center.learningRate, 3), range.minimum, range.maximum),
                 center.exchangeRate);
    }
    for (const double factor : center.exchangeRate ? std::vector{1.0 / 3, 3.0} : std::vector<double>()) {
        const ParameterInfo& rate = *compare::exchangeRateParameter(center.protocol);
        const double value = compare::roundedToDigits(factor * *center.exchangeRate, 2);
        addIfNew(*center.learningRate,
                 std::clamp(rate.integer ? std::round(value) : value, rate.minimum, rate.maximum));
    }
}

void addOtherSeeds(ComparisonPlan& plan, const std::vector<TrialResult>& rows, int round)
{
    std::vector<Trial> best;
    for (const ChosenTrials& chosen : chosenTrials(plan, rows)) {
        best.push_back(plan.runs[chosen.runs.front()]);
    }
    for (std::size_t i = 1; i < plan.seeds.size(); ++i) {
        for (Trial run : best) {
            run.seed = plan.seeds[i];
            run.round = round;
            addTrial(plan, std::move(run));
        }
    }
}

void countRuns(ComparisonPlan& plan)
{
    const bool hasAllSeeds = plan.runs.back().seed == plan.seeds.back();
    plan.totalRuns = plan.runs.size() + (hasAllSeeds ? 0 : plan.variants.size() * (plan.seeds.size() - 1));
}

}  // namespace

Result<void> compare::addFirstRound(ComparisonPlan& plan)
{
    const std::size_t runsPerVariant = plan.searches ? 1 : plan.tunes() ? plan.learningRates.size() : plan.seeds.size();
    for (std::size_t i = 0; i < runsPerVariant; ++i) {
        for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
            Trial run{{},
                      plan.variants[variant].protocol,
                      plan.seeds[plan.tunes() ? 0 : i],
                      variant,
                      plan.learningRates.empty() ? std::nullopt : std::optional(plan.learningRates[i])};
            GOSSIP_TRY(plan.searches ? setSearchStart(plan, run) : Result<void>());
            addTrial(plan, std::move(run));
        }
    }
    for (std::size_t variant = 0; plan.searches && variant < plan.variants.size(); ++variant) {
        addNeighbors(plan, plan.runs[variant], 0, false);
    }
    countRuns(plan);
    GOSSIP_TRY_ASSIGN(Scenario first, trialScenario(plan, plan.runs.front()));
    plan.firstScenario = std::move(first);
    return {};
}

std::vector<ChosenTrials> chosenTrials(const ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    std::vector<std::optional<Standing>> standings(plan.runs.size());
    for (const TrialResult& row : rows) {
        if (row.run < standings.size() && row.isDone()) {
            standings[row.run] = {.hasFailed = row.outcome == RunState::failed,
                                  .timeToTargetS = row.hasLostTarget ? std::nullopt : row.timeToTargetS,
                                  .quality = row.validationScore};
        }
    }
    const auto isBetter = [&standings](std::size_t run, std::size_t other) {
        return standings[run] && (!standings[other] || ranksBefore(*standings[run], *standings[other], Quality::score));
    };
    // The runs of the first seed come first in the plan.
    const auto tried = std::ranges::count(plan.runs, plan.seeds.front(), &Trial::seed);
    const bool isTuned = plan.tunes() && std::count(standings.begin(), standings.begin() + tried, std::nullopt) == 0;
    std::vector<ChosenTrials> all(plan.variants.size(), {isTuned, {}});
    for (std::size_t run = 0; run < plan.runs.size(); ++run) {
        std::vector<std::size_t>& chosen = all[plan.runs[run].variant].runs;
        if (chosen.empty() || run >= std::size_t(tried)) {
            chosen.push_back(run);
        } else if (isBetter(run, chosen.front())) {
            chosen.front() = run;
        }
    }
    return all;
}

Result<bool> compare::addTunedRound(ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    const std::vector<ChosenTrials> chosen = chosenTrials(plan, rows);
    if (!chosen.front().isTuned || plan.runs.back().seed != plan.seeds.front()) {
        return false;
    }
    const std::size_t before = plan.runs.size();
    const int round = plan.runs.back().round + 1;
    for (std::size_t variant = 0; plan.searches && round < kMaxSearchRounds && variant < chosen.size(); ++variant) {
        const TrialResult& best = *std::ranges::find(rows, chosen[variant].runs.front(), &TrialResult::run);
        addNeighbors(plan, plan.runs[best.run], round, best.outcome == RunState::failed || best.hasNotLearned);
    }
    if (plan.runs.size() == before && plan.seeds.size() > 1) {
        addOtherSeeds(plan, rows, round);
    }
    countRuns(plan);
    return plan.runs.size() > before;
}

}  // namespace gossip
