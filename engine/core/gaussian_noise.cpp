// SPDX-License-Identifier: GPL-3.0-or-later
// This file is compiled without errno support for sqrt, so that the loops over lanes can be vectorized.
#include "engine/core/gaussian_noise.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <cstdint>
#include <functional>
#include <numbers>

namespace gossip {

namespace {

constexpr std::size_t kBoxMullerPairs = 8;  // Vector lanes; each lane produces two deviates.

/// Natural logarithm of a normal positive float; relative error about 1e-7 (polynomial of Cephes' logf).
inline float fastLog(float value)
{
    constexpr int kMantissaBits = 23;
    constexpr std::int32_t kBitsOfSqrtHalf = 0x3F3504F3;
    // Write the value as (1 + x) · 2^exponent with 1 + x in [√½, √2), where the polynomial is accurate.
    const auto bits = std::bit_cast<std::int32_t>(value);
    const std::int32_t exponent = (bits - kBitsOfSqrtHalf) >> kMantissaBits;
    const float x = std::bit_cast<float>(bits - exponent * (1 << kMantissaBits)) - 1.0F;
    float p = 7.0376836292e-2F;
    for (const float c : {-1.1514610310e-1F, 1.1676998740e-1F, -1.2420140846e-1F, 1.4249322787e-1F, -1.6668057665e-1F,
                          2.0000714765e-1F, -2.4999993993e-1F, 3.3333331174e-1F}) {
        p = p * x + c;
    }
    return float(exponent) * std::numbers::ln2_v<float> + (x + x * x * (p * x - 0.5F));
}

struct SinCos {
    float sine;
    float cosine;
};

/// Returns the sine and cosine of 2π·turns for turns in [0, 1], by reducing to the nearest quarter turn and evaluating
/// a polynomial for the remainder.
inline SinCos sinCosOfTurns(float turns)
{
    const auto quarter = std::int32_t(turns * 4.0F + 0.5F);
    const float x = (turns - float(quarter) * 0.25F) * (2.0F * std::numbers::pi_v<float>);
    const float z = x * x;
    // These are the polynomials of Cephes' sinf and cosf, which hold for |x| ≤ π/4.
    const float s = x + x * z * (-1.6666654611e-1F + z * (8.3321608736e-3F - z * 1.9515295891e-4F));
    const float c =
        1.0F - 0.5F * z + z * z * (4.166664568298827e-2F + z * (-1.388731625493765e-3F + z * 2.443315711809948e-5F));
    // Each quarter turn maps (s, c) to (c, −s). Selecting instead of branching keeps the caller's loop vectorized.
    const bool isSwapped = (quarter & 1) != 0;
    const bool isSineNegated = (quarter & 2) != 0;
    const bool isCosineNegated = ((quarter + 1) & 2) != 0;
    const float sine = isSwapped ? c : s;
    const float cosine = isSwapped ? s : c;
    const float signedSine = isSineNegated ? -sine : sine;
    const float signedCosine = isCosineNegated ? -cosine : cosine;
    return {signedSine, signedCosine};
}

/// Returns the upper 24 bits of \p word, which a float holds exactly.
inline float upper24Bits(std::uint32_t word)
{
    return float(std::int32_t(word >> 8U));
}

}  // namespace

void addGaussianNoise(std::span<float> x, RandomStream& random)
{
    std::array<std::uint32_t, 2 * kBoxMullerPairs> words{};
    std::array<float, 2 * kBoxMullerPairs> normals{};
    for (std::size_t first = 0; first < x.size(); first += normals.size()) {
        const std::size_t count = std::min(normals.size(), x.size() - first);
        std::generate(words.begin(), words.end(), std::ref(random));
        for (std::size_t i = 0; i < kBoxMullerPairs; ++i) {
            const float u = (upper24Bits(words[i]) + 0.5F) * 0x1p-24F;  // The half keeps the logarithm finite.
            const float turns = upper24Bits(words[kBoxMullerPairs + i]) * 0x1p-24F;
            const SinCos direction = sinCosOfTurns(turns);
            const float radius = std::sqrt(-2.0F * fastLog(u));
            normals[i] = radius * direction.cosine;
            normals[kBoxMullerPairs + i] = radius * direction.sine;
        }
        for (std::size_t i = 0; i < count; ++i) {
            x[first + i] += normals[i];
        }
    }
}

}  // namespace gossip
