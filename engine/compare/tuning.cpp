// SPDX-License-Identifier: GPL-3.0-or-later
// Plans the runs of a comparison round by round. With tuning, the first seed chooses the settings of the others.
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

/// See Trial::name.
std::string trialName(const ComparisonPlan& plan, const Trial& run)
{
    std::string name;
    const bool variantsShareProtocols = plan.variants.size() > plan.protocols.size();
    if (variantsShareProtocols) {
        const std::string number = std::to_string(run.variant + 1);
        const std::size_t digits = std::to_string(plan.variants.size()).size();
        name = std::string(digits - number.size(), '0') + number + "-";
    }
    name += run.protocol + "-" + std::to_string(run.seed);
    if (run.learningRate) {
        name += "-lr" + compare::canonicalJson(*run.learningRate);
    }
    if (run.exchangeRate) {
        name += "-x" + compare::canonicalJson(*run.exchangeRate);
    }
    return name;
}

/// Names \p run and appends it.
void addTrial(ComparisonPlan& plan, Trial run)
{
    run.name = trialName(plan, run);
    plan.runs.push_back(std::move(run));
}

/// Appends a run of every variant.
void addTrialPerVariant(ComparisonPlan& plan, std::uint64_t seed, std::optional<double> learningRate)
{
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        const std::string& protocol = plan.variants[variant].protocol;
        addTrial(plan, {.protocol = protocol, .seed = seed, .variant = variant, .learningRate = learningRate});
    }
}

/// Returns true if \p variant has its own value of the protocol's \p parameter.
bool variantSetsParameter(const ComparisonPlan& plan, const Variant& variant, const ParameterInfo& parameter)
{
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        // This matches both "protocol.<key>" and "protocol_overrides.<id>.<key>".
        const bool isParameter = plan.keys[i].starts_with("protocol") && plan.keys[i].ends_with("." + parameter.key);
        if (isParameter && !variant.values[i].empty()) {
            return true;
        }
    }
    return false;
}

/// Returns the run from which the search of \p variant starts. An exchange rate that the variant sets is not searched.
Result<Trial> searchStart(const ComparisonPlan& plan, std::size_t variant)
{
    Trial run{.protocol = plan.variants[variant].protocol, .seed = plan.seeds.front(), .variant = variant};
    GOSSIP_TRY_ASSIGN(const Scenario own, trialScenario(plan, run));
    run.learningRate = own.training.learningRate;
    const ParameterInfo* rate = compare::exchangeRateParameter(run.protocol);
    if (rate != nullptr && !variantSetsParameter(plan, plan.variants[variant], *rate)) {
        run.exchangeRate = own.protocol.parameters.at(rate->key);
    }
    return run;
}

/// Returns true if two rates are too close to be worth trying both. Either both are set, or neither is.
bool areCloseRates(std::optional<double> a, std::optional<double> b)
{
    // This is about √2, or half of the search's smallest step on a logarithmic scale. A step there and back thus counts
    // as tried, even if rounding has changed the rate.
    constexpr double kMinRatio = 1.4;
    return a == b || std::max(*a, *b) < kMinRatio * std::min(*a, *b);
}

/// Appends \p candidate, unless its variant has already tried nearly the same rates.
void addTrialIfNew(ComparisonPlan& plan, const Trial& candidate)
{
    const auto isAlike = [&candidate](const Trial& run) {
        return run.variant == candidate.variant && areCloseRates(run.learningRate, candidate.learningRate) &&
               areCloseRates(run.exchangeRate, candidate.exchangeRate);
    };
    if (std::ranges::none_of(plan.runs, isAlike)) {
        addTrial(plan, candidate);
    }
}

/// Appends the settings next to \p center that its variant has not tried, so that the best one ends up surrounded.
/// \param center  A copy, because the plan's runs move when more are appended.
/// \param isFarOff  True if nothing has learned yet, in which case close neighbors would not show the way.
void addNeighbors(ComparisonPlan& plan, Trial center, int round, bool isFarOff)
{
    center.round = round;
    std::vector<double> factors{0.5, 2.0};
    if (isFarOff) {
        factors.insert(factors.end(), {0.125, 8.0, 1.0 / 64, 512.0});
    }
    const FieldInfo range = describeKey(compare::kLearningRateKey);
    for (const double factor : factors) {
        const double value = compare::roundedToDigits(factor * *center.learningRate, 3);
        Trial neighbor = center;
        neighbor.learningRate = std::clamp(value, range.minimum, range.maximum);
        addTrialIfNew(plan, neighbor);
    }
    if (!center.exchangeRate) {
        return;
    }
    const ParameterInfo& rate = *compare::exchangeRateParameter(center.protocol);
    for (const double factor : {1.0 / 3, 3.0}) {
        double value = compare::roundedToDigits(factor * *center.exchangeRate, 2);
        if (rate.integer) {
            value = std::round(value);
        }
        Trial neighbor = center;
        neighbor.exchangeRate = std::clamp(value, rate.minimum, rate.maximum);
        addTrialIfNew(plan, neighbor);
    }
}

