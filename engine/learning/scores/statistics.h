// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

/// The statistics behind every claim that one method is better than another. All intervals are 95 % intervals, and all
/// functions are pure. resources/docs/comparisons.md explains the rules.
namespace gossip {

inline constexpr double kSignificanceLevel = 0.05;
/// With fewer seeds, values are reported without an interval and support no claim.
inline constexpr int kMinSeedsForClaim = 3;

/// The bounds of a confidence interval.
struct ConfidenceInterval {
    double low = 0.0;
    double high = 1.0;
};

/// The values of one metric, by the seed of the run that produced each.
using SeedValues = std::map<std::uint64_t, double>;

/// A mean over seeds and its uncertainty.
struct Estimate {
    int count = 0;  ///< Number of seeds.
    double mean = 0.0;
    std::optional<ConfidenceInterval> interval;  ///< Unset with fewer than kMinSeedsForClaim seeds.
};

/// Returns the mean with its t interval. \p values must not be empty.
Estimate estimateMean(const SeedValues& values);

/// Returns the mean of a rate from 0 to 1 that every seed measured on the same test samples. The interval covers both
/// the variation between seeds and the chance in drawing the test samples. It is Wilson's interval for the effective
/// sample size of Korn and Graubard (Survey Methodology 24, 1998), so it stays within 0 and 1 and is never a point.
/// \param values  Must not be empty.
/// \param testVariance  The variance of the mean over random test sets.
/// \param samples  The number of test samples behind the rate, which bounds the effective sample size.
Estimate estimateRate(const SeedValues& values, double testVariance, double samples);

/// Returns Wilson's score interval for a rate that was measured on \p samples samples, which need not be whole.
ConfidenceInterval wilsonInterval(double rate, double samples);

/// Returns an interval for the unweighted mean of independent rates, such as the recalls that make up a balanced
/// accuracy. It combines the rates' Clopper-Pearson intervals by the method of variance estimates recovery (Zou, Huang
/// and Zhang, Computational Statistics & Data Analysis 53, 2009), and is widened to the normal approximation where that
/// is wider. It stays within 0 and 1 and is never a point.
/// \param counts  For each rate, the successes and the observations, of which there must be at least one.
ConfidenceInterval meanOfRatesInterval(const std::vector<std::pair<double, double>>& counts);

/// The paired difference between two methods: the first minus the second, seed by seed.
struct Difference : Estimate {
    /// The two-sided probability that equally good methods differ at least this much. It is 1 without an interval.
    double pValue = 1.0;
    bool isSignificant = false;
};

/// Runs a paired t test over the seeds that both methods have. With no common seed, the count is 0.
/// \param testVariance  The variance of the mean difference over random test sets, if it is known. It is added to the
/// variance over the seeds, with Satterthwaite's degrees of freedom.
/// \param resolution  A mean difference of at most this size cannot be measured and is never significant.
Difference pairedDifference(const SeedValues& first, const SeedValues& second, double testVariance = 0.0,
                            double resolution = 0.0);

/// Applies Holm's correction (Scandinavian Journal of Statistics 6, 1979) to `pValue` and `isSignificant`, so that the
/// chance of any false claim stays below kSignificanceLevel. The intervals are not changed.
/// \param familySize  The number of comparisons that could have been made, if that exceeds those given. When the best
/// of k methods is compared with the others, it is k(k − 1)/2, because the results chose which one is the best.
void applyHolmCorrection(std::vector<Difference>& differences, std::size_t familySize = 0);

}  // namespace gossip
