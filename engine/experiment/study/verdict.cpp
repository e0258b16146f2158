// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/verdict.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip {

namespace {

constexpr double kMaxUsableErrorRate = 0.2;
constexpr double kMaxSamplesToDecide = 1e9;

double lowerEnd(const Estimate& estimate)
{
    return estimate.interval ? estimate.interval->low : estimate.mean;
}

bool someSiteLacksAClass(const StudyData& data)
{
    return std::ranges::any_of(data.training, [](const auto& counts) { return std::ranges::count(counts, 0U) > 0; });
}

bool isGainThatMatters(const std::optional<ConfidenceInterval>& gain, double margin)
{
    return gain && gain->low > 0.0 && gain->high >= margin;
}

}  // namespace

std::uint64_t study::decidingSamples(const StudyData& data)
{
    const std::uint64_t all = std::accumulate(data.test.begin(), data.test.end(), std::uint64_t(0));
    return all - (data.goodClass ? data.test[std::size_t(*data.goodClass)] : 0);
}

StudyArm study::betterOfAloneAndTogether(const Study& study)
{
    const StudyArmResult& alone = study.arm(StudyArm::local);
    const StudyArmResult& together = study.arm(StudyArm::gossip);
    const bool isAloneBetter =
        together.hasDiverged || (!alone.hasDiverged && alone.own.score.mean > together.own.score.mean);
    return isAloneBetter ? StudyArm::local : StudyArm::gossip;
}

bool study::isUsable(const Study& study, StudyArm arm)
{
    const TestResult& own = study.arm(arm).own;
    // A model that halves the errors of chance is not dismissed merely because the test is too small to prove it.
    const bool beatsChance =
        lowerEnd(own.score) > study.chanceScore || own.score.mean > (1.0 + study.chanceScore) / 2.0;
    if (study.arm(arm).hasDiverged || !beatsChance) {
        return false;
    }
    if (const std::optional<double> today = todaysYearlyCost(study.prices); today && own.yearlyCost) {
        return lowerEnd(*own.yearlyCost) <= *today;
    }
    return !own.missed || std::max(lowerEnd(*own.missed), lowerEnd(*own.falseAlarms)) <= kMaxUsableErrorRate;
}

StudyVerdict study::verdictOf(const Study& study)
{
    if (!study.data.doubts.toFix.empty()) {
        return StudyVerdict::checkData;
    }
    if (!study.seeds.empty() && !isUsable(study, betterOfAloneAndTogether(study))) {
        return StudyVerdict::notUsable;
    }
    const std::optional<ConfidenceInterval>& own = study.ownGain.interval;
    if (!own) {  // There are too few seeds, or an arm has diverged.
        return StudyVerdict::open;
    }
    if (isGainThatMatters(own, study.margin)) {
        return StudyVerdict::together;
    }
    if (study.otherGain && isGainThatMatters(study.otherGain->interval, study.margin) && own->high >= -study.margin) {
        return StudyVerdict::togetherIfDefectsSpread;
    }
    const bool lacksEvidence =
        decidingSamples(study.data) < kMinDecidingSamples || (!study.otherGain && someSiteLacksAClass(study.data));
    return own->high < study.margin && !lacksEvidence ? StudyVerdict::alone : StudyVerdict::open;
}

std::optional<std::uint64_t> study::samplesToDecide(const Study& study, const Estimate& overSeeds)
{
    const Estimate& gain = study.ownGain;
    // The interval must shrink until it excludes either 0 or the margin.
    const double neededHalfWidth = std::max(gain.mean, study.margin - gain.mean);
    if (!gain.interval || overSeeds.mean - lowerEnd(overSeeds) >= neededHalfWidth) {
        return std::nullopt;
    }
    const auto tested = double(decidingSamples(study.data));
    const double ratio = (gain.mean - gain.interval->low) / neededHalfWidth;
    const double more = std::ceil(std::max(tested * ratio * ratio, double(kMinDecidingSamples))) - tested;
    return more > 0.0 && more < kMaxSamplesToDecide ? std::optional(std::uint64_t(more)) : std::nullopt;
}

std::optional<StudyArm> recommendedArm(const Study& study)
{
    const StudyVerdict verdict = study.verdict;
    if (verdict == StudyVerdict::checkData || verdict == StudyVerdict::notUsable || verdict == StudyVerdict::open) {
        return std::nullopt;
    }
    const StudyArm named = verdict == StudyVerdict::alone ? StudyArm::local : StudyArm::gossip;
    // Simulated sites share their data anyway, so they lose nothing by using all of it.
    const bool usesAllData = study.data.hasSimulatedSites && !study.arm(StudyArm::centralized).hasDiverged;
    return usesAllData ? StudyArm::centralized : named;
}

std::optional<StudyArm> armToExport(const Study& study)
{
    const bool isOpenSimulation = study.verdict == StudyVerdict::open && study.data.hasSimulatedSites;
    return isOpenSimulation && study.isCentralizedUsable ? StudyArm::centralized : recommendedArm(study);
}

Result<void> checkStudyPrices(const ProductionAssumptions& prices)
{
    if (!prices.isBlank() &&
        std::min({prices.partsPerMonth, prices.defectsPerThousand, prices.missPrice, prices.falseAlarmPrice}) <= 0.0) {
        return error(GOSSIP_TEXT("Costs need four numbers above 0: the parts per month, the defect rate, and the costs "
                                 "of a missed defect and of a false alarm."));
    }
    if (prices.todaysMonthlyCost.has_value() != prices.todaysMissRate.has_value()) {
        return error(GOSSIP_TEXT("Give both the cost and the miss rate of today’s inspection, or neither."));
    }
    return {};
}

}  // namespace gossip
