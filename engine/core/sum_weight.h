// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>
#include <utility>

namespace gossip {

/// The sum-weight w ≥ 0 of GoSGD, stored as a float64 mantissa with a separate integer exponent so that repeated
/// halving under message loss never underflows. It has value semantics and no rounding error beyond that of float64
/// addition.
class SumWeight {
public:
    SumWeight() = default;
    explicit SumWeight(double value)
    {
        int exponent = 0;
        m_mantissa = std::frexp(value, &exponent);
        m_exponent = exponent;
    }

    [[nodiscard]] SumWeight half() const
    {
        SumWeight halved = *this;
        --halved.m_exponent;
        return halved;
    }
    SumWeight& operator+=(const SumWeight& other)
    {
        // The lesser weight is scaled to the exponent of the greater one, which can underflow but not overflow.
        SumWeight lesser = other;
        const bool isOtherGreater = isZero() || (!other.isZero() && m_exponent < other.m_exponent);
        if (isOtherGreater) {
            std::swap(*this, lesser);
        }
        m_mantissa += scaled(lesser.m_mantissa, lesser.m_exponent - m_exponent);
        if (m_mantissa >= 1.0) {
            m_mantissa *= 0.5;
            ++m_exponent;
        } else if (isZero()) {
            m_exponent = 0;
        }
        return *this;
    }
    friend SumWeight operator+(SumWeight a, const SumWeight& b) { return a += b; }

    /// Returns part / (part + rest), in [0, 1]. Both weights may be far below the smallest double.
    [[nodiscard]] static double share(const SumWeight& part, const SumWeight& rest)
    {
        if (part.isZero()) {
            return 0.0;
        }
        return 1.0 / (1.0 + scaled(rest.m_mantissa / part.m_mantissa, rest.m_exponent - part.m_exponent));
    }
    [[nodiscard]] bool isZero() const { return m_mantissa == 0.0; }
    /// Returns the weight as a double, or 0 if it is too small to represent.
    [[nodiscard]] double value() const { return scaled(m_mantissa, m_exponent); }
    [[nodiscard]] double log2() const { return std::log2(m_mantissa) + double(m_exponent); }

    void serialize(Archive& archive)
    {
        archive(m_mantissa);
        archive.bounded(m_exponent, -kMaxExponent, kMaxExponent);
        archive.require(m_mantissa == 0.0 || (m_mantissa >= 0.5 && m_mantissa < 1.0));
        if (archive.failed()) {
            *this = SumWeight();
        }
    }

private:
    static constexpr std::int64_t kMaxExponent = std::int64_t{1} << 60;  // No run halves or adds this many times.
    /// Returns value · 2^exponent. The slow ldexp is called only if the power of two is not a normal double.
    static double scaled(double value, std::int64_t exponent)
    {
        constexpr std::int64_t kBias = 1023;  // A double stores its exponent plus this bias above the mantissa.
        constexpr unsigned kMantissaBits = 52;
        if (std::abs(exponent) < kBias) {
            return value * std::bit_cast<double>((exponent + kBias) << kMantissaBits);
        }
        // The clamp makes the exponent fit an int. Beyond it, the result is 0 or infinite anyway.
        return std::ldexp(value, int(std::clamp(exponent, -2 * kBias, 2 * kBias)));
    }

    double m_mantissa = 0.0;  ///< It is 0 or in [0.5, 1).
    std::int64_t m_exponent = 0;
};

}  // namespace gossip
