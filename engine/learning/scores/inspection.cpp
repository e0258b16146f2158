// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/inspection.h"

#include "engine/core/text/class_names.h"
#include "engine/learning/scores/defect_scores.h"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kCurvePoints = 100;  // In addition to the points that are optimal for some prices.
constexpr double kDefaultThreshold = 0.5;
constexpr double kMonthsPerYear = 12.0;

DefectScores defectScoresOf(const LabeledSamples& split, int goodClass, const Evaluation& evaluation)
{
    const std::size_t classes =
        evaluation.sampleIndices.empty() ? 0 : evaluation.probabilities.size() / evaluation.sampleIndices.size();
    std::vector<double> good;
    std::vector<double> defects;
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        const std::span<const float> answer = std::span(evaluation.probabilities).subspan(row * classes, classes);
        (split.labels[evaluation.sampleIndices[row]] == goodClass ? good : defects)
            .push_back(defectScore(answer, goodClass));
    }
    return {std::move(good), std::move(defects)};
}

/// Returns true if \p middle lies on or above the line between its neighbors, so that it is never cheaper than both of
/// them.
bool isNeverCheapest(const InspectionErrors& before, const InspectionErrors& middle, const InspectionErrors& after)
{
    const auto difference = [](std::uint64_t a, std::uint64_t b) { return double(a) - double(b); };
    return difference(middle.misses, before.misses) * difference(after.falseAlarms, before.falseAlarms) <=
           difference(middle.falseAlarms, before.falseAlarms) * difference(after.misses, before.misses);
}

/// Returns the indices of the points that are optimal for some prices: the lower convex hull of false alarms versus
/// misses.
std::vector<std::size_t> lowerHullIndices(const std::vector<ThresholdPoint>& all)
{
    std::vector<std::size_t> hull;
    for (std::size_t i = 0; i < all.size(); ++i) {
        while (hull.size() > 1 &&
               isNeverCheapest(all[hull[hull.size() - 2]].selection, all[hull.back()].selection, all[i].selection)) {
            hull.pop_back();
        }
        hull.push_back(i);
    }
    return hull;
}

std::vector<ThresholdPoint> buildThresholdCurve(const DefectScores& selection, const DefectScores& test)
{
    std::vector<ThresholdPoint> all;
    for (const double threshold : selection.thresholds()) {
        all.push_back({threshold, selection.errorsAt(threshold), test.errorsAt(threshold)});
    }
    const std::vector<std::size_t> needed = lowerHullIndices(all);
    const std::size_t every = (all.size() + kCurvePoints - 1) / kCurvePoints;
    std::vector<ThresholdPoint> kept;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (i % every == 0 || all[i].threshold == kDefaultThreshold ||
            std::binary_search(needed.begin(), needed.end(), i)) {
            kept.push_back(all[i]);
        }
    }
    return kept;
}

}  // namespace

std::optional<int> findGoodClass(const std::vector<std::string>& classNames, const std::string& named)
{
    if (!named.empty()) {
        const std::optional<std::size_t> found = findClassName(classNames, named);
        return found ? std::optional(int(*found)) : std::nullopt;
    }
    std::vector<ClassMeaning> meanings(classNames.size());
    std::ranges::transform(classNames, meanings.begin(), meaningOfClassName);
    // "OK" is the good class even beside "OK after rework".
    const ClassMeaning wanted =
        std::ranges::count(meanings, ClassMeaning::good) > 0 ? ClassMeaning::good : ClassMeaning::likelyGood;
    const auto index = int(std::ranges::find(meanings, wanted) - meanings.begin());
    return std::ranges::count(meanings, wanted) == 1 ? std::optional(index) : std::nullopt;
}

double defectScore(std::span<const float> probabilities, int goodClass)
{
    double sum = 0.0;  // Summed instead of computed as 1 − p, which would round to 0 for confidently good pieces.
    for (std::size_t k = 0; k < probabilities.size(); ++k) {
        sum += int(k) == goodClass ? 0.0 : double(probabilities[k]);
    }
    return std::isfinite(sum) ? std::min(sum, 1.0) : 1.0;
}

