// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_result.h>

#include "experiment/race_metrics.h"
#include "scenario/protocol_overrides.h"

#include <gossip/core/format.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <functional>
#include <limits>

namespace gossip {

namespace {

using race::isGossip;

using StandingField = std::optional<SeedStats> RaceStanding::*;
using Standings = std::vector<RaceStanding>;

constexpr double kNotableWaitShare = 0.2;  // A smaller fraction of waiting time is not worth mentioning.
constexpr double kSaturatedLinkShare = 0.8;

const RaceStanding& findStanding(const Standings& standings, const std::string& protocol)
{
    return *std::find_if(standings.begin(), standings.end(),
                         [&](const RaceStanding& s) { return s.protocol == protocol; });
}

TextArgument raceProtocolLabel(const std::string& protocol)
{
    return translatable(findProtocol(protocol)->label);
}

bool contains(const std::vector<std::string>& names, const std::string& name)
{
    return std::find(names.begin(), names.end(), name) != names.end();
}

/// Ranks the protocols by how many seeds lack the metric, then by its mean. A seed without the metric is worse than any
/// seed that has it.
/// \param sign  1 if smaller values are better, −1 if larger ones are.
RaceRanking rankProtocols(const Standings& standings, StandingField field, double sign)
{
    struct RankEntry {
        const RaceStanding* standing;
        int missing;
        double mean, best, worst;  // Multiplied by sign, so that smaller is better.
    };
    std::vector<RankEntry> places;
    for (const RaceStanding& standing : standings) {
        if (const std::optional<SeedStats>& stats = standing.*field) {
            const int missing = standing.runs - stats->count;
            const double best = std::min(sign * stats->minimum, sign * stats->maximum);
            const double worst = std::max(sign * stats->minimum, sign * stats->maximum);
            places.push_back({&standing, missing, sign * stats->mean, best,
                              missing > 0 ? std::numeric_limits<double>::infinity() : worst});
        }
    }
    std::stable_sort(places.begin(), places.end(), [](const RankEntry& a, const RankEntry& b) {
        return a.missing != b.missing ? a.missing < b.missing : a.mean < b.mean;
    });
    RaceRanking found;
    for (const RankEntry& place : places) {
        if (!found.order.empty() && place.best <= places.front().worst) {
            found.tiedWithFirst.push_back(place.standing->protocol);
        }
        found.order.push_back(place.standing->protocol);
    }
    return found;
}

/// Builds the RaceVerdict of one race.
class VerdictBuilder {
public:
    VerdictBuilder(const Scenario& scenario, const Standings& standings) : m_scenario(scenario), m_standings(standings)
    {
        m_verdict.time = rankProtocols(standings, &RaceStanding::timeToTargetS, 1.0);
        Standings exchanging = standings;  // A protocol that never sends has no traffic to compare.
        std::erase_if(exchanging, [](const RaceStanding& s) { return !findProtocol(s.protocol)->exchanges; });
        m_verdict.traffic = rankProtocols(exchanging, &RaceStanding::bytesToTarget, 1.0);
        m_verdict.quality = rankProtocols(standings, &RaceStanding::accuracy, -1.0);
    }
    RaceVerdict build()
    {
        const auto missing = std::count_if(m_standings.begin(), m_standings.end(),
                                           [](const RaceStanding& standing) { return standing.runs == 0; });
        if (missing > 0) {
            m_verdict = {};
            m_verdict.headline = undecidedHeadline(int(missing));
        } else {
            m_verdict.headline = headline();
            if (!m_verdict.time.order.empty()) {
                addReasons();
                addTradeOffs();
                addTrafficWinner();
            }
            if (hasTarget() && !m_verdict.quality.order.empty()) {  // Without a target, this is the headline.
                m_verdict.otherWinners.push_back(accuracyWinner());
            }
            addLocalOnlyComparison();
            addNotes();
        }
        m_verdict.conditions = conditions();
        return std::move(m_verdict);
    }

private:
    [[nodiscard]] bool hasTarget() const { return m_scenario.effectiveTargetAccuracy() > 0.0; }
    [[nodiscard]] std::string goal() const { return formatCompactPercent(m_scenario.effectiveTargetAccuracy()); }
    [[nodiscard]] double mean(const std::string& protocol, StandingField field) const
    {
        return (findStanding(m_standings, protocol).*field)->mean;
    }
    [[nodiscard]] std::string timeOf(const std::string& protocol) const
    {
        return formatSeconds(mean(protocol, &RaceStanding::timeToTargetS));
    }
    [[nodiscard]] double trafficOf(const std::string& protocol) const
    {
        return mean(protocol, &RaceStanding::bytesToTarget);
    }
    [[nodiscard]] double accuracyOf(const std::string& protocol) const
    {
        return mean(protocol, &RaceStanding::accuracy);
    }

