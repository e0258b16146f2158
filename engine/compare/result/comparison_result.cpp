// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/comparison_result.h"

#include "engine/compare/plan/competition.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/variant_names.h"
#include "engine/compare/result/pace.h"
#include "engine/compare/result/recommendation.h"
#include "engine/compare/result/sweep.h"
#include "engine/compare/result/sweep_verdict.h"
#include "engine/compare/result/variant_result.h"
#include "engine/compare/result/verdict.h"
#include "engine/compare/search/search.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

using compare::joinedName;
using compare::measureVariant;
using compare::VariantEvidence;
using compare::VariantRows;

/// Returns the ended runs that differ from \p firstRun only in their seed, and enter the result.
VariantRows rowsLike(const ComparisonOutcome& outcome, const Trial& firstRun)
{
    VariantRows rows;
    for (const TrialResult& row : outcome.rows) {
        const Trial& run = outcome.plan.runs[row.run];
        if (run.variant == firstRun.variant && run.tuned == firstRun.tuned && entersResult(outcome.plan, run)) {
            rows.push_back(&row);
        }
    }
    return rows;
}

/// Sets the variants of a comparison without a search. Returns the values behind each.
std::vector<VariantEvidence> measureVariants(ComparisonResult& result, const ComparisonOutcome& outcome,
                                             const std::string& folder)
{
    const ComparisonPlan& plan = outcome.plan;
    std::vector<VariantEvidence> evidence(plan.variants.size());
    for (std::size_t i = 0; i < plan.variants.size(); ++i) {
        const Trial& firstRun = *std::ranges::find(plan.runs, i, &Trial::variant);
        result.variants.push_back(measureVariant(result, firstRun, rowsLike(outcome, firstRun), folder, evidence[i]));
    }
    return evidence;
}

/// Sets the finalists of a search. Returns the values behind each.
std::vector<VariantEvidence> measureFinalists(ComparisonResult& result, const ComparisonOutcome& outcome,
                                              const std::string& folder)
{
    std::vector<VariantEvidence> evidence;
    for (const Trial& run : outcome.plan.runs) {
        if (run.isTuning || run.isExtended() || run.seed != outcome.plan.seeds.front()) {
            continue;
        }
        result.finalists.push_back(
            measureVariant(result, run, rowsLike(outcome, run), folder, evidence.emplace_back()));
    }
    return evidence;
}

/// Makes each variant of a search its best finalist. Returns the values behind each.
std::vector<VariantEvidence> adoptBestFinalists(ComparisonResult& result,
                                                const std::vector<VariantEvidence>& finalistEvidence)
{
    std::vector<VariantEvidence> evidence(result.plan.variants.size());
    for (std::size_t i = 0; i < evidence.size(); ++i) {
        result.variants.push_back(measureVariant(result, compare::untunedTrial(result.plan, i), {}, {}, evidence[i]));
    }
    for (std::size_t i = 0; i < result.finalists.size(); ++i) {
        const VariantResult& finalist = result.finalists[i];
        if (result.isRecommended(finalist)) {
            result.variants[finalist.firstRun.variant] = finalist;
            evidence[finalist.firstRun.variant] = finalistEvidence[i];
        }
    }
    return evidence;
}

std::vector<TuningResult> tuningResultsOf(const ComparisonOutcome& outcome)
{
    std::vector<TuningResult> results;
    for (std::size_t variant = 0; variant < outcome.plan.variants.size(); ++variant) {
        for (const compare::TriedSetting& setting : compare::triedSettings(outcome.plan, variant, outcome.rows, true)) {
            const compare::Standings alone = compare::standingsOf({setting.runs}, outcome.plan.firstScenario);
            results.push_back({variant, alone.scores.front(), alone.isByTarget});
        }
    }
    return results;
}

Standing standingOf(const VariantResult& variant, const ComparisonResult& result)
{
    const std::optional<Estimate> time = variant.timeToKeptTargetS();
    return {.timeToTargetS = time ? std::optional(time->mean) : std::nullopt,
            .quality = result.qualityOf(variant)->mean};
}

/// Returns the variants that have a result and compete, the best first.
std::vector<std::size_t> rankedVariants(const ComparisonResult& result)
{
    std::vector<std::size_t> measured;
    for (std::size_t i = 0; i < result.variants.size(); ++i) {
        if (result.qualityOf(result.variants[i])) {
            measured.push_back(i);
        }
    }
    std::vector<std::size_t> order = compare::competingVariants(result.plan, std::move(measured));
    std::ranges::stable_sort(order, [&](std::size_t first, std::size_t second) {
        return ranksBefore(standingOf(result.variants[first], result), standingOf(result.variants[second], result),
                           result.quality());
    });
    return order;
}

