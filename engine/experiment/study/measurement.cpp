// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/measurement.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

namespace gossip::study {

namespace {

std::vector<double> sumsByPart(const std::vector<double>& values, const std::vector<std::uint32_t>& parts)
{
    if (parts.empty()) {
        return values;
    }
    std::map<std::uint32_t, double> byPart;
    for (std::size_t i = 0; i < values.size(); ++i) {
        byPart[parts[i]] += values[i];
    }
    std::vector<double> sums;
    for (const auto& [part, sum] : byPart) {
        sums.push_back(sum);
    }
    return sums;
}

double sumOfSquares(const std::vector<double>& values)
{
    return std::inner_product(values.begin(), values.end(), values.begin(), 0.0);
}

/// Returns the variance of \p rate when the test parts of each class are drawn anew. This is the cluster-robust
/// estimate, which adds up the residuals of a part before it squares them.
double testSetVariance(const Measurement& rate, const std::vector<std::uint16_t>& classes,
                       const std::vector<std::uint32_t>& parts)
{
    struct ClassTotals {
        double weight = 0.0;
        double contribution = 0.0;
        std::set<std::size_t> parts;
    };
    std::map<int, ClassTotals> byClass;
    for (std::size_t i = 0; i < classes.size(); ++i) {
        if (rate.weights[i] > 0.0) {
            ClassTotals& totals = byClass[classes[i]];
            totals.weight += rate.weights[i];
            totals.contribution += rate.contributions[i];
            totals.parts.insert(parts.empty() ? i : parts[i]);
        }
    }
    std::vector<double> residuals(classes.size());
    for (std::size_t i = 0; i < classes.size(); ++i) {
        if (rate.weights[i] > 0.0) {
            const ClassTotals& totals = byClass[classes[i]];
            const auto count = double(totals.parts.size());
            const double expected = rate.weights[i] * totals.contribution / totals.weight;
            residuals[i] = (rate.contributions[i] - expected) * std::sqrt(count / std::max(1.0, count - 1.0));
        }
    }
    return sumOfSquares(sumsByPart(residuals, parts));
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

Measurement meanOverClasses(const SampleValues& values, const std::vector<std::uint16_t>& classes,
                            const std::vector<double>& classWeights)
{
    std::map<int, double> sizes;
    for (std::size_t i = 0; i < values.size(); ++i) {
        sizes[classes[i]] += values[i] ? 1.0 : 0.0;
    }
    Measurement mean;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const double classWeight = classWeights.empty() ? 1.0 : classWeights[classes[i]];
        mean.weights.push_back(values[i] ? classWeight / sizes[classes[i]] : 0.0);
        mean.contributions.push_back(mean.weights.back() * values[i].value_or(0.0));
    }
    const double total = std::accumulate(mean.weights.begin(), mean.weights.end(), 0.0);
    Measurement normalized;
    addScaled(normalized, mean, 1.0 / total);
    // Dividing last makes a rate of all samples exactly 1.
    normalized.value = std::accumulate(mean.contributions.begin(), mean.contributions.end(), 0.0) / total;
    return normalized;
}

Measurement measureScore(const SplitPredictions& test, Metric metric)
{
    SampleValues hits;
    for (std::size_t i = 0; i < test.labels.size(); ++i) {
        hits.emplace_back(test.predicted[i] == test.labels[i] ? 1.0 : 0.0);
    }
    return meanOverClasses(hits,
                           metric == Metric::balancedAccuracy ? test.labels : std::vector<std::uint16_t>(hits.size()));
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

double effectiveParts(const Measurement& rate, const std::vector<std::uint32_t>& parts)
{
    return 1.0 / sumOfSquares(sumsByPart(rate.weights, parts));
}

Estimate estimateOverSeeds(const MeasurementsBySeed& rates, const std::vector<std::uint16_t>& classes,
                           const std::vector<std::uint32_t>& parts)
{
    const Measurement mean = meanMeasurement(rates);
    return estimateRate(valuesOf(rates), testSetVariance(mean, classes, parts), effectiveParts(mean, parts));
}

Difference differenceOverSeeds(const MeasurementsBySeed& first, const MeasurementsBySeed& second,
                               const std::vector<std::uint16_t>& classes, const std::vector<std::uint32_t>& parts)
{
    Measurement difference = meanMeasurement(first);
    const std::vector<double> weights = difference.weights;
    addScaled(difference, meanMeasurement(second), -1.0);
    difference.weights = weights;
    // One more part on which the arms disagree keeps a tiny test set from seeming certain (Agresti and Min, Statistics
    // in Medicine 24, 2005).
    const double heaviest = std::ranges::max(sumsByPart(weights, parts));
    return pairedDifference(valuesOf(first), valuesOf(second),
                            testSetVariance(difference, classes, parts) + heaviest * heaviest);
}

SeedValues valuesOf(const MeasurementsBySeed& rates)
{
    SeedValues values;
    for (const auto& [seed, rate] : rates) {
        values[seed] = std::clamp(rate.value, 0.0, 1.0);
    }
    return values;
}

}  // namespace gossip::study
