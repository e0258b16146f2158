// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study.h"

#include "engine/learning/nn/model_catalog.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

namespace gossip {

namespace {

bool isCurveConsistent(const Study& study, const SiteCurve& result, std::size_t site)
{
    if (!study.data.hasThreshold(site)) {
        return result.curve.empty();
    }
    const bool hasAllPoints = result.curve.size() == study.falseAlarmRates().size();
    const auto hasValidRates = [](const OperatingPoint& point) {
        return std::min(point.error, point.falseAlarms) >= 0.0 && std::max(point.error, point.falseAlarms) <= 1.0;
    };
    return hasAllPoints && std::ranges::all_of(result.curve, hasValidRates) &&
           std::ranges::equal(result.mistakes, study.data.sites[site].testSamples, std::less_equal());
}

bool isArmConsistent(const Study& study, StudyArm arm)
{
    const std::optional<StudyArmResult>& result = study.arm(arm);
    const bool isExpected = study.isComplete() && study.hasArm(arm);
    if (!isExpected) {
        return !result;
    }
    if (!result || result->bySite.size() != study.data.sites.size()) {
        return false;
    }
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        if (!isCurveConsistent(study, result->bySite[site], site)) {
            return false;
        }
    }
    return result->unseen.has_value() == study.unseenGain.has_value();
}

bool areOwnCurvesConsistent(const Study& study)
{
    if (study.ownCurves.empty()) {
        return true;
    }
    if (!study.data.ownSite || study.ownCurves.size() != kStudyArms.size()) {
        return false;
    }
    return std::ranges::all_of(kStudyArms, [&study](StudyArm arm) {
        return !study.hasArm(arm) ||
               isCurveConsistent(study, study.ownCurves[std::size_t(arm)], std::size_t(*study.data.ownSite));
    });
}

}  // namespace

bool StudyData::isConsistent() const
{
    const auto coversClasses = [this](const SiteCounts& site) {
        return site.testSamples.size() == classes.size() && site.trainingParts.size() == classes.size() &&
               std::ranges::equal(site.testParts, site.testSamples, std::less_equal());
    };
    const bool hasValidFolds = folds == 1 || folds == kStudyFolds;
    const bool hasValidClasses = std::size_t(goodClass.value_or(0)) < classes.size();
    const std::size_t minSites = ownSite ? 2 : 1;
    const bool hasValidSites =
        sites.size() + missingSites.size() >= minSites && std::size_t(ownSite.value_or(0)) < sites.size();
    return hasValidFolds && hasValidClasses && hasValidSites && std::ranges::all_of(sites, coversClasses);
}

double StudyData::goodSamples(std::size_t site) const
{
    return goodClass ? sites[site].testSamples[std::size_t(*goodClass)] : 0.0;
}

double StudyData::defectsAmong(const std::vector<std::uint32_t>& counts) const
{
    return std::accumulate(counts.begin(), counts.end(), 0.0) - (goodClass ? counts[std::size_t(*goodClass)] : 0);
}

double StudyData::defects(std::size_t site) const
{
    return defectsAmong(sites[site].testSamples);
}

bool StudyData::hasThreshold(std::size_t site) const
{
    if (!goodClass) {
        return defects(site) > 0;
    }
    return sites[site].testParts[std::size_t(*goodClass)] >= kStudyFolds;
}

double StudyData::scoredDefects() const
{
    double sum = 0.0;
    for (std::size_t site = 0; site < sites.size(); ++site) {
        if (hasThreshold(site)) {
            sum += defects(site);
        }
    }
    return sum;
}

double StudyData::scoredDefectiveParts() const
{
    double sum = 0.0;
    for (std::size_t site = 0; site < sites.size(); ++site) {
        if (hasThreshold(site)) {
            sum += defectsAmong(sites[site].testParts);
        }
    }
    return sum;
}

std::vector<std::uint16_t> StudyData::lackedKinds(std::size_t site) const
{
    std::vector<std::uint16_t> kinds;
    for (std::size_t kind = 0; kind < classes.size(); ++kind) {
        const auto canTest = [&](const SiteCounts& other) {
            return &other != &sites[site] && other.testParts[kind] >= kStudyFolds;
        };
        const bool isLacking = int(kind) != goodClass && sites[site].trainingParts[kind] < kStudyFolds;
        if (isLacking && std::ranges::any_of(sites, canTest)) {
            kinds.push_back(std::uint16_t(kind));
        }
    }
    return kinds;
}

bool StudyData::lacksConsent() const
{
    if (sharesLocalModels) {
        return false;
    }
    for (std::size_t site = 0; site < sites.size(); ++site) {
        if (!lackedKinds(site).empty()) {
            return true;
        }
    }
    return false;
}

bool Study::isConsistent() const
{
    const bool hasValidRate = falseAlarmRate >= kFalseAlarmRates.front() && falseAlarmRate <= kFalseAlarmRates.back();
    if (!data.isConsistent() || !hasValidRate) {
        return false;
    }
    return areOwnCurvesConsistent(*this) &&
           std::ranges::all_of(kStudyArms, [this](StudyArm which) { return isArmConsistent(*this, which); });
}

const SiteCurve* Study::curveOf(StudyArm which, std::size_t site) const
{
    if (arm(which)) {
        return &arm(which)->bySite[site];
    }
    if (!ownCurves.empty() && hasArm(which) && data.ownSite == int(site)) {
        return &ownCurves[std::size_t(which)];
    }
    return nullptr;
}

