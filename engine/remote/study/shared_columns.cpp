// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/shared_columns.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>

namespace gossip::remote {

namespace {

/// Returns the largest power of two that does not exceed the positive number \p value.
double powerOfTwoBelow(double value)
{
    return std::ldexp(1.0, std::ilogb(value));
}

/// Divides the numbers into intervals of the width \p step, and returns the center of the one that holds \p value.
double centerOfInterval(double value, double step)
{
    return step * (std::floor(value / step) + 0.5);
}

/// Returns how often the most frequent of the \p sorted numbers occurs.
std::size_t mostRepeatsIn(const std::vector<double>& sorted)
{
    std::size_t mostRepeats = 0;
    std::size_t repeats = 0;
    for (std::size_t i = 0; i < sorted.size(); ++i) {
        if (i > 0 && sorted[i] == sorted[i - 1]) {
            ++repeats;
        } else {
            repeats = 1;
        }
        mostRepeats = std::max(mostRepeats, repeats);
    }
    return mostRepeats;
}

/// Pools summaries by the law of total variance: with the shares p = n / Σ n, the mean is m = Σ p·mean, and the
/// variance is Σ p·(deviation² + (mean − m)²).
ColumnSummary combineSummaries(std::span<const ColumnSummary> all)
{
    ColumnSummary whole;
    for (const ColumnSummary& each : all) {
        whole.count += each.count;
    }
    if (whole.count == 0) {
        return {.count = 0, .mean = 0.0, .deviation = 1.0};
    }
    const auto share = [&whole](const ColumnSummary& each) { return double(each.count) / double(whole.count); };
    for (const ColumnSummary& each : all) {
        whole.mean += share(each) * each.mean;
    }
    double variance = 0.0;
    for (const ColumnSummary& each : all) {
        variance += share(each) * (std::pow(each.deviation, 2) + std::pow(each.mean - whole.mean, 2));
    }
    whole.deviation = std::sqrt(variance);
    return whole;
}

ColumnSummary combinePreciseSummaries(std::span<const ColumnSummary> all)
{
    std::vector<ColumnSummary> precise;
    std::ranges::copy_if(all, std::back_inserter(precise), [](const ColumnSummary& each) { return !each.isCoarse; });
    return combineSummaries(precise);
}

}  // namespace

ColumnSummary summarizeColumn(std::vector<double> numbers)
{
    constexpr std::size_t kMinVaryingNumbers = 10;
    constexpr double kSmallestMagnitude = 1.0 / 1024.0;  // Zero has no order of magnitude of its own.
    if (numbers.empty()) {
        return {};
    }
    const auto count = double(numbers.size());
    const double mean = std::accumulate(numbers.begin(), numbers.end(), 0.0) / count;
    std::ranges::sort(numbers);
    double squares = 0.0;
    for (const double number : numbers) {
        squares += std::pow(number - mean, 2);
    }
    const double deviation = std::sqrt(squares / count);
    const std::size_t varyingNumbers = numbers.size() - mostRepeatsIn(numbers);
    if (varyingNumbers < kMinVaryingNumbers) {
        const double magnitude = powerOfTwoBelow(std::max({std::abs(mean), deviation, kSmallestMagnitude}));
        return {.count = numbers.size(),
                .mean = centerOfInterval(mean, magnitude),
                .deviation = magnitude,
                .isCoarse = true};
    }
    const double step = powerOfTwoBelow(deviation) / 4.0;
    return {.count = numbers.size(),
            .mean = centerOfInterval(mean, step),
            .deviation = step * std::round(deviation / step)};
}

ColumnSummary poolColumn(std::span<const ColumnSummary> all)
{
    // A coarse summary would inflate the deviation, so it counts only if it shows that its numbers lie elsewhere.
    // Its rounding has moved its mean by at most half of its `deviation`.
    const ColumnSummary precise = combinePreciseSummaries(all);
    std::vector<ColumnSummary> informative;
    std::ranges::copy_if(all, std::back_inserter(informative), [&precise](const ColumnSummary& each) {
        return !each.isCoarse || precise.count == 0 || std::abs(each.mean - precise.mean) > each.deviation / 2.0;
    });
    return combineSummaries(informative);
}

}  // namespace gossip::remote
