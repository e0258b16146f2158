// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/study/measurement.h"

#include "metrics/defect_scores.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip::study {

namespace {

/// Returns the share of the samples for which \p isCounted holds, where sample i has the weight \p weightOf(i).
template <class WeightOf, class IsCounted>
Measurement weightedShare(std::size_t samples, const WeightOf& weightOf, const IsCounted& isCounted)
{
    Measurement share;
    for (std::size_t i = 0; i < samples; ++i) {
        share.weights.push_back(weightOf(i));
        share.contributions.push_back(isCounted(i) ? share.weights.back() : 0.0);
    }
    // Dividing by the sum of the weights makes a share of all samples exactly 1.
    share.value = std::accumulate(share.contributions.begin(), share.contributions.end(), 0.0) /
                  std::accumulate(share.weights.begin(), share.weights.end(), 0.0);
    return share;
}

DefectScores defectScoresOf(const SplitPredictions& split, int goodClass)
{
    std::vector<double> good;
    std::vector<double> defects;
    for (std::size_t i = 0; i < split.defectScores.size(); ++i) {
        (split.labels[i] == goodClass ? good : defects).push_back(split.defectScores[i]);
    }
    return {std::move(good), std::move(defects)};
}

std::uint64_t commonFalseAlarms(const DefectScores& scores)
{
    return std::uint64_t(kCommonFalseAlarmRate * double(scores.pieces().good));
}

/// Returns the variance of the sum of \p contributions when the test samples of each class are drawn anew.
double testSetVariance(const std::vector<double>& contributions, const std::vector<std::uint16_t>& labels)
{
    std::map<int, std::vector<double>> byClass;
    for (std::size_t i = 0; i < labels.size(); ++i) {
        byClass[labels[i]].push_back(contributions[i]);
    }
    double variance = 0.0;
    for (const auto& [label, values] : byClass) {
        const auto count = double(values.size());
        const double mean = std::accumulate(values.begin(), values.end(), 0.0) / count;
        for (const double value : values) {
            variance += (value - mean) * (value - mean) * count / std::max(1.0, count - 1.0);
        }
    }
    return variance;
}

Measurement meanMeasurement(const MeasurementsBySeed& rates)
{
    Measurement mean;
    for (const auto& [seed, rate] : rates) {
        addScaled(mean, rate, 1.0 / double(rates.size()));
    }
    return mean;
}

SeedValues valuesOf(const MeasurementsBySeed& rates)
{
    SeedValues values;
    for (const auto& [seed, rate] : rates) {
        values[seed] = std::clamp(rate.value, 0.0, 1.0);
    }
    return values;
}

}  // namespace

Measurement measureScore(const SplitPredictions& test, Metric metric)
{
    std::map<int, double> classSizes;
    for (const std::uint16_t label : test.labels) {
        ++classSizes[label];
    }
    const auto weightOf = [&](std::size_t i) {
        return metric == Metric::balancedAccuracy ? 1.0 / (double(classSizes.size()) * classSizes[test.labels[i]])
                                                  : 1.0 / double(test.labels.size());
    };
    return weightedShare(test.labels.size(), weightOf,
                         [&](std::size_t i) { return test.predicted[i] == test.labels[i]; });
}

bool hasGoodAndDefects(const SplitPredictions& split, int goodClass)
{
    const auto good = std::size_t(std::count(split.labels.begin(), split.labels.end(), goodClass));
    return !split.defectScores.empty() && good > 0 && good < split.labels.size();
}

InspectionMeasurements measureAtThreshold(const SplitPredictions& test, int goodClass, double threshold)
{
    const std::size_t samples = test.labels.size();
    const auto good = double(std::count(test.labels.begin(), test.labels.end(), goodClass));
    const auto weightAsDefect = [&](std::size_t i) {
        return test.labels[i] == goodClass ? 0.0 : 1.0 / (double(samples) - good);
    };
    const auto weightAsGood = [&](std::size_t i) { return test.labels[i] == goodClass ? 1.0 / good : 0.0; };
    return {weightedShare(samples, weightAsDefect, [&](std::size_t i) { return test.defectScores[i] < threshold; }),
            weightedShare(samples, weightAsGood, [&](std::size_t i) { return test.defectScores[i] >= threshold; })};
}

