// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/statistics.h"

#include <gsl/gsl_cdf.h>

#include <algorithm>
#include <cassert>
#include <cmath>
#include <numeric>

namespace gossip {

namespace {

constexpr double kUpperQuantile = 1.0 - kSignificanceLevel / 2.0;
constexpr double kMaxDegreesOfFreedom = 1e4;  // Beyond this, the t distribution is normal to four digits.
constexpr double kMaxExactTrials = 1e4;       // Beyond this, Wilson's limits equal the exact ones to 0.01 points.
constexpr int kBisectionSteps = 30;

double meanOverSeeds(const SeedValues& values)
{
    // Summing the offsets from the first value keeps the mean of equal values exact.
    const double first = values.begin()->second;
    double offsets = 0.0;
    for (const auto& [seed, value] : values) {
        offsets += value - first;
    }
    return first + offsets / double(values.size());
}

/// The squared standard error of a mean, and the degrees of freedom with which it is known.
struct MeanVariance {
    double variance = 0.0;
    double degreesOfFreedom = 0.0;

    [[nodiscard]] double halfWidth() const
    {
        return gsl_cdf_tdist_Pinv(kUpperQuantile, degreesOfFreedom) * std::sqrt(variance);
    }
    [[nodiscard]] double pValueOf(double mean) const
    {
        const double t = std::abs(mean) / std::sqrt(variance);
        if (!std::isfinite(t)) {
            return 0.0;
        }
        return 2.0 * gsl_cdf_tdist_Q(t, degreesOfFreedom);
    }
};

/// The variance of a mean, estimated in two ways. A claim must hold under both, because with few seeds the second has
/// so many more degrees of freedom that it can give the narrower interval.
struct MeanUncertainty {
    MeanVariance overSeeds;
    MeanVariance overSeedsAndTestSets;

