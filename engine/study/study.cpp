// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study.h"

#include "engine/learning/nn/model_catalog.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace gossip {

bool StudyData::isConsistent() const
{
    const auto coversClasses = [this](const SiteCounts& site) {
        return site.testSamples.size() == classes.size() && site.trainingParts.size() == classes.size() &&
               std::ranges::equal(site.testParts, site.testSamples, std::less_equal());
    };
    return (folds == 1 || folds == kStudyFolds) && std::size_t(goodClass.value_or(0)) < classes.size() &&
           (ownSite ? std::size_t(*ownSite) < sites.size() && sites.size() > 1 : !sites.empty()) &&
           std::ranges::all_of(sites, coversClasses);
}

double StudyData::goodSamples(std::size_t site) const
{
    return goodClass ? sites[site].testSamples[std::size_t(*goodClass)] : 0.0;
}

double StudyData::defects(std::size_t site) const
{
    return std::accumulate(sites[site].testSamples.begin(), sites[site].testSamples.end(), 0.0) - goodSamples(site);
}

bool StudyData::hasThreshold(std::size_t site) const
{
    return !goodClass ? defects(site) > 0 : sites[site].testParts[std::size_t(*goodClass)] >= kStudyFolds;
}

double StudyData::scoredDefects() const
{
    double sum = 0.0;
    for (std::size_t site = 0; site < sites.size(); ++site) {
        sum += hasThreshold(site) ? defects(site) : 0.0;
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
        if (int(kind) != goodClass && sites[site].trainingParts[kind] < kStudyFolds &&
            std::ranges::any_of(sites, canTest)) {
            kinds.push_back(std::uint16_t(kind));
        }
    }
    return kinds;
}

bool StudyData::lacksConsent() const
{
    for (std::size_t site = 0; site < sites.size() && !sharesLoneModels; ++site) {
        if (!lackedKinds(site).empty()) {
            return true;
        }
    }
    return false;
}

bool Study::isConsistent() const
{
    bool fits =
        data.isConsistent() && falseAlarmRate >= kFalseAlarmStops.front() && falseAlarmRate <= kFalseAlarmStops.back();
    for (const StudyArm which : kStudyArms) {
        const bool isExpected = isComplete() && hasArm(which);
        fits = fits && (isExpected ? arm(which) && arm(which)->bySite.size() == data.sites.size() &&
                                         bool(arm(which)->unseen) == bool(unseenGain)
                                   : !arm(which));
        for (std::size_t site = 0; fits && isExpected && site < data.sites.size(); ++site) {
            const SiteCurve& result = arm(which)->bySite[site];
            fits = data.hasThreshold(site)
                       ? result.curve.size() == stops().size() &&
                             std::ranges::equal(result.mistakes, data.sites[site].testSamples, std::less_equal())
                       : result.curve.empty();
        }
    }
    return fits;
}

bool Study::hasArm(StudyArm which) const
{
    return which == StudyArm::centralized ? !data.isOnSeveralPcs() : hasSites();
}

StudyArm Study::mainArm() const
{
    return !hasSites() ? StudyArm::centralized : verdict == StudyVerdict::alone ? StudyArm::local : StudyArm::gossip;
}

std::vector<double> Study::stops() const
{
    std::set<double> rates{falseAlarmRate};
    if (data.goodClass) {
        rates.insert(kFalseAlarmStops.begin(), kFalseAlarmStops.end());
    }
    return {rates.begin(), rates.end()};
}

std::size_t Study::ownStop() const
{
    return std::size_t(std::ranges::count_if(stops(), [this](double rate) { return rate < falseAlarmRate; }));
}

bool Study::isLinear() const
{
    return scenario.model.id == kPatchHead || scenario.model.id == kTableModel;
}

int Study::exportedFold() const
{
    return data.folds > 1 && (isLinear() || !data.goodClass) ? kAllData : 0;
}

OperatingPoint Study::overAllSites(StudyArm which, std::size_t stop) const
{
    OperatingPoint sum;
    double good = 0.0;
    double defects = 0.0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        if (data.hasThreshold(site)) {
            const OperatingPoint& point = arm(which)->bySite[site].curve[stop];
            sum.falseAlarms += point.falseAlarms * data.goodSamples(site);
            sum.error += point.error * data.defects(site);
            good += data.goodSamples(site);
            defects += data.defects(site);
        }
    }
    return {sum.falseAlarms / std::max(good, 1.0), sum.error / std::max(defects, 1.0)};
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
        kinds.insert(kinds.end(), kind.tested > 0.0 ? 1 : 0, kind);
    }
    std::ranges::stable_sort(kinds, std::greater(), [](const KindResult& kind) { return kind.missed / kind.tested; });
    return kinds;
}

std::optional<double> Study::costAt(StudyArm which, std::size_t stop) const
{
    const double defects = data.scoredDefects();
    const OperatingPoint point = overAllSites(which, stop);
    return data.goodClass && defects > 0.0
               ? yearlyCost(prices, (point.error * defects + 1.0) / (defects + 1.0), point.falseAlarms)
               : std::nullopt;
}

std::size_t Study::cheapestStop(StudyArm which) const
{
    std::size_t best = ownStop();
    for (std::size_t stop = 0; stop < stops().size(); ++stop) {
        best = costAt(which, stop) < costAt(which, best) ? stop : best;
    }
    return best;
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