std::optional<Inspection> computeInspection(const Dataset& data, int goodClass, const Evaluation& test,
                                            const Evaluation& validation)
{
    const DefectScores tested = defectScoresOf(data.test, goodClass, test);
    const DefectScores validated = defectScoresOf(data.validation, goodClass, validation);
    Inspection inspection;
    inspection.goodClass = data.classNames[std::size_t(goodClass)];
    inspection.test = tested.pieces();
    if (inspection.test.defects == 0 || inspection.test.good == 0) {
        return std::nullopt;
    }
    if (hasEnoughPieces(validated.pieces())) {
        inspection.validation = validated.pieces();
        inspection.curve = buildThresholdCurve(validated, tested);
        inspection.selectedIndex = lowestCostIndex(inspection, {});
        return inspection;
    }
    inspection.curve = buildThresholdCurve(tested, tested);
    inspection.selectedIndex =
        std::size_t(std::find_if(inspection.curve.begin(), inspection.curve.end(),
                                 [](const auto& point) { return point.threshold == kDefaultThreshold; }) -
                    inspection.curve.begin());
    return inspection;
}

ProductionForecast forecastProduction(const PieceCounts& evaluated, const InspectionErrors& errors,
                                      const ProductionAssumptions& assumptions)
{
    ProductionForecast forecast;
    forecast.defects = assumptions.defectsPerThousand > 0.0
                           ? assumptions.defectsPerThousand
                           : 1000.0 * double(evaluated.defects) / double(evaluated.defects + evaluated.good);
    forecast.missed = forecast.defects * double(errors.misses) / double(evaluated.defects);
    forecast.falseAlarms = (1000.0 - forecast.defects) * double(errors.falseAlarms) / double(evaluated.good);
    forecast.cost = forecast.missed * assumptions.missPrice + forecast.falseAlarms * assumptions.falseAlarmPrice;
    return forecast;
}

TextArgument currencyName(const std::string& currency)
{
    return currency == "JPY" ? translatable(GOSSIP_TEXT("yen")) : TextArgument(currency);
}

std::optional<double> yearlyCost(const ProductionAssumptions& assumptions, double missRate, double falseAlarmRate)
{
    if (!assumptions.hasPrices() || assumptions.partsPerMonth <= 0.0 || assumptions.defectsPerThousand <= 0.0) {
        return std::nullopt;
    }
    const double defectRate = assumptions.defectsPerThousand / 1000.0;
    const double perPart = defectRate * missRate * assumptions.missPrice +
                           (1.0 - defectRate) * falseAlarmRate * assumptions.falseAlarmPrice;
    return kMonthsPerYear * assumptions.partsPerMonth * perPart;
}

std::optional<double> todaysYearlyCost(const ProductionAssumptions& assumptions)
{
    if (!assumptions.todaysMonthlyCost || !assumptions.todaysMissRate) {
        return std::nullopt;
    }
    const std::optional<double> misses = yearlyCost(assumptions, *assumptions.todaysMissRate, 0.0);
    return misses ? std::optional(*misses + kMonthsPerYear * *assumptions.todaysMonthlyCost) : std::nullopt;
}

std::size_t lowestCostIndex(const Inspection& inspection, const ProductionAssumptions& assumptions)
{
    const PieceCounts& evaluated = inspection.selectionPieces();
    // With 500 defects, 500 good pieces and unit prices, the cost is proportional to the sum of the two error rates.
    const ProductionAssumptions effective =
        assumptions.hasPrices() ? assumptions : ProductionAssumptions{500.0, 1.0, 1.0};
    const auto cost = [&](const ThresholdPoint& point) {
        return forecastProduction(evaluated, point.selection, effective).cost;
    };
    const auto cheapest = std::min_element(inspection.curve.begin(), inspection.curve.end(),
                                           [&](const auto& a, const auto& b) { return cost(a) < cost(b); });
    return std::size_t(cheapest - inspection.curve.begin());
}

}  // namespace gossip
