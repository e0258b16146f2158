// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/measurement.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <numeric>

namespace gossip::compare {

namespace {

SeedValues valuesOf(const MeasurementsBySeed& rates)
{
    SeedValues values;
    for (const auto& [seed, rate] : rates) {
        values[seed] = std::clamp(rate.value, 0.0, 1.0);
    }
    return values;
}

double sumOfSquares(const std::vector<double>& values)
{
    return std::inner_product(values.begin(), values.end(), values.begin(), 0.0);
}

/// Returns the variance of \p rate when the test samples of each class are drawn anew. As in stratified sampling, it is
/// the sum over all samples of (contribution - weight * r)^2 * n / (n - 1), where r is the rate within the sample's
/// class and n is the size of that class.
double testSetVariance(const Measurement& rate, const std::vector<std::uint16_t>& classes)
{
    struct ClassTotals {
        double weight = 0.0;
        double contribution = 0.0;
        double count = 0.0;
    };
    std::map<int, ClassTotals> byClass;
    for (std::size_t i = 0; i < classes.size(); ++i) {
        if (rate.weights[i] > 0.0) {
            ClassTotals& totals = byClass[classes[i]];
            totals.weight += rate.weights[i];
            totals.contribution += rate.contributions[i];
            ++totals.count;
        }
    }
    std::vector<double> residuals(classes.size());
    for (std::size_t i = 0; i < classes.size(); ++i) {
        if (rate.weights[i] > 0.0) {
            const ClassTotals& totals = byClass[classes[i]];
            const double count = totals.count;
            const double expected = rate.weights[i] * totals.contribution / totals.weight;
            residuals[i] = (rate.contributions[i] - expected) * std::sqrt(count / std::max(1.0, count - 1.0));
        }
    }
    return sumOfSquares(residuals);
}

Measurement meanMeasurement(const MeasurementsBySeed& rates)
{
    Measurement mean;
    for (const auto& [seed, rate] : rates) {
        addScaled(mean, rate, 1.0 / double(rates.size()));
    }
    return mean;
}

}  // namespace

Measurement measureScore(const SplitPredictions& test, Metric metric, int goodClass)
{
    std::map<int, double> sizes;
    for (const int label : test.labels) {
        ++sizes[label];
    }
    Measurement sum;
    for (std::size_t i = 0; i < test.labels.size(); ++i) {
        // Balanced accuracy gives every class the same total weight.
        const double peers = metric == Metric::balancedAccuracy ? sizes[test.labels[i]] : double(test.labels.size());
        double weight = 1.0 / peers;
        bool isCorrect = test.predicted[i] == test.labels[i];
        if (metric == Metric::detectionRate) {  // Only the defects count, whichever kind they are taken for.
            weight = test.labels[i] == goodClass ? 0.0 : weight;
            isCorrect = test.predicted[i] != goodClass;
        }
        sum.weights.push_back(weight);
        sum.contributions.push_back(isCorrect ? weight : 0.0);
    }
    const double total = std::accumulate(sum.weights.begin(), sum.weights.end(), 0.0);
    Measurement score;
    addScaled(score, sum, 1.0 / total);
    // Dividing last makes a perfect score exactly 1.
    score.value = std::accumulate(sum.contributions.begin(), sum.contributions.end(), 0.0) / total;
    return score;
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

Estimate estimateOverSeeds(const MeasurementsBySeed& rates, const std::vector<std::uint16_t>& classes)
{
    const Measurement mean = meanMeasurement(rates);
    // The last argument is Kish's effective sample size, which is the number of samples if their weights are equal.
    return estimateRate(valuesOf(rates), testSetVariance(mean, classes), 1.0 / sumOfSquares(mean.weights));
}

Difference differenceOverSeeds(const MeasurementsBySeed& first, const MeasurementsBySeed& second,
                               const std::vector<std::uint16_t>& classes)
{
    assert(!first.empty());
    assert(!second.empty());
    Measurement difference = meanMeasurement(first);
    // Subtracting would cancel the weights, but the difference is a mean with the same weights as its two terms.
    const std::vector<double> weights = difference.weights;
    addScaled(difference, meanMeasurement(second), -1.0);
    difference.weights = weights;
    // One more sample on which the variants disagree keeps a tiny test set from seeming certain (Agresti and Min,
    // Statistics in Medicine 24, 2005).
    const double heaviest = std::ranges::max(weights);
    return pairedDifference(valuesOf(first), valuesOf(second),
                            testSetVariance(difference, classes) + heaviest * heaviest);
}

}  // namespace gossip::compare
