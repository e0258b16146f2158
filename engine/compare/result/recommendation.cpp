// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/recommendation.h"

#include "engine/compare/plan/planning.h"
#include "engine/core/text/format.h"

#include <algorithm>

namespace gossip::compare {

namespace {

/// Returns the mean traffic that goes with the value by which \p variant is ranked.
double rankedTraffic(const ComparisonResult& result, const VariantResult& variant)
{
    return result.trafficOf(variant).value_or(Estimate()).mean;
}

/// Returns true if \p rival, which ties with \p leader, may be recommended in its place.
bool canReplaceLeader(const ComparisonResult& result, const VariantResult& rival, const VariantResult& leader)
{
    // With few or widely scattered runs, even a much slower rival ties.
    constexpr double kMaxSlowdown = 1.2;
    if (!rival.warnings.empty() || int(result.plan.seeds.size()) < kMinSeedsForClaim) {
        return false;
    }
    if (!result.ranksByTime) {
        return true;
    }
    return rival.reached >= leader.reached && rival.timeToTargetS->mean <= kMaxSlowdown * leader.timeToTargetS->mean;
}

/// Returns the leader, or the one among the rivals \p tied with it that sends least.
std::size_t variantToUse(const ComparisonResult& result, const std::vector<std::size_t>& tied)
{
    const VariantResult& leader = result.variants[*result.leader];
    std::size_t chosen = *result.leader;
    for (const std::size_t index : tied) {
        const VariantResult& rival = result.variants[index];
        const bool sendsLess = rankedTraffic(result, rival) < rankedTraffic(result, result.variants[chosen]);
        if (sendsLess && canReplaceLeader(result, rival, leader)) {
            chosen = index;
        }
    }
    return chosen;
}

LocalizedText adviceToUse(const ComparisonResult& result, const VariantResult& chosen)
{
    const Scenario& scenario = result.plan.firstScenario;
    const std::string target = formatCompactPercent(scenario.effectiveTargetAccuracy());
    const std::string traffic = formatBytes(rankedTraffic(result, chosen));
    if (result.ranksByTime) {
        const LocalizedText time{GOSSIP_TEXT("%1 s"), {formatTimeToTarget(chosen)}};
        if (chosen.reached < chosen.runs) {
            return {GOSSIP_TEXT("Use %1, but allow more time: it reaches %2 in only %3 of %4 runs."),
                    {chosen.series, target, std::to_string(chosen.reached), std::to_string(chosen.runs)}};
        }
        return {GOSSIP_TEXT("Use %1: it reaches %2 in %3, and sends %4."), {chosen.series, target, time, traffic}};
    }
    const std::string quality = formatQuality(result.qualityOf(chosen)->mean, result.quality());
    const LocalizedText advice{GOSSIP_TEXT("Use %1: its %2 is %3, and it sends %4."),
                               {chosen.series, qualityName(result), quality, traffic}};
    const bool hasTarget = scenario.workload == Workload::training && scenario.effectiveTargetAccuracy() > 0.0;
    if (std::ranges::any_of(result.variants, &VariantResult::hasLostTarget)) {
        return {GOSSIP_TEXT("Nothing keeps %1. %2"), {target, advice}};
    }
    if (hasTarget && chosen.reached == 0) {
        return {GOSSIP_TEXT("Nothing reaches %1. %2"), {target, advice}};
    }
    return advice;
}

/// \param tied  The rivals that tie with the leader. There must be one.
LocalizedText tieExplanation(const ComparisonResult& result, std::size_t chosen, const std::vector<std::size_t>& tied)
{
    if (chosen == *result.leader) {
        return {GOSSIP_TEXT("Its lead over %1 is too close to call in %2 runs."),
                {result.variants[tied.front()].series, std::to_string(result.plan.seeds.size())}};
    }
    const VariantResult& leader = result.variants[*result.leader];
    return {GOSSIP_TEXT("If traffic does not matter, use %1: it sends %2, and has a lead that may be luck."),
            {leader.series, formatBytes(rankedTraffic(result, leader))}};
}

/// Says what the highest exchange rate of a variant would gain, if that is not the recommended one.
std::optional<LocalizedText> higherRateExplanation(const ComparisonResult& result, std::size_t variant,
                                                   const VariantEvidence& evidence,
                                                   const std::vector<VariantEvidence>& pointEvidence)
{
    const VariantResult& own = result.variants[variant];
    if (!result.ranksByTime || own.reached < own.runs || own.hasLostTarget) {
        return std::nullopt;
    }
    const std::size_t densest = result.pointsOf(variant).back();
    const VariantResult& other = result.points[densest];
    const double trafficRatio = rankedTraffic(result, other) / rankedTraffic(result, own);
    if (!(trafficRatio > kClearTrafficRatio)) {
        return std::nullopt;
    }
    std::vector<TextArgument> arguments{own.series, *exchangeRateLabel(own.firstRun),
                                        *exchangeRateLabel(other.firstRun), formatRatio(trafficRatio)};
    const Difference gain = logTimeRatio(evidence, pointEvidence[densest]);
    if (gain.isSignificant && gain.mean > 0.0) {
        arguments.emplace_back(formatPercent(1.0 - other.timeToTargetS->mean / own.timeToTargetS->mean, 0));
        return LocalizedText{GOSSIP_TEXT("With %1, %2 is a compromise. At %3 it sends %4 times as much, and takes %5 "
                                         "less time."),
                             arguments};
    }
    return LocalizedText{GOSSIP_TEXT("With %1, %2 is enough. At %3 it sends %4 times as much, and is not clearly "
                                     "faster."),
                         arguments};
}

}  // namespace

Recommendation recommendationOf(const ComparisonResult& result, const std::vector<VariantEvidence>& evidence,
                                const std::vector<VariantEvidence>& pointEvidence)
{
    const std::vector<std::size_t> tied = rivalsTiedWithLeader(result, evidence);
    const std::size_t chosen = variantToUse(result, tied);
    Recommendation recommendation{.variant = chosen, .headline = adviceToUse(result, result.variants[chosen])};
    if (!tied.empty()) {
        recommendation.explanation = tieExplanation(result, chosen, tied);
        return recommendation;
    }
    for (const std::size_t variant : result.ranking) {
        if (const auto sentence = higherRateExplanation(result, variant, evidence[variant], pointEvidence)) {
            recommendation.explanation = *sentence;
            break;
        }
    }
    return recommendation;
}

}  // namespace gossip::compare