TroubleTable::Row troubleRowOf(Trouble trouble, const ComparisonResult& result,
                               const std::vector<VariantEvidence>& evidence)
{
    std::vector<std::size_t> order = result.ranking;
    std::erase_if(order, [&](std::size_t i) { return result.plan.variants[i].trouble != trouble; });
    TroubleTable::Row row{trouble};
    std::vector<std::size_t> leaders;
    for (const std::size_t i : order) {
        const VariantResult& variant = result.variants[i];
        const std::optional<Camp> camp = campOf(variant.variant.protocol);
        if (camp && !row.of(*camp)) {
            row.cells[std::size_t(*camp)] = {.protocol = variant.variant.protocol,
                                             .variant = i,
                                             .standing = standingOf(variant, result),
                                             .isLowerBound = variant.reached < variant.runs};
            leaders.push_back(i);
        }
    }
    if (result.isComplete && !leaders.empty() && compare::shareTestSet(result, evidence)) {
        for (const std::size_t i : compare::unbeatenVariants(result, leaders, evidence)) {
            row.cells[std::size_t(*campOf(result.plan.variants[i].protocol))]->isBest = true;
        }
    }
    return row;
}

TroubleTable troubleTableOf(const ComparisonResult& result, const std::vector<VariantEvidence>& evidence)
{
    TroubleTable table{.quality = result.quality()};
    if (table.quality == Quality::score) {
        table.target = result.plan.firstScenario.effectiveTargetAccuracy();
    }
    for (const Trouble trouble : kTroubles) {
        if (std::ranges::count(result.plan.variants, trouble, &Variant::trouble) > 0) {
            table.rows.push_back(troubleRowOf(trouble, result, evidence));
        }
    }
    return table;
}

/// Returns the network and the traffic budget on which the leader competes. It is empty if all variants compete.
LocalizedText verdictCondition(const ComparisonResult& result)
{
    const Variant& leader = result.variants[*result.leader].variant;
    LocalizedText condition;
    for (const std::size_t i : result.networkKeys) {
        const std::string& key = result.plan.keys[i];
        const std::string json =
            leader.values[i].empty() ? fieldValue(result.plan.scenario.scenario(), key) : leader.values[i];
        condition = joinedName(condition, LocalizedText{"%1 %2", {keyLabel(key), valueLabel(key, json)}});
    }
    if (leader.trafficBudget > 0.0) {
        const LocalizedText traffic{GOSSIP_TEXT("%1 of traffic"), {formatBytes(leader.trafficBudget)}};
        condition = joinedName(condition, traffic);
    }
    return condition;
}

/// See ComparisonResult::ranksByTime. While a search goes on, any of its settings counts.
bool isRankedByTime(const ComparisonResult& result)
{
    if (std::ranges::any_of(result.tuning, &TuningResult::keepsTarget)) {
        return true;
    }
    return result.leader && result.variants[*result.leader].takesTime();
}

LocalizedText undecidedVerdict(const ComparisonOutcome& outcome)
{
    return {outcome.plan.searches ? GOSSIP_TEXT("Nothing is decided yet: %1 of about %2 runs have finished.")
                                  : GOSSIP_TEXT("Nothing is decided yet: %1 of %2 runs have finished."),
            {std::to_string(outcome.rows.size()), std::to_string(outcome.plan.totalRuns)}};
}

/// Sets the verdict of a complete comparison, and what goes with it.
void decide(ComparisonResult& result, const ComparisonOutcome& outcome, const std::vector<VariantEvidence>& evidence,
            const std::vector<VariantEvidence>& finalistEvidence)
{
    const compare::Verdict verdict = compare::verdictOf(result, evidence);
    result.hasWinner = verdict.hasWinner;
    result.verdict = verdict.text;
    if (!result.leader) {
        return;
    }
    if (result.plan.searches && compare::shareTestSet(result, evidence)) {
        std::vector<VariantRows> finalistRows;
        for (const VariantResult& finalist : result.finalists) {
            finalistRows.push_back(rowsLike(outcome, finalist.firstRun));
        }
        compare::addAdvice(result, finalistRows, finalistEvidence);
    }
    const LocalizedText condition = verdictCondition(result);
    if (!condition.text.empty()) {
        result.verdict = {GOSSIP_TEXT("%1 — %2"), {condition, result.verdict}};
    }
    if (result.isSweep() && compare::shareTestSet(result, evidence)) {
        compare::addSweepVerdict(result, evidence);
    }
}

}  // namespace

const std::optional<Estimate>& ComparisonResult::qualityOf(const VariantResult& variant) const
{
    switch (quality()) {
    case Quality::score:
        return variant.score;
    case Quality::averagingError:
        return variant.averagingError;
    case Quality::consensusDistance:
        break;
    }
    return variant.consensusDistance;
}

std::optional<Estimate> ComparisonResult::rankedValueOf(const VariantResult& variant) const
{
    return ranksByTime ? variant.timeToKeptTargetS() : qualityOf(variant);
}

