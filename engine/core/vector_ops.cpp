// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"

#include <array>
#include <bit>
#include <cassert>
#include <cstddef>
#include <cstdint>

namespace gossip {

namespace {

// Independent partial sums let the compiler vectorize without reordering additions.
constexpr std::size_t kSumLanes = 8;

/// Returns the sum of term(i) for all i below \p count.
template <class Term>
double laneSum(std::size_t count, Term term)
{
    std::array<double, kSumLanes> lanes{};
    const std::size_t whole = count - count % kSumLanes;
    for (std::size_t i = 0; i < whole; i += kSumLanes) {
        for (std::size_t lane = 0; lane < kSumLanes; ++lane) {
            lanes[lane] += term(i + lane);
        }
    }
    double sum = 0.0;
    for (const double lane : lanes) {
        sum += lane;
    }
    for (std::size_t i = whole; i < count; ++i) {
        sum += term(i);
    }
    return sum;
}

}  // namespace

void mixInto(std::span<float> y, std::span<const float> x, float share)
{
    assert(x.size() == y.size());
    for (std::size_t i = 0; i < y.size(); ++i) {
        y[i] += share * (x[i] - y[i]);
    }
}

void addScaled(std::span<float> y, std::span<const float> x, float factor)
{
    assert(x.size() == y.size());
    for (std::size_t i = 0; i < y.size(); ++i) {
        y[i] += factor * x[i];
    }
}

void addTo(std::span<double> sum, std::span<const float> x)
{
    assert(x.size() == sum.size());
    for (std::size_t i = 0; i < sum.size(); ++i) {
        sum[i] += double(x[i]);
    }
}

double squaredDistance(std::span<const float> x, std::span<const float> y)
{
    assert(x.size() == y.size());
    return laneSum(x.size(), [&](std::size_t i) {
        const double gap = double(x[i]) - double(y[i]);
        return gap * gap;
    });
}

double squaredNorm(std::span<const float> x)
{
    return laneSum(x.size(), [&](std::size_t i) { return double(x[i]) * double(x[i]); });
}

bool allFinite(std::span<const float> x)
{
    // A float is NaN or infinite exactly when all exponent bits are set. The integer test vectorizes; isfinite() does
    // not.
    constexpr std::uint32_t kExponent = 0x7F800000U;
    std::uint32_t anyNonFinite = 0;
    for (const float value : x) {
        anyNonFinite |= std::uint32_t((std::bit_cast<std::uint32_t>(value) & kExponent) == kExponent);
    }
    return anyNonFinite == 0;
}

}  // namespace gossip