bool Study::hasArm(StudyArm which) const
{
    if (which == StudyArm::centralized) {
        return !hasSites() || !data.isOnSeveralNodes();
    }
    return hasSites();
}

StudyArm Study::mainArm() const
{
    if (!hasSites()) {
        return StudyArm::centralized;
    }
    return verdict == StudyVerdict::local ? StudyArm::local : StudyArm::gossip;
}

std::vector<double> Study::falseAlarmRates() const
{
    std::set<double> rates{falseAlarmRate};
    if (data.goodClass) {
        rates.insert(kFalseAlarmRates.begin(), kFalseAlarmRates.end());
    }
    return {rates.begin(), rates.end()};
}

std::size_t Study::defaultPoint() const
{
    return std::size_t(std::ranges::count_if(falseAlarmRates(), [this](double rate) { return rate < falseAlarmRate; }));
}

bool Study::isLinear() const
{
    return scenario.model.id == kPatchHead || scenario.model.id == kTableModel;
}

int Study::exportedFold() const
{
    // Without a good class, there is no threshold that a new training could invalidate. A single fold is a given test
    // set, which is never trained on.
    const bool canTrainAgain = isLinear() || !data.goodClass;
    return data.folds > 1 && canTrainAgain ? kAllData : 0;
}

OperatingPoint Study::overAllSites(StudyArm which, std::size_t point) const
{
    OperatingPoint sum;
    double good = 0.0;
    double defects = 0.0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        if (data.hasThreshold(site)) {
            const OperatingPoint& ofSite = arm(which)->bySite[site].curve[point];
            sum.falseAlarms += ofSite.falseAlarms * data.goodSamples(site);
            sum.error += ofSite.error * data.defects(site);
            good += data.goodSamples(site);
            defects += data.defects(site);
        }
    }
    return {.falseAlarms = sum.falseAlarms / std::max(good, 1.0), .error = sum.error / std::max(defects, 1.0)};
}

std::vector<KindResult> Study::missesByKind(StudyArm which) const
{
    std::vector<KindResult> kinds;
    for (std::size_t label = 0; label < data.classes.size(); ++label) {
        KindResult kind{data.classes[label]};
        for (std::size_t site = 0; site < data.sites.size(); ++site) {
            if (data.hasThreshold(site) && int(label) != data.goodClass) {
                kind.missed += arm(which)->bySite[site].mistakes[label];
                kind.tested += data.sites[site].testSamples[label];
            }
        }
        if (kind.tested > 0.0) {
            kinds.push_back(kind);
        }
    }
    std::ranges::stable_sort(kinds, std::greater(), [](const KindResult& kind) { return kind.missed / kind.tested; });
    return kinds;
}

std::vector<SiteGap> Study::sitesWithLargeGap() const
{
    constexpr double kMinDefects = 5.0;
    constexpr double kMinShare = 0.1;
    std::vector<SiteGap> gaps;
    if (!hasSites() || !data.goodClass) {
        return gaps;
    }
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        if (!data.isScored(site)) {
            continue;
        }
        const auto missedBy = [&](StudyArm which) {
            return std::round(arm(which)->bySite[site].curve[defaultPoint()].error * data.defects(site));
        };
        const SiteGap gap{.site = site, .alone = missedBy(StudyArm::local), .together = missedBy(StudyArm::gossip)};
        if (std::abs(gap.alone - gap.together) >= std::max(kMinDefects, kMinShare * data.defects(site))) {
            gaps.push_back(gap);
        }
    }
    const auto gainOf = [this](const SiteGap& gap) { return (gap.alone - gap.together) / data.defects(gap.site); };
    std::ranges::stable_sort(gaps, std::greater(), gainOf);
    return gaps;
}

std::optional<double> Study::costAt(StudyArm which, std::size_t point) const
{
    const double defects = data.scoredDefects();
    if (!data.goodClass || defects == 0.0) {
        return std::nullopt;
    }
    const OperatingPoint rates = overAllSites(which, point);
    // With one more missed defect, misses still have a cost at a threshold at which the test happened to see none.
    const double missRate = (rates.error * defects + 1.0) / (defects + 1.0);
    return yearlyCost(prices, missRate, rates.falseAlarms);
}

std::size_t Study::cheapestPoint(StudyArm which) const
{
    std::size_t best = defaultPoint();
    for (std::size_t point = 0; point < falseAlarmRates().size(); ++point) {
        if (costAt(which, point) < costAt(which, best)) {
            best = point;
        }
    }
    return best;
}

Result<void> checkStudyPrices(const ProductionAssumptions& prices)
{
    const bool lacksNumber =
        std::min({prices.partsPerMonth, prices.defectsPerThousand, prices.missPrice, prices.falseAlarmPrice}) <= 0.0;
    if (!prices.isBlank() && lacksNumber) {
        return error(GOSSIP_TEXT("Costs need four numbers above 0: the parts per month, the defect rate, and the costs "
                                 "of a missed defect and of a false alarm."));
    }
    if (prices.todaysMonthlyCost.has_value() != prices.todaysMissRate.has_value()) {
        return error(GOSSIP_TEXT("Give both the cost and the miss rate of today’s inspection, or neither."));
    }
    return {};
}

}  // namespace gossip
