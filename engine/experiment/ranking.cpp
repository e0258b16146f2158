// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/ranking.h"

#include <gossip/core/format.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <string>
#include <tuple>
#include <utility>

namespace gossip {

std::string formatSeedStats(const SeedStats& stats, const std::function<std::string(double)>& format)
{
    return format(stats.mean) + (stats.interval ? " ± " + format(stats.interval->high - stats.mean) : "");
}

namespace ranking {

namespace {

constexpr std::size_t kMaxDescribedRivals = 5;
constexpr double kNotableFall = 0.15;  // Of the final score below the target; far more than evaluations fluctuate.
constexpr double kRoundingAllowance = 1.0 + 1e-6;  // Keeps a difference of exactly one evaluation interval a tie.

bool isScore(Measure measure)
{
    return measure == Measure::testScore || measure == Measure::validationScore;
}

bool isToTarget(Measure measure)
{
    return measure == Measure::time || measure == Measure::traffic;
}

int missingSeeds(const Arm& arm, Measure measure)
{
    const std::optional<SeedStats>& stats = statsOf(*arm.outcome, measure);
    return arm.outcome->runs - (stats ? stats->count : 0);
}

bool isCandidate(const Arm& arm, Measure measure)
{
    const ArmResult& outcome = *arm.outcome;
    if (!outcome.getsVerdict() || !isToTarget(measure)) {
        return outcome.getsVerdict() && statsOf(outcome, measure);
    }
    const auto stalls = outcome.misses.find("stall");
    const bool alwaysStalls = stalls != outcome.misses.end() && stalls->second.count == outcome.runs;
    const std::optional<SeedStats>& sent = outcome.bytesToTarget ? outcome.bytesToTarget : outcome.bytesSent;
    const bool hasTraffic = sent && sent->maximum > 0.0;  // Training alone must not win on traffic.
    return (outcome.reached > 0 || (arm.canReachTarget && !alwaysStalls)) && (measure == Measure::time || hasTraffic);
}

/// Returns the values by seed. A seed that missed the target is censored: it gets what its whole run took, which is
/// less than the unknown true value.
SeedValues valuesOrBounds(const ArmResult& outcome, Measure measure)
{
    const std::optional<SeedStats>& stats = statsOf(outcome, measure);
    SeedValues values = stats ? stats->values : SeedValues();
    if (const auto& whole = measure == Measure::time ? outcome.endS : outcome.bytesSent; whole && isToTarget(measure)) {
        values.insert(whole->values.begin(), whole->values.end());
    }
    return values;
}

/// Returns by how much the arm's value may be too large because the target is noticed only at the next evaluation.
double resolutionOf(const Arm& arm, Measure measure)
{
    const ArmResult& outcome = *arm.outcome;
    const double intervalS = arm.evaluationIntervalS * kRoundingAllowance;
    if (measure == Measure::traffic && outcome.bytesSent && outcome.endS && outcome.endS->mean > 0.0) {
        return intervalS * outcome.bytesSent->mean / outcome.endS->mean;
    }
    return measure == Measure::time ? intervalS : 0.0;
}

Difference leadOver(const Arm& first, const Arm& rival, Measure measure)
{
    const SeedValues own = valuesOrBounds(*first.outcome, measure);
    const SeedValues other = valuesOrBounds(*rival.outcome, measure);
    Difference lead = isScore(measure) ? pairedDifference(own, other)
                                       : pairedDifference(other, own, 0.0, resolutionOf(rival, measure));
    if (lead.mean <= 0.0) {
        lead.pValue = 1.0;  // A rival that was stopped early has not been shown to be better or worse.
    }
    return lead;
}

const char* measureLabel(Measure measure, Metric metric)
{
    const bool isBalanced = metric == Metric::balancedAccuracy;
    switch (measure) {
    case Measure::time:
        return GOSSIP_TEXT("Time to target");
    case Measure::traffic:
        return GOSSIP_TEXT("Traffic to target");
    case Measure::testScore:
        return isBalanced ? GOSSIP_TEXT("Final balanced accuracy") : GOSSIP_TEXT("Final accuracy");
    case Measure::validationScore:
        return isBalanced ? GOSSIP_TEXT("Balanced validation accuracy") : GOSSIP_TEXT("Validation accuracy");
    case Measure::consensus:
        break;
    }
    return GOSSIP_TEXT("Consensus distance");
}

std::string formatMeasure(Measure measure, double value)
{
    return isScore(measure)              ? formatCompactPercent(value)
           : measure == Measure::time    ? formatSeconds(value) + " s"
           : measure == Measure::traffic ? formatBytes(value)
                                         : formatDistance(value);
}

/// Differences between scores are given in percentage points.
std::string formatLead(Measure measure, double lead)
{
    const double size = std::abs(lead);
    return (lead < 0.0 ? "−" : "") +
           (isScore(measure) ? formatPercentagePoints(size) + " pp" : formatMeasure(measure, size));
}

/// Returns true if the evaluations are too far apart to show any difference in time or traffic to the target.
bool allReachedAtFirstEvaluation(const Arms& arms, const Ranking& ranking)
{
    return isToTarget(ranking.measure) && ranking.candidates > 1 && !ranking.winner() &&
           std::ranges::all_of(arms, [](const Arm& arm) {
               return arm.outcome->timeToTargetS && missingSeeds(arm, Measure::time) == 0 &&
                      arm.outcome->timeToTargetS->maximum < 1.5 * arm.evaluationIntervalS;
           });
}

LocalizedText describeResult(const Arms& arms, const Ranking& ranking, const Scenario& scenario)
{
    const Measure measure = ranking.measure;
    const auto valueOf = [measure](const Arm& arm) {
        return formatSeedStats(*statsOf(*arm.outcome, measure),
                               [measure](double value) { return formatMeasure(measure, value); });
    };
    const Arm& first = arms[ranking.order.front()];
    std::vector<TextArgument> arguments{
        translatable(measureLabel(measure, scenario.evaluation.metric)),
        isToTarget(measure) ? " (" + formatCompactPercent(scenario.effectiveTargetAccuracy()) + ")" : ""};
    if (missingSeeds(first, measure) > 0) {
        return {GOSSIP_TEXT("%1%2: no winner, because none has a result with every seed."), arguments};
    }
    if (allReachedAtFirstEvaluation(arms, ranking)) {
        return {GOSSIP_TEXT("%1%2: no winner, because all had reached the target by the first evaluation."), arguments};
    }
    arguments.insert(arguments.end(), {first.name, valueOf(first)});
    if (ranking.winner()) {
        return {GOSSIP_TEXT("%1%2: %3 is best, with %4."), arguments};
    }
    std::size_t last = 0;  // The last candidate that has a value for every seed.
    while (last + 1 < ranking.candidates && missingSeeds(arms[ranking.order[last + 1]], measure) == 0) {
        ++last;
    }
    if (last == 0) {
        return {arms.size() == 1 ? GOSSIP_TEXT("%1%2: %4 for %3.")
                                 : GOSSIP_TEXT("%1%2: %4 for %3; no other has a comparable result."),
                arguments};
    }
    arguments.insert(arguments.end(), {arms[ranking.order[last]].name, valueOf(arms[ranking.order[last]])});
    return {ranking.leads.empty() ? GOSSIP_TEXT("%1%2: from %4 for %3 to %6 for %5.")
                                  : GOSSIP_TEXT("%1%2: no clear winner, from %4 for %3 to %6 for %5."),
            arguments};
}

LocalizedText describeLead(const Arm& first, const Arm& rival, const Difference& lead, Measure measure)
{
    const bool isBound = missingSeeds(rival, measure) > 0;
    if (!lead.interval || (isBound && !lead.isSignificant)) {
        return {GOSSIP_TEXT("%1 and %2 cannot be told apart, because too few runs have a result."),
                {first.name, rival.name}};
    }
    const char* text = nullptr;
    if (lead.isSignificant) {
        text = isBound ? GOSSIP_TEXT("%1 leads %2, which missed the target, by at least %3 (95 % CI %4 to %5, n = %6).")
                       : GOSSIP_TEXT("%1 leads %2 by %3 (95 % CI %4 to %5, n = %6).");
    } else if (isToTarget(measure) && std::abs(lead.mean) <= resolutionOf(rival, measure)) {
        text = GOSSIP_TEXT("%1 and %2 are tied: the difference of %3 (95 % CI %4 to %5, n = %6) is within one "
                           "evaluation interval.");
    } else if (lead.interval->low > 0.0) {
        text = GOSSIP_TEXT("%1 and %2 cannot be told apart: the difference of %3 (95 % CI %4 to %5, n = %6) is not "
                           "significant after Holm's correction for multiple comparisons.");
    } else {
        text = GOSSIP_TEXT("%1 and %2 cannot be told apart: the difference is %3 (95 % CI %4 to %5, n = %6).");
    }
    return {text,
            {first.name, rival.name, formatLead(measure, lead.mean), formatLead(measure, lead.interval->low),
             formatLead(measure, lead.interval->high), std::to_string(lead.count)}};
}

const char* stopCauseLabel(const std::string& stoppedBy)
{
    return stoppedBy == "seconds"  ? GOSSIP_TEXT("the time limit")
           : stoppedBy == "epochs" ? GOSSIP_TEXT("the epoch limit")
           : stoppedBy == "steps"  ? GOSSIP_TEXT("the step limit")
           : stoppedBy == "stall"  ? GOSSIP_TEXT("a stall")
                                   : GOSSIP_TEXT("an unrecorded cause");
}

}  // namespace

std::optional<std::size_t> Ranking::winner() const
{
    const bool isClear = !leads.empty() && std::ranges::all_of(leads, &Difference::isSignificant);
    return isClear ? std::optional(order.front()) : std::nullopt;
}

const std::optional<SeedStats>& statsOf(const ArmResult& outcome, Measure measure)
{
    switch (measure) {
    case Measure::time:
        return outcome.timeToTargetS;
    case Measure::traffic:
        return outcome.bytesToTarget;
    case Measure::testScore:
        return outcome.accuracy;
    case Measure::validationScore:
        return outcome.validationScore;
    case Measure::consensus:
        break;
    }
    return outcome.consensusDistance;
}

Ranking rank(const Arms& arms, Measure measure)
{
    Ranking ranking{measure, std::vector<std::size_t>(arms.size()), 0, {}};
    std::iota(ranking.order.begin(), ranking.order.end(), std::size_t(0));
    std::ranges::stable_sort(ranking.order, {}, [&](std::size_t index) {
        constexpr double kNone = std::numeric_limits<double>::infinity();
        const ArmResult& outcome = *arms[index].outcome;
        const std::optional<SeedStats>& stats = statsOf(outcome, measure);
        const std::optional<SeedStats>& score = outcome.validationScore ? outcome.validationScore : outcome.accuracy;
        return std::tuple(!isCandidate(arms[index], measure), !stats, missingSeeds(arms[index], measure),
                          stats ? (isScore(measure) ? -stats->mean : stats->mean) : kNone,
                          score ? -score->mean : kNone);
    });
    const std::size_t count = ranking.candidates =
        std::size_t(std::ranges::count_if(arms, [measure](const Arm& arm) { return isCandidate(arm, measure); }));
    if (count < 2) {
        return ranking;
    }
    const Arm& first = arms[ranking.order.front()];
    if (first.outcome->runs >= kMinSeedsForClaim && missingSeeds(first, measure) == 0) {
        for (std::size_t place = 1; place < count; ++place) {
            ranking.leads.push_back(leadOver(first, arms[ranking.order[place]], measure));
        }
        applyHolmCorrection(ranking.leads, count * (count - 1) / 2);
    }
    return ranking;
}

std::vector<LocalizedText> describe(const Arms& arms, const Ranking& ranking, const Scenario& scenario,
                                    bool isMainMeasure)
{
    if (ranking.candidates == 0 || !statsOf(*arms[ranking.order.front()].outcome, ranking.measure)) {
        return {};
    }
    std::vector<LocalizedText> sentences{describeResult(arms, ranking, scenario)};
    if (allReachedAtFirstEvaluation(arms, ranking)) {
        if (isMainMeasure) {
            sentences.push_back(
                {GOSSIP_TEXT("To compare them, shorten the evaluation interval or raise the target accuracy."), {}});
        }
        return sentences;
    }
    const Arm& first = arms[ranking.order.front()];
    std::vector<std::size_t> rivals(ranking.leads.size());
    std::iota(rivals.begin(), rivals.end(), std::size_t(0));
    const auto beaten = std::stable_partition(rivals.begin(), rivals.end(),
                                              [&](std::size_t rival) { return !ranking.leads[rival].isSignificant; });
    const auto tied = std::size_t(beaten - rivals.begin());
    rivals.resize(std::min(rivals.size(), isMainMeasure ? kMaxDescribedRivals : 1));
    for (const std::size_t rival : rivals) {
        sentences.push_back(describeLead(first, arms[ranking.order[rival + 1]], ranking.leads[rival], ranking.measure));
    }
    if (tied > rivals.size()) {
        sentences.push_back({GOSSIP_TEXT("%1 more cannot be told apart from %2 either."),
                             {std::to_string(tied - rivals.size()), first.name}});
    }
    return sentences;
}

LocalizedText describeNoResult(const Arms& arms, const Scenario& scenario)
{
    if (std::ranges::none_of(arms, [](const Arm& arm) { return arm.outcome->getsVerdict(); })) {
        return {GOSSIP_TEXT("There is no verdict: each candidate diverged or did not learn."), {}};
    }
    if (std::ranges::any_of(arms, [](const Arm& arm) { return arm.outcome->reached > 0; }) ||
        scenario.effectiveTargetAccuracy() <= 0.0 || scenario.workload != Workload::training) {
        return {GOSSIP_TEXT("There is no result that could be ranked."), {}};
    }
    return {GOSSIP_TEXT("No run held the target accuracy of %1 for two consecutive evaluations."),
            {formatCompactPercent(scenario.effectiveTargetAccuracy())}};
}

std::vector<LocalizedText> describeWarnings(const Arms& arms)
{
    std::vector<LocalizedText> sentences;
    for (const Arm& arm : arms) {
        const ArmResult& outcome = *arm.outcome;
        const auto add = [&](int count, const char* text) {
            if (count > 0) {
                sentences.push_back({text, {arm.name, std::to_string(count), std::to_string(outcome.runs)}});
            }
        };
        add(outcome.diverged, GOSSIP_TEXT("%1 gets no verdict: it diverged in %2 of %3 runs."));
        add(outcome.notLearned, GOSSIP_TEXT("%1 gets no verdict: it failed to learn in %2 of %3 runs."));
        add(outcome.silent, GOSSIP_TEXT("%1 never communicated in %2 of %3 runs: its workers trained alone until the "
                                        "final averaging."));
        const std::optional<SeedStats>& score = outcome.validationScore ? outcome.validationScore : outcome.accuracy;
        if (outcome.getsVerdict() && outcome.reached == outcome.runs && score &&
            score->mean < arm.target - kNotableFall) {
            sentences.push_back({GOSSIP_TEXT("%1 reached the target, but then fell to %2."),
                                 {arm.name, formatCompactPercent(score->mean)}});
        }
    }
    return sentences;
}

std::vector<LocalizedText> describeMisses(const Arms& arms, const Scenario& scenario)
{
    std::vector<LocalizedText> sentences;
    if (scenario.workload != Workload::training || scenario.effectiveTargetAccuracy() <= 0.0) {
        return sentences;
    }
    const auto missedLikeTheFirst = [&arms](const Arm& arm) {
        const ArmResult& outcome = *arm.outcome;
        return arm.canReachTarget && outcome.getsVerdict() && outcome.reached == 0 && outcome.misses.size() == 1 &&
               arms.front().outcome->misses.contains(outcome.misses.begin()->first);
    };
    if (arms.size() > 1 && std::ranges::all_of(arms, missedLikeTheFirst)) {
        sentences.push_back({GOSSIP_TEXT("All runs missed the target: %1 stopped them."),
                             {translatable(stopCauseLabel(arms.front().outcome->misses.begin()->first))}});
        return sentences;
    }
    for (const Arm& arm : arms) {
        if (!arm.canReachTarget || !arm.outcome->getsVerdict()) {
            continue;  // More training would not have helped, and another sentence says why.
        }
        for (const auto& [stoppedBy, misses] : arm.outcome->misses) {
            sentences.push_back(
                {GOSSIP_TEXT("%1 missed the target in %2 of %3 runs: %4 stopped it after %5 s, at epoch %6."),
                 {arm.name, std::to_string(misses.count), std::to_string(arm.outcome->runs),
                  translatable(stopCauseLabel(stoppedBy)), formatSeconds(misses.meanTimeS),
                  formatSignificant(misses.meanEpochs, 3)}});
        }
    }
    return sentences;
}

std::optional<LocalizedText> describeTooFewSeeds(const Arms& arms)
{
    if (std::ranges::any_of(arms, [](const Arm& arm) { return arm.outcome->runs >= kMinSeedsForClaim; })) {
        return std::nullopt;
    }
    return LocalizedText{
        GOSSIP_TEXT("With fewer than three seeds, run-to-run variance is unknown, so no winner is named."), {}};
}

}  // namespace ranking

}  // namespace gossip