/// Appends the start of each variant's search, and then its neighbors.
Result<void> addFirstSearchRound(ComparisonPlan& plan)
{
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        GOSSIP_TRY_ASSIGN(Trial start, searchStart(plan, variant));
        addTrial(plan, std::move(start));
    }
    for (std::size_t variant = 0; variant < plan.variants.size(); ++variant) {
        addNeighbors(plan, plan.runs[variant], 0, false);
    }
    return {};
}

/// Appends the runs of all seeds but the first, at the rates that the tuning has chosen.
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

/// Sets ComparisonPlan::totalRuns.
void countRuns(ComparisonPlan& plan)
{
    plan.totalRuns = plan.runs.size();
    const bool hasAllSeeds = plan.runs.back().seed == plan.seeds.back();
    if (!hasAllSeeds) {
        plan.totalRuns += plan.variants.size() * (plan.seeds.size() - 1);
    }
}

}  // namespace

Result<void> compare::addFirstRound(ComparisonPlan& plan)
{
    if (plan.searches) {
        GOSSIP_TRY(addFirstSearchRound(plan));
    } else if (plan.tunes()) {
        for (const double learningRate : plan.learningRates) {
            addTrialPerVariant(plan, plan.seeds.front(), learningRate);
        }
    } else {
        for (const std::uint64_t seed : plan.seeds) {
            addTrialPerVariant(plan, seed, std::nullopt);
        }
    }
    countRuns(plan);
    GOSSIP_TRY_ASSIGN(plan.firstScenario, trialScenario(plan, plan.runs.front()));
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
    const auto firstSeedRuns = std::ranges::count(plan.runs, plan.seeds.front(), &Trial::seed);
    const bool hasFirstSeedEnded = std::count(standings.begin(), standings.begin() + firstSeedRuns, std::nullopt) == 0;
    const ChosenTrials noneYet{.isTuned = plan.tunes() && hasFirstSeedEnded, .runs = {}};
    std::vector<ChosenTrials> all(plan.variants.size(), noneYet);
    for (std::size_t run = 0; run < plan.runs.size(); ++run) {
        std::vector<std::size_t>& chosen = all[plan.runs[run].variant].runs;
        // The first seed's runs of a variant compete for the first place. The runs of the other seeds all count.
        if (chosen.empty() || run >= std::size_t(firstSeedRuns)) {
            chosen.push_back(run);
        } else if (isBetter(run, chosen.front())) {
            chosen.front() = run;
        }
    }
    return all;
}

bool compare::addTunedRound(ComparisonPlan& plan, const std::vector<TrialResult>& rows)
{
    const std::vector<ChosenTrials> chosen = chosenTrials(plan, rows);
    const bool hasOtherSeeds = plan.runs.back().seed != plan.seeds.front();
    if (!chosen.front().isTuned || hasOtherSeeds) {
        return false;
    }
    const std::size_t before = plan.runs.size();
    const int round = plan.runs.back().round + 1;
    if (plan.searches && round < kMaxSearchRounds) {
        for (const ChosenTrials& ofVariant : chosen) {
            const TrialResult& best = *std::ranges::find(rows, ofVariant.runs.front(), &TrialResult::run);
            const bool isFarOff = best.outcome == RunState::failed || best.hasNotLearned;
            addNeighbors(plan, plan.runs[best.run], round, isFarOff);
        }
    }
    // The tuning is over when no variant has an untried neighbor left, or when no further round is allowed.
    if (plan.runs.size() == before && plan.seeds.size() > 1) {
        addOtherSeeds(plan, rows, round);
    }
    countRuns(plan);
    return plan.runs.size() > before;
}

}  // namespace gossip