    [[nodiscard]] LocalizedText undecidedHeadline(int missing) const;
    [[nodiscard]] LocalizedText headline() const;
    [[nodiscard]] LocalizedText tiedHeadline() const;
    [[nodiscard]] LocalizedText clearHeadline() const;
    void addReasons();
    void addTradeOffs();
    void addTrafficWinner();
    [[nodiscard]] LocalizedText accuracyWinner() const;
    void addLocalOnlyComparison();
    void addNotes();
    [[nodiscard]] LocalizedText conditions() const;

    const Scenario& m_scenario;
    const Standings& m_standings;
    RaceVerdict m_verdict;
};

/// No winner is named while a protocol has no completed run, because that protocol might be the best.
LocalizedText VerdictBuilder::undecidedHeadline(int missing) const
{
    if (missing == int(m_standings.size())) {
        return {GOSSIP_TEXT("No run has come to its end yet."), {}};
    }
    return {GOSSIP_TEXT("Nothing is decided yet: only %1 of %2 protocols came to the end of a run."),
            {std::to_string(int(m_standings.size()) - missing), std::to_string(m_standings.size())}};
}

LocalizedText VerdictBuilder::headline() const
{
    if (!hasTarget()) {
        return m_verdict.quality.order.empty() ? LocalizedText{GOSSIP_TEXT("All runs failed."), {}} : accuracyWinner();
    }
    const RaceRanking& time = m_verdict.time;
    if (time.order.empty()) {
        if (m_verdict.quality.order.empty()) {
            return {GOSSIP_TEXT("Nobody reached %1: all runs failed."), {goal()}};
        }
        const std::string& best = m_verdict.quality.order.front();
        return {GOSSIP_TEXT("Nobody reached %1. %2 came closest, with %3."),
                {goal(), raceProtocolLabel(best), formatCompactPercent(accuracyOf(best))}};
    }
    if (!time.tiedWithFirst.empty()) {
        return tiedHeadline();
    }
    const std::string& first = time.order.front();
    const bool gossipRuns = std::any_of(m_standings.begin(), m_standings.end(),
                                        [](const RaceStanding& s) { return s.runs > 0 && isGossip(s.protocol); });
    if (isGossip(first) || !gossipRuns) {
        return clearHeadline();
    }
    const auto gossip = std::find_if(time.order.begin(), time.order.end(), isGossip);
    if (gossip == time.order.end()) {
        return {GOSSIP_TEXT("Gossip did not get there: %1 reached %2 after %3 s, no gossip did."),
                {raceProtocolLabel(first), goal(), timeOf(first)}};
    }
    return {GOSSIP_TEXT("Gossip was not the fastest: %1 reached %2 after %3 s, the best gossip, %4, after %5 s."),
            {raceProtocolLabel(first), goal(), timeOf(first), raceProtocolLabel(*gossip), timeOf(*gossip)}};
}

LocalizedText VerdictBuilder::tiedHeadline() const
{
    const RaceRanking& time = m_verdict.time;
    const std::string& first = time.order.front();
    const std::string& next = time.tiedWithFirst.front();
    const RaceStanding& other = findStanding(m_standings, next);
    if (other.reached < findStanding(m_standings, first).reached) {
        return {GOSSIP_TEXT("%1 got to %2 with more seeds than anybody, after %3 s; %4 with %5 of %6, after %7 s."),
                {raceProtocolLabel(first), goal(), timeOf(first), raceProtocolLabel(next),
                 std::to_string(other.reached), std::to_string(other.runs), timeOf(next)}};
    }
    if (mean(first, &RaceStanding::timeToTargetS) == mean(next, &RaceStanding::timeToTargetS)) {
        return {GOSSIP_TEXT("%1 and %2 were equally fast: %3 after %4 s."),
                {raceProtocolLabel(first), raceProtocolLabel(next), goal(), timeOf(first)}};
    }
    if (time.tiedWithFirst.size() == 1) {
        return {GOSSIP_TEXT("%1 was the fastest on average, %2 after %3 s, but the difference to %4 (%5 s) is within "
                            "the spread of the seeds."),
                {raceProtocolLabel(first), goal(), timeOf(first), raceProtocolLabel(next), timeOf(next)}};
    }
    return {GOSSIP_TEXT("%1 was the fastest on average, %2 after %3 s, but the differences to %4 others, first of all "
                        "%5 (%6 s), are within the "
                        "spread of the seeds."),
            {raceProtocolLabel(first), goal(), timeOf(first), std::to_string(time.tiedWithFirst.size()),
             raceProtocolLabel(next), timeOf(next)}};
}

LocalizedText VerdictBuilder::clearHeadline() const
{
    const std::vector<std::string>& order = m_verdict.time.order;
    const std::string& first = order.front();
    if (order.size() == 1) {
        return {GOSSIP_TEXT("Only %1 reached %2, after %3 s."), {raceProtocolLabel(first), goal(), timeOf(first)}};
    }
    const std::string& next = order[1];
    const double faster = mean(next, &RaceStanding::timeToTargetS) / mean(first, &RaceStanding::timeToTargetS);
    if (trafficOf(first) == 0.0 || trafficOf(next) == 0.0) {
        return {GOSSIP_TEXT("%1 was the fastest: %2 after %3 s, %4 times as fast as %5."),
                {raceProtocolLabel(first), goal(), timeOf(first), formatRatio(faster), raceProtocolLabel(next)}};
    }
    const std::string traffic = formatRatio(trafficOf(first) / trafficOf(next));
    return {traffic.starts_with("1/")
                ? GOSSIP_TEXT("%1 was the fastest: %2 after %3 s, %4 times as fast as %5, with %6 of its traffic.")
                : GOSSIP_TEXT("%1 was the fastest: %2 after %3 s, %4 times as fast as %5, with %6 times its traffic."),
            {raceProtocolLabel(first), goal(), timeOf(first), formatRatio(faster), raceProtocolLabel(next), traffic}};
}

/// If there is a clear winner, explains what slowed the other protocols down.
void VerdictBuilder::addReasons()
{
    if (!m_verdict.time.tiedWithFirst.empty()) {
        return;
    }
    const std::string& first = m_verdict.time.order.front();
    const auto most = [&](StandingField field) {
        const RaceStanding* found = nullptr;
        for (const RaceStanding& each : m_standings) {
            if (each.protocol != first && each.*field &&
                (found == nullptr || (each.*field)->mean > (found->*field)->mean)) {
                found = &each;
            }
        }
        return found;
    };
    const RaceStanding* waiting = most(&RaceStanding::waitedShare);
    const double own = mean(first, &RaceStanding::waitedShare);
    if (waiting != nullptr && waiting->waitedShare->mean >= std::max(kNotableWaitShare, 2.0 * own)) {
        m_verdict.reasons.push_back(
            {GOSSIP_TEXT("%1 lost %2 of its time waiting for others, %3 lost %4."),
             {raceProtocolLabel(waiting->protocol), formatCompactPercent(waiting->waitedShare->mean),
              raceProtocolLabel(first), formatCompactPercent(own)}});
    }
    const RaceStanding* busy = most(&RaceStanding::bottleneckShare);
    if (busy != nullptr && busy->bottleneckShare->mean >= kSaturatedLinkShare) {
        m_verdict.reasons.push_back(
            {findProtocol(busy->protocol)->hasServer
                 ? GOSSIP_TEXT("With %1 the server's line was in use for %2 of the time.")
                 : GOSSIP_TEXT("With %1 the busiest machine's line was in use for %2 of the time."),
             {raceProtocolLabel(busy->protocol), formatCompactPercent(busy->bottleneckShare->mean)}});
    }
}

/// Lists the measures in which the fastest protocol lost by more than the variation between seeds.
void VerdictBuilder::addTradeOffs()
{
    const std::string& first = m_verdict.time.order.front();
    const RaceStanding& standing = findStanding(m_standings, first);
    const auto lost = [&](const RaceRanking& in) {
        return !in.order.empty() && in.order.front() != first && !contains(in.tiedWithFirst, first);
    };
    if (lost(m_verdict.traffic) && contains(m_verdict.traffic.order, first) &&
        trafficOf(m_verdict.traffic.order.front()) > 0.0) {
        const std::string& least = m_verdict.traffic.order.front();
        m_verdict.tradeOffs.push_back({GOSSIP_TEXT("For that %1 sent %2, %3 times as much as %4."),
                                       {raceProtocolLabel(first), formatBytes(trafficOf(first)),
                                        formatRatio(trafficOf(first) / trafficOf(least)), raceProtocolLabel(least)}});
    }
    if (standing.accuracy && lost(m_verdict.quality)) {
        const std::string& best = m_verdict.quality.order.front();
        m_verdict.tradeOffs.push_back(
            {GOSSIP_TEXT("%1 ends at %2, %3 points below %4."),
             {raceProtocolLabel(first), formatCompactPercent(accuracyOf(first)),
              formatPercentagePoints(accuracyOf(best) - accuracyOf(first)), raceProtocolLabel(best)}});
    }
    if (m_verdict.tradeOffs.empty()) {
        m_verdict.tradeOffs.push_back(
            {GOSSIP_TEXT("%1 lost neither in traffic nor in final accuracy."), {raceProtocolLabel(first)}});
    }
    if (standing.reached < standing.runs) {
        m_verdict.tradeOffs.push_back(
            {GOSSIP_TEXT("%1 got there with %2 of %3 seeds only."),
             {raceProtocolLabel(first), std::to_string(standing.reached), std::to_string(standing.runs)}});
    }
}

void VerdictBuilder::addTrafficWinner()
{
    const RaceRanking& traffic = m_verdict.traffic;
    if (traffic.order.empty()) {
        return;
    }
    const std::string& least = traffic.order.front();
    const std::string amount = formatBytes(trafficOf(least));
    if (!traffic.tiedWithFirst.empty()) {
        const std::string& next = traffic.tiedWithFirst.front();
        if (findStanding(m_standings, next).reached < findStanding(m_standings, least).reached) {
            return;  // The traffic that its other seeds would have needed is unknown.
        }
        m_verdict.otherWinners.push_back(
            {GOSSIP_TEXT("Least traffic until then: %1 with %2, but %3 (%4) is within the spread of the seeds."),
             {raceProtocolLabel(least), amount, raceProtocolLabel(next), formatBytes(trafficOf(next))}});
    } else {
        m_verdict.otherWinners.push_back(
            {GOSSIP_TEXT("Least traffic until then: %1 with %2."), {raceProtocolLabel(least), amount}});
    }
}

/// Requires that at least one protocol has a final accuracy.
LocalizedText VerdictBuilder::accuracyWinner() const
{
    const RaceRanking& quality = m_verdict.quality;
    const std::string& best = quality.order.front();
    const std::string accuracy = formatCompactPercent(accuracyOf(best));
    if (!quality.tiedWithFirst.empty()) {
        const std::string& next = quality.tiedWithFirst.front();
        return {GOSSIP_TEXT("Best final accuracy: %1 with %2, but %3 (%4) is within the spread of the seeds."),
                {raceProtocolLabel(best), accuracy, raceProtocolLabel(next), formatCompactPercent(accuracyOf(next))}};
    }
    return {GOSSIP_TEXT("Best final accuracy: %1 with %2."), {raceProtocolLabel(best), accuracy}};
}

/// Shows what one worker gains from communication. It compares local models, because the average of models that were
/// trained in isolation says nothing about that.
void VerdictBuilder::addLocalOnlyComparison()
{
    const RaceStanding* alone = nullptr;
    const RaceStanding* together = nullptr;
    for (const RaceStanding& each : m_standings) {
        const ProtocolInfo& protocol = *findProtocol(each.protocol);
        if (!each.workerAccuracyMean || protocol.family == ProtocolFamily::pooled) {
            continue;
        }
        const RaceStanding*& best = protocol.exchanges ? together : alone;
        if (best == nullptr || best->workerAccuracyMean->mean < each.workerAccuracyMean->mean) {
            best = &each;
        }
    }
    if (alone != nullptr && together != nullptr) {
        m_verdict.otherWinners.push_back(
            {GOSSIP_TEXT("On average a machine that learns alone is right on %1 of the test "
                         "pictures, with its own model; with %2 on %3."),
             {formatCompactPercent(alone->workerAccuracyMean->mean), raceProtocolLabel(together->protocol),
              formatCompactPercent(together->workerAccuracyMean->mean)}});
    }
}

void VerdictBuilder::addNotes()
{
    bool someMissed = false;  // True if a protocol missed a target that it could have reached.
    for (const RaceStanding& standing : m_standings) {
        if (!hasTarget() || standing.reached == standing.runs) {
            continue;
        }
        const std::optional<double> limit =
            accuracyLimit(scenario::withProtocol(m_scenario, standing.protocol), nullptr);
        if (!limit || *limit >= m_scenario.effectiveTargetAccuracy()) {
            someMissed = true;
            continue;
        }
        m_verdict.notes.push_back(
            {GOSSIP_TEXT("%1 cannot reach %2 however long it learns: a plant alone comes to %3 at most."),
             {raceProtocolLabel(standing.protocol), goal(), formatCompactPercent(*limit)}});
    }
    if (someMissed && m_scenario.stop.epochs > 0.0) {
        m_verdict.notes.push_back(
            {GOSSIP_TEXT("Everybody stopped at epoch %1: with more epochs, others may reach the goal, too."),
             {formatShortest(m_scenario.stop.epochs)}});
    }
    if (m_scenario.evaluation.metric == Metric::balancedAccuracy) {
        m_verdict.notes.push_back(
            {hasTarget()
                 ? GOSSIP_TEXT(
                       "The goal and the mean model's accuracy are balanced: each class counts the same, however "
                       "many pictures it has. Those of the machines' own models are not.")
                 : GOSSIP_TEXT("The final accuracy is balanced: each class counts the same, however many samples it "
                               "has. The accuracy of the local models is not."),
             {}});
    }
    if (m_standings.front().runs == 1) {
        m_verdict.notes.push_back({GOSSIP_TEXT("One seed only: what others would give is not known."), {}});
    }
}

LocalizedText VerdictBuilder::conditions() const
{
    if (!m_scenario.traces.isEmpty()) {
        return {GOSSIP_TEXT("%1 workers; lines or speeds by the scenario's tables; %2"),
                {std::to_string(m_scenario.workers.count),
                 translatable(m_scenario.clock == Clock::simulated ? GOSSIP_TEXT("virtual time (simulation)")
                                                                   : GOSSIP_TEXT("real time of this PC"))}};
    }
    const NetworkSpec& network = m_scenario.network;
    const TextArgument bandwidth = network.bandwidthMbps > 0.0 ? formatShortest(network.bandwidthMbps) + " Mbit/s"
                                                               : translatable(GOSSIP_TEXT("unlimited"));
    return {
        m_scenario.clock == Clock::simulated
            ? GOSSIP_TEXT("%1 workers; latency %2 ms, bandwidth %3, message loss %4; virtual time (simulated clock)")
            : GOSSIP_TEXT("%1 workers; latency %2 ms, bandwidth %3, message loss %4; real time (live clock)"),
        {std::to_string(m_scenario.workers.count), formatShortest(network.latencyMs), bandwidth,
         formatCompactPercent(network.loss)}};
}

}  // namespace

RaceVerdict raceVerdict(const Scenario& scenario, const std::vector<RaceStanding>& standings)
{
    return standings.empty() ? RaceVerdict() : VerdictBuilder(scenario, standings).build();
}

}  // namespace gossip
