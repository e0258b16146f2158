// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"

#include <algorithm>
#include <array>

/// Hand-made results of studies, for testing what presents them without training.
namespace gossip::test {

/// The kind of study that sampleStudy() returns.
struct SampleStudyKind {
    StudyVerdict verdict = StudyVerdict::together;
    bool hasGoodClass = true;
    bool hasPrices = false;  ///< Needs a good class.
    bool hasRealSites = true;
    bool isTable = false;
};

inline constexpr std::array kAllStudyVerdicts = {StudyVerdict::checkData, StudyVerdict::notUsable,
                                                 StudyVerdict::together,  StudyVerdict::togetherIfDefectsSpread,
                                                 StudyVerdict::alone,     StudyVerdict::open};

inline Estimate sampleEstimate(double mean, double low, double high)
{
    return {int(kStudySeeds), mean, ConfidenceInterval{low, high}};
}

/// Each point of the miss rate costs ¥1.2 million a year, and each point of the false alarm rate ¥594,000.
inline ProductionAssumptions samplePrices()
{
    return {.defectsPerThousand = 10.0, .missPrice = 10000.0, .falseAlarmPrice = 50.0, .partsPerMonth = 100000.0};
}

/// Returns a result of \p study with these rates. Without a good class, the balanced accuracy is 1 − \p missed.
inline TestResult sampleTestResult(const Study& study, double missed, double falseAlarms)
{
    const auto rate = [](double mean) {
        return sampleEstimate(mean, std::max(0.0, mean - 0.04), std::min(1.0, mean + 0.04));
    };
    if (!study.data.goodClass) {
        return {.score = rate(1.0 - missed)};
    }
    TestResult result{rate(1.0 - (missed + falseAlarms) / 2.0), rate(missed), rate(falseAlarms)};
    if (const std::optional<double> cost = yearlyCost(study.prices, missed, falseAlarms)) {
        result.yearlyCost = sampleEstimate(*cost, 0.7 * *cost, 1.4 * *cost);
    }
    return result;
}

/// Returns a complete study of Osaka, Nagoya and Bangkok, with 68 test defects. On own parts, the misses are:
///
///     verdict                  alone  together  centralized
///     together, checkData      19 %    7 %       6 %
///     notUsable                58 %   45 %      44 %
///     togetherIfDefectsSpread   8 %    7 %       6 %
///     alone                     7 %    7 %       6 %
///     open                     12 %    7 %       6 %
///
/// The false alarms are 4 %, 3 % and 3 %. On other sites' parts, the lone models miss 58 %, or as much as on their own
/// if the verdict is alone or open. Gossip sends 2 MB, and the upload takes 27 MB.
inline Study sampleStudy(const SampleStudyKind& kind = {})
{
    Study study;
    study.data.isTable = kind.isTable;
    study.data.hasSimulatedSites = !kind.hasRealSites;
    study.data.sites = {"Osaka", "Nagoya", "Bangkok"};
    study.data.classes = {kind.hasGoodClass ? "good" : "stain", "scratch", "dent"};
    study.data.goodClass = kind.hasGoodClass ? std::optional(0) : std::nullopt;
    study.data.training = {{200, 60, 40}, {200, 50, 40}, {200, 70, 10}};
    study.data.validation = {100, 25, 15};
    study.data.test = {162, 40, 28};
    study.data.testParts = 230;
    study.prices = kind.hasPrices ? samplePrices() : ProductionAssumptions{};
    study.seeds = {1, 2, 3, 4, 5};
    study.plannedSeeds = kStudySeeds;
    study.isComplete = true;
    study.hasTunedThresholds = true;
    study.verdict = kind.verdict;
    study.margin = 0.03;
    study.chanceScore = kind.hasGoodClass ? 0.5 : 1.0 / 3.0;
    study.centralizedLead = sampleEstimate(0.005, -0.02, 0.03);
    study.isCentralizedUsable = kind.verdict != StudyVerdict::notUsable;
    study.ownGain = sampleEstimate(0.065, 0.02, 0.11);

    std::array missed{0.19, 0.07, 0.06};
    bool gainsOnOtherParts = true;
    switch (kind.verdict) {
    case StudyVerdict::checkData:
        study.data.doubts.toFix = {{"The column “result” gives the label away.", {}}};
        break;
    case StudyVerdict::notUsable:
        missed = {0.58, 0.45, 0.44};
        break;
    case StudyVerdict::together:
        break;
    case StudyVerdict::togetherIfDefectsSpread:
        missed[0] = 0.08;
        study.ownGain = sampleEstimate(0.01, -0.02, 0.04);
        break;
    case StudyVerdict::alone:
        missed[0] = 0.07;
        study.ownGain = sampleEstimate(0.005, -0.01, 0.02);
        gainsOnOtherParts = false;
        break;
    case StudyVerdict::open:
        missed[0] = 0.12;
        study.ownGain = sampleEstimate(0.03, -0.02, 0.08);
        study.samplesToDecide = 120;
        gainsOnOtherParts = false;
        break;
    }

    const std::uint64_t good = kind.hasGoodClass ? 54 : 0;
    for (std::size_t arm = 0; arm < study.arms.size(); ++arm) {
        StudyArmResult& result = study.arms[arm];
        const bool isAlone = kStudyArms[arm] == StudyArm::local;
        const double falseAlarms = isAlone ? 0.04 : 0.03;
        result.own = sampleTestResult(study, missed[arm], falseAlarms);
        if (kind.hasRealSites) {
            result.other = sampleTestResult(study, isAlone && gainsOnOtherParts ? 0.58 : missed[arm], falseAlarms);
        }
        const Proportion alarms{good / 27, good};
        result.bySite = {{{2, 24}, alarms}, {{isAlone ? 3U : 1U, 24}, alarms}, {{isAlone ? 8U : 2U, 20}, alarms}};
        result.bytesSent = std::array{0.0, 2e6, 27e6}[arm];
        result.learningRates.assign(isAlone ? study.data.sites.size() : 1, 0.05);
    }
    if (kind.hasRealSites) {
        study.otherGain = gainsOnOtherParts ? sampleEstimate(0.26, 0.2, 0.32) : study.ownGain;
    }
    study.foundOnlyTogether = {0, 1, 2};
    study.stillMissed = {3, 4, 5};
    return study;
}

/// Returns three gray images for each row.
inline StudyImages sampleStudyImages()
{
    const StudyImage gray{{1, 8, 8}, std::vector<std::uint8_t>(64, 128)};
    return {{gray, gray, gray}, {gray, gray, gray}};
}

}  // namespace gossip::test