    [[nodiscard]] double halfWidth() const { return std::max(overSeeds.halfWidth(), overSeedsAndTestSets.halfWidth()); }
    [[nodiscard]] double pValueOf(double mean) const
    {
        return std::max(overSeeds.pValueOf(mean), overSeedsAndTestSets.pValueOf(mean));
    }
    [[nodiscard]] ConfidenceInterval intervalAround(double mean) const
    {
        const double half = halfWidth();
        return {mean - half, mean + half};
    }
};

/// Requires at least two values, whose sample variance is taken to be at least \p minVariance.
/// \param testVariance  The variance of the mean over random test sets.
MeanUncertainty uncertaintyOfMean(const SeedValues& values, double mean, double testVariance, double minVariance = 0.0)
{
    double squares = 0.0;
    for (const auto& [seed, value] : values) {
        squares += (value - mean) * (value - mean);
    }
    const auto count = double(values.size());
    const double overSeeds = std::max(squares / (count - 1.0), minVariance) / count;
    const double total = overSeeds + testVariance;
    // These are Satterthwaite's degrees of freedom if the test variance is known exactly.
    const double ratio = testVariance > 0.0 ? total / overSeeds : 1.0;
    const double totalDegrees = std::min((count - 1.0) * ratio * ratio, kMaxDegreesOfFreedom);
    return {.overSeeds = {overSeeds, count - 1.0}, .overSeedsAndTestSets = {total, totalDegrees}};
}

/// Returns how far the lower Clopper-Pearson limit lies below the observed rate.
double distanceToExactLimit(double successes, double trials)
{
    if (successes <= 0.0) {
        return 0.0;
    }
    const double rate = successes / trials;
    if (trials > kMaxExactTrials) {
        return rate - wilsonInterval(rate, trials).low;
    }
    // Bisection always ends, whereas GSL's inverse aborts the program if it does not converge.
    double low = 0.0;
    double high = rate;
    for (int step = 0; step < kBisectionSteps; ++step) {
        const double middle = (low + high) / 2.0;
        const double tailProbability = gsl_cdf_beta_P(middle, successes, trials - successes + 1.0);
        if (tailProbability < kSignificanceLevel / 2.0) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return rate - low;
}

/// Returns the unbiased estimate of the variance of an observed \p rate.
double varianceOfRate(double rate, double trials)
{
    constexpr double kLargestVariance = 0.25;
    if (trials <= 1.0) {
        return kLargestVariance;  // One observation says nothing about the variance.
    }
    return rate * (1.0 - rate) / (trials - 1.0);
}

/// Returns the margin of a sum of rates on one side, given the distance of each rate from its exact limit on that side.
double marginOfSum(const std::vector<double>& distances, double normalMargin)
{
    double squares = 0.0;
    double sum = 0.0;
    for (const double distance : distances) {
        squares += distance * distance;
        sum += distance;
    }
    // `squares` is the "recovered variance" of the method that meanOfRatesInterval() cites. It alone is too small for
    // many tiny classes. The margin never exceeds the case that all rates are at their limits together.
    return std::min(std::max(std::sqrt(squares), normalMargin), sum);
}

}  // namespace

Estimate estimateMean(const SeedValues& values)
{
    assert(!values.empty());
    Estimate estimate{int(values.size()), meanOverSeeds(values), {}};
    if (estimate.count >= kMinSeedsForClaim) {
        estimate.interval = uncertaintyOfMean(values, estimate.mean, 0.0).intervalAround(estimate.mean);
    }
    return estimate;
}

Estimate estimateRate(const SeedValues& values, double testVariance, double samples)
{
    assert(!values.empty());
    Estimate estimate{int(values.size()), meanOverSeeds(values), {}};
    if (estimate.count < kMinSeedsForClaim) {
        return estimate;
    }
    if (estimate.mean == 0.0) {
        // A rate of zero has the exact one-sided bound, which solves (1 − p)^samples = kSignificanceLevel.
        estimate.interval = ConfidenceInterval{0.0, 1.0 - std::pow(kSignificanceLevel, 1.0 / std::round(samples))};
        return estimate;
    }
    const double halfWidth = uncertaintyOfMean(values, estimate.mean, testVariance).halfWidth();
    const double standardError = halfWidth / gsl_cdf_ugaussian_Pinv(kUpperQuantile);
    const double varianceOfOneSample = estimate.mean * (1.0 - estimate.mean);
    // The effective sample size n is that at which a binomial rate has this standard error: p (1 − p) / n = error².
    double effectiveSamples = samples;
    if (varianceOfOneSample > 0.0 && standardError > 0.0) {
        effectiveSamples = std::min(samples, varianceOfOneSample / (standardError * standardError));
    }
    estimate.interval = wilsonInterval(estimate.mean, effectiveSamples);
    return estimate;
}

ConfidenceInterval wilsonInterval(double rate, double samples)
{
    if (samples <= 0.0) {
        return {};
    }
    const double z = gsl_cdf_ugaussian_Pinv(kUpperQuantile);
    const double shrinkage = 1.0 + z * z / samples;
    const double middle = (rate + z * z / (2.0 * samples)) / shrinkage;
    const double half = z / shrinkage * std::sqrt(rate * (1.0 - rate) / samples + z * z / (4.0 * samples * samples));
    // At the ends of the range, rounding must not move the limit away from the rate.
    const double low = rate <= 0.0 ? 0.0 : middle - half;
    const double high = rate >= 1.0 ? 1.0 : middle + half;
    return {low, high};
}

ConfidenceInterval meanOfRatesInterval(const std::vector<std::pair<double, double>>& counts)
{
    if (counts.empty()) {
        return {};
    }
    double sum = 0.0;
    double variance = 0.0;
    std::vector<double> distancesDown;
    std::vector<double> distancesUp;
    for (const auto& [successes, trials] : counts) {
        const double rate = successes / trials;
        sum += rate;
        variance += varianceOfRate(rate, trials);
        distancesDown.push_back(distanceToExactLimit(successes, trials));
        // The upper limit of the successes mirrors the lower limit of the failures.
        distancesUp.push_back(distanceToExactLimit(trials - successes, trials));
    }
    const double normalMargin = gsl_cdf_ugaussian_Pinv(kUpperQuantile) * std::sqrt(variance);
    const auto size = double(counts.size());
    const double low = (sum - marginOfSum(distancesDown, normalMargin)) / size;
    const double high = (sum + marginOfSum(distancesUp, normalMargin)) / size;
    return {std::max(0.0, low), std::min(1.0, high)};
}

Difference pairedDifference(const SeedValues& first, const SeedValues& second, double testVariance, double resolution)
{
    SeedValues differences;
    for (const auto& [seed, value] : first) {
        if (const auto other = second.find(seed); other != second.end()) {
            differences[seed] = value - other->second;
        }
    }
    Difference difference;
    difference.count = int(differences.size());
    if (!differences.empty()) {
        difference.mean = meanOverSeeds(differences);
    }
    if (difference.count < kMinSeedsForClaim) {
        return difference;
    }
    // Values on a coarse grid often give the same difference with every seed, which would pass for certainty. The two
    // rounding errors alone have this variance: each is uniform, with resolution² / 12.
    const double roundingVariance = resolution * resolution / 6.0;
    const MeanUncertainty uncertainty = uncertaintyOfMean(differences, difference.mean, testVariance, roundingVariance);
    difference.interval = uncertainty.intervalAround(difference.mean);
    if (std::abs(difference.mean) > resolution) {
        difference.pValue = uncertainty.pValueOf(difference.mean);
    }
    difference.isSignificant = difference.pValue < kSignificanceLevel;
    return difference;
}

void applyHolmCorrection(std::vector<Difference>& differences, std::size_t familySize)
{
    std::vector<std::size_t> order(differences.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::ranges::stable_sort(order, {}, [&](std::size_t index) { return differences[index].pValue; });
    std::size_t remaining = std::max(familySize, differences.size());
    double adjusted = 0.0;
    for (const std::size_t index : order) {
        Difference& difference = differences[index];
        // An adjusted p-value is never below the one before it.
        adjusted = std::clamp(difference.pValue * double(remaining), adjusted, 1.0);
        --remaining;
        difference.pValue = adjusted;
        difference.isSignificant = adjusted < kSignificanceLevel;
    }
}

}  // namespace gossip
