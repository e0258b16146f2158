// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_result.h>

#include "experiment/ranking.h"
#include "scenario/protocol_overrides.h"

#include <gossip/core/format.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <iterator>

namespace gossip {

namespace {

using Standings = std::vector<ArmResult>;

constexpr double kNotableWaitShare = 0.2;  // A smaller fraction of waiting time is not worth mentioning.
constexpr double kSaturatedLinkShare = 0.8;

TextArgument raceProtocolLabel(const std::string& protocol)
{
    return translatable(findProtocol(protocol)->label);
}

RaceRanking toRaceRanking(const ranking::Ranking& ranked, const Standings& standings)
{
    RaceRanking named;
    named.hasWinner = ranked.winner().has_value();
    for (std::size_t place = 0; place < ranked.candidates; ++place) {
        const ArmResult& standing = standings[ranked.order[place]];
        if (ranking::statsOf(standing, ranked.measure)) {
            named.order.push_back(standing.protocol);
        }
        if (place == 0 || named.order.empty()) {
            continue;
        }
        if (!ranked.leads.empty()) {
            named.leads[standing.protocol] = ranked.leads[place - 1];
        }
        if (ranked.leads.empty() || !ranked.leads[place - 1].isSignificant) {
            named.tiedWithFirst.push_back(standing.protocol);
        }
    }
    return named;
}

/// Explains what slowed the other protocols down, as far as the metrics show it.
void addSlowdownCauses(const Standings& standings, const ArmResult& winner, std::vector<LocalizedText>& sentences)
{
    const auto mean = [](const std::optional<SeedStats>& stats) { return stats ? stats->mean : 0.0; };
    const auto most = [&](std::optional<SeedStats> ArmResult::*field) -> const ArmResult& {
        return *std::ranges::max_element(standings, {}, [&](const ArmResult& each) {
            return &each != &winner && each.getsVerdict() ? mean(each.*field) : -1.0;
        });
    };
    const ArmResult& waiting = most(&ArmResult::waitedShare);
    if (mean(waiting.waitedShare) >= std::max(kNotableWaitShare, 2.0 * mean(winner.waitedShare))) {
        sentences.push_back({GOSSIP_TEXT("%1 spent %2 of its time waiting for other workers; %3 spent %4."),
                             {raceProtocolLabel(waiting.protocol), formatCompactPercent(mean(waiting.waitedShare)),
                              raceProtocolLabel(winner.protocol), formatCompactPercent(mean(winner.waitedShare))}});
    }
    const ArmResult& busy = most(&ArmResult::bottleneckShare);
    if (mean(busy.bottleneckShare) >= kSaturatedLinkShare) {
        sentences.push_back({findProtocol(busy.protocol)->hasServer
                                 ? GOSSIP_TEXT("With %1 the server's link was in use for %2 of the time.")
                                 : GOSSIP_TEXT("With %1 the busiest worker's link was in use for %2 of the time."),
                             {raceProtocolLabel(busy.protocol), formatCompactPercent(mean(busy.bottleneckShare))}});
    }
}

/// Returns the arms to rank, and adds a note for each protocol that cannot reach the target accuracy.
ranking::Arms raceArms(const Scenario& scenario, const Standings& standings, std::vector<LocalizedText>& notes)
{
    const double target = scenario.effectiveTargetAccuracy();
    ranking::Arms arms;
    for (const ArmResult& standing : standings) {
        const std::optional<double> limit =
            standing.reached == 0 ? accuracyLimit(scenario::withProtocol(scenario, standing.protocol), nullptr)
                                  : std::nullopt;
        const bool canReach = !limit || *limit >= target;
        arms.push_back({&standing, raceProtocolLabel(standing.protocol), scenario.evaluation.everyS, canReach, target});
        if (!canReach) {
            notes.push_back({GOSSIP_TEXT("%1 cannot reach %2 however long it trains: a site alone reaches %3 at most."),
                             {arms.back().name, formatCompactPercent(target), formatCompactPercent(*limit)}});
        }
    }
    return arms;
}

LocalizedText raceConditionsText(const Scenario& scenario)
{
    if (!scenario.traces.isEmpty()) {
        return {GOSSIP_TEXT("%1 workers; links or speeds from the scenario's traces; %2"),
                {std::to_string(scenario.workers.count),
                 translatable(scenario.clock == Clock::simulated ? GOSSIP_TEXT("simulated time")
                                                                 : GOSSIP_TEXT("real time on this PC"))}};
    }
    const NetworkSpec& network = scenario.network;
    const TextArgument bandwidth = network.bandwidthMbps > 0.0 ? formatShortest(network.bandwidthMbps) + " Mbit/s"
                                                               : translatable(GOSSIP_TEXT("unlimited"));
    return {scenario.clock == Clock::simulated
                ? GOSSIP_TEXT("%1 workers; latency %2 ms, bandwidth %3, message loss %4; simulated time")
                : GOSSIP_TEXT("%1 workers; latency %2 ms, bandwidth %3, message loss %4; real time"),
            {std::to_string(scenario.workers.count), formatShortest(network.latencyMs), bandwidth,
             formatCompactPercent(network.loss)}};
}

}  // namespace

RaceVerdict raceVerdict(const Scenario& scenario, const std::vector<ArmResult>& standings, bool isTuned)
{
    RaceVerdict verdict;
    if (standings.empty()) {
        return verdict;
    }
    verdict.conditions = raceConditionsText(scenario);
    // Nothing is ranked while a protocol has no completed run, because that protocol might be the best.
    const auto ended = std::ranges::count_if(standings, [](const ArmResult& each) { return each.runs > 0; });
    if (ended < std::ssize(standings)) {
        verdict.headline = {ended == 0
                                ? GOSSIP_TEXT("No run has finished yet.")
                                : GOSSIP_TEXT("Nothing is decided yet: only %1 of %2 protocols have finished a run."),
                            {std::to_string(ended), std::to_string(standings.size())}};
        return verdict;
    }

    using ranking::Measure;
    const auto append = [](std::vector<LocalizedText>& to, const std::vector<LocalizedText>& more) {
        to.insert(to.end(), more.begin(), more.end());
    };
    const ranking::Arms arms = raceArms(scenario, standings, verdict.notes);
    const Measure main = scenario.effectiveTargetAccuracy() > 0.0 ? Measure::time : Measure::testScore;
    const auto judge = [&](Measure measure) {
        const ranking::Ranking ranked = ranking::rank(arms, measure);
        append(verdict.details, ranking::describe(arms, ranked, scenario, measure == main));
        if (measure == main && verdict.details.empty()) {
            verdict.details.push_back(ranking::describeNoResult(arms, scenario));
        }
        if (const auto winner = ranked.winner(); winner && measure == Measure::time) {
            addSlowdownCauses(standings, standings[*winner], verdict.details);
        }
        return toRaceRanking(ranked, standings);
    };
    if (main == Measure::time) {
        verdict.time = judge(Measure::time);
        verdict.traffic = judge(Measure::traffic);
    }
    verdict.quality = judge(Measure::testScore);
    verdict.headline = verdict.details.front();
    verdict.details.erase(verdict.details.begin());

    verdict.warnings = ranking::describeWarnings(arms);
    if (main == Measure::time) {
        const bool usedValidation =
            std::ranges::any_of(standings, [](const ArmResult& each) { return each.validationScore.has_value(); });
        verdict.notes.push_back(
            {GOSSIP_TEXT("Time and traffic to the target include the final averaging or upload; %1."),
             {translatable(targetSplitNote(usedValidation).text)}});
    }
    append(verdict.notes, ranking::describeMisses(arms, scenario));
    if (scenario.evaluation.metric == Metric::balancedAccuracy) {
        verdict.notes.push_back(
            {GOSSIP_TEXT("The final accuracy is balanced: every class has the same weight, whatever its size."), {}});
    }
    if (const std::optional<LocalizedText> note = ranking::describeTooFewSeeds(arms)) {
        verdict.notes.push_back(*note);
        verdict.summary.push_back(*note);
    } else if (!verdict.details.empty()) {
        verdict.summary.push_back(verdict.details.front());
    }
    if (!isTuned && standings.size() > 1) {
        verdict.notes.push_back(
            {GOSSIP_TEXT("The learning rates were not tuned, and tuning can change the ranking."), {}});
        verdict.summary.push_back(verdict.notes.back());
        verdict.notes.push_back(
            {GOSSIP_TEXT("To tune them, select “Tune learning rates” in Advanced mode, or add --tune to the command."),
             {}});
    }
    return verdict;
}

}  // namespace gossip