InspectionMeasurements measureAtCommonFalseAlarmRate(const SplitPredictions& test, int goodClass)
{
    const DefectScores scores = defectScoresOf(test, goodClass);
    const std::uint64_t allowed = commonFalseAlarms(scores);
    InspectionMeasurements rates = measureAtThreshold(test, goodClass, scores.thresholdFor(allowed));

    // Other good pieces would give another threshold and so another miss rate. By the delta method, each rejected good
    // piece contributes the slope of the ROC curve, which is taken over one standard deviation of their number.
    const auto reach = std::uint64_t(std::ceil(std::sqrt(double(allowed + 1))));
    const std::uint64_t fewer = allowed - std::min(allowed, reach);
    const std::uint64_t more = allowed + reach;
    const auto missRateAt = [&](std::uint64_t falseAlarms) {
        return double(scores.errorsAt(scores.thresholdFor(falseAlarms)).misses) / double(scores.pieces().defects);
    };
    const double perFalseAlarm = (missRateAt(fewer) - missRateAt(more)) / double(more - fewer);
    const double boundary = scores.thresholdFor(allowed + 1);  // Includes the good piece that sets the threshold.
    for (std::size_t i = 0; i < test.labels.size(); ++i) {
        if (test.labels[i] == goodClass && test.defectScores[i] >= boundary) {
            rates.misses.contributions[i] = perFalseAlarm;
        }
    }
    std::fill(rates.falseAlarms.contributions.begin(), rates.falseAlarms.contributions.end(), 0.0);
    return rates;
}

double thresholdAtCommonFalseAlarmRate(const SplitPredictions& split, int goodClass)
{
    const DefectScores scores = defectScoresOf(split, goodClass);
    return std::min(1.0, scores.thresholdFor(commonFalseAlarms(scores)));
}

double cheapestThreshold(const SplitPredictions& split, int goodClass, const ProductionAssumptions& prices)
{
    const DefectScores scores = defectScoresOf(split, goodClass);
    return std::ranges::min(scores.thresholds(), {}, [&](double threshold) {
        return forecastProduction(scores.pieces(), scores.errorsAt(threshold), prices).cost;
    });
}

std::optional<double> rateOnClasses(const Measurement& rate, const std::vector<std::uint16_t>& labels,
                                    const std::vector<std::uint64_t>& counts)
{
    double counted = 0.0;
    double weight = 0.0;
    for (std::size_t i = 0; i < labels.size(); ++i) {
        if (rate.weights[i] > 0.0 && counts[labels[i]] > 0) {
            counted += rate.contributions[i];
            weight += rate.weights[i];
        }
    }
    return weight > 0.0 ? std::optional(counted / weight) : std::nullopt;
}

void addScaled(Measurement& sum, const Measurement& part, double factor)
{
    sum.value += factor * part.value;
    sum.weights.resize(part.weights.size());
    sum.contributions.resize(part.contributions.size());
    for (std::size_t i = 0; i < part.weights.size(); ++i) {
        sum.weights[i] += factor * part.weights[i];
        sum.contributions[i] += factor * part.contributions[i];
    }
}

Estimate estimateOverSeeds(const MeasurementsBySeed& rates, const std::vector<std::uint16_t>& labels)
{
    const Measurement mean = meanMeasurement(rates);
    // This is Kish's effective sample size: the number of equally weighted samples that would be as precise.
    const double samples =
        1.0 / std::inner_product(mean.weights.begin(), mean.weights.end(), mean.weights.begin(), 0.0);
    return estimateRate(valuesOf(rates), testSetVariance(mean.contributions, labels), samples);
}

Difference differenceOverSeeds(const MeasurementsBySeed& first, const MeasurementsBySeed& second,
                               const std::vector<std::uint16_t>& labels)
{
    Measurement difference = meanMeasurement(first);
    // One more sample on which the arms disagree keeps a tiny test set from seeming certain (Agresti and Min,
    // Statistics in Medicine 24, 2005).
    const double heaviest = std::ranges::max(difference.weights);
    addScaled(difference, meanMeasurement(second), -1.0);
    return pairedDifference(valuesOf(first), valuesOf(second),
                            testSetVariance(difference.contributions, labels) + heaviest * heaviest);
}

}  // namespace gossip::study