const std::optional<Estimate>& ComparisonResult::trafficOf(const VariantResult& variant) const
{
    return ranksByTime ? variant.bytesToTarget : variant.bytesSent;
}

bool ComparisonResult::isRecommended(const VariantResult& finalist) const
{
    return plan.recommended[finalist.firstRun.variant] == finalist.firstRun.tuned;
}

bool ComparisonResult::isUndecided(const VariantResult& finalist) const
{
    for (std::size_t place = 0; advice && place < advice->finalists.size(); ++place) {
        const Trial& run = finalists[advice->finalists[place]].firstRun;
        if (run.variant == finalist.firstRun.variant && run.tuned == finalist.firstRun.tuned) {
            return advice->scores[place].isUndecided;
        }
    }
    return false;
}

std::vector<LocalizedText> ComparisonResult::headline() const
{
    std::vector<LocalizedText> sentences = {verdict};
    sentences.insert(sentences.end(), explanation.begin(), explanation.end());
    return sentences;
}

bool ComparisonResult::hasTimeToTarget() const
{
    return std::ranges::any_of(variants, &VariantResult::takesTime);
}

bool ComparisonResult::matchesTraffic() const
{
    return std::ranges::any_of(plan.variants, [](const Variant& variant) { return variant.trafficBudget > 0.0; });
}

ComparisonResult comparisonResult(const ComparisonOutcome& outcome, const std::string& folder)
{
    ComparisonResult result;
    result.plan = outcome.plan;
    result.isComplete = outcome.isComplete;
    result.networkKeys = compare::crossedNetworkKeys(outcome.plan);
    result.sweptKey = compare::sweptKeyOf(outcome.plan);
    std::vector<VariantEvidence> finalistEvidence;
    std::vector<VariantEvidence> evidence;
    if (outcome.plan.searches) {
        finalistEvidence = measureFinalists(result, outcome, folder);
        evidence = adoptBestFinalists(result, finalistEvidence);
    } else {
        evidence = measureVariants(result, outcome, folder);
    }
    if (outcome.plan.searches && !outcome.isComplete) {
        result.tuning = tuningResultsOf(outcome);
    }
    if (!outcome.rows.empty()) {
        result.modelParameters = outcome.rows.front().modelParameters;
    }
    result.ranking = rankedVariants(result);
    if (!result.ranking.empty()) {
        result.leader = result.ranking.front();
    }
    result.ranksByTime = isRankedByTime(result);
    if (outcome.plan.hasTroubles()) {
        result.troubles = troubleTableOf(result, evidence);
    }
    result.notes = outcome.plan.notes;
    if (outcome.plan.version < kResultVersion) {
        result.notes.push_back({GOSSIP_TEXT("Version %1 measured the traffic and the time to the target differently, "
                                            "so do not compare them with newer results."),
                                {std::to_string(outcome.plan.version)}});
    }
    if (!result.isComplete) {
        result.verdict = undecidedVerdict(outcome);
    } else if (result.plan.tooFewDefects) {
        compare::addTooFewDefectsVerdict(result);
    } else if (std::ranges::all_of(result.plan.variants,
                                   [](const Variant& each) { return each.whyForecastFails.has_value(); })) {
        result.verdict = {GOSSIP_TEXT("There is no verdict. %1"), {*result.plan.variants.front().whyForecastFails}};
    } else if (result.plan.hasLargerModel) {
        compare::addPaceVerdict(result);
    } else if (result.troubles && compare::shareTestSet(result, evidence)) {
        result.explanation = troubleVerdict(*result.troubles);
        result.verdict = result.explanation.front();
        result.explanation.erase(result.explanation.begin());
    } else {
        decide(result, outcome, evidence, finalistEvidence);
    }
    return result;
}

LocalizedText targetText(const VariantResult& variant, const LocalizedText& amount)
{
    if (variant.reached == 0) {
        return targetOutcomeText(TargetOutcome::missed);
    }
    if (variant.hasLostTarget) {
        return targetOutcomeText(TargetOutcome::lost);
    }
    if (variant.reached < variant.runs) {
        return {GOSSIP_TEXT("at least %1"), {amount}};
    }
    return amount;
}

std::string formatQuality(double value, Quality quality)
{
    return quality == Quality::score ? formatPercent(value) : formatDistance(value);
}

std::string formatTimeToTarget(const VariantResult& variant)
{
    return formatSeconds(variant.timeToTargetS.value_or(Estimate()).mean, variant.resolutionS);
}

std::string formatAdvisedTime(double seconds)
{
    return seconds < 0.1 ? formatSignificant(seconds, 2) : formatSeconds(seconds);
}

std::string formatEstimate(const Estimate& estimate, std::string (*format)(double))
{
    std::string text = format(estimate.mean);
    if (estimate.interval) {
        text += " (" + format(estimate.interval->low) + "–" + format(estimate.interval->high) + ")";
    }
    return text;
}

}  // namespace gossip
