// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/sobol.h"

#include <bit>

namespace gossip::sweep {

namespace {

/// A primitive polynomial (its degree, and its inner coefficients as bits) and the initial values of its recurrence.
struct SobolPolynomial {
    int degree;
    std::uint32_t coefficients;
    std::array<std::uint32_t, 5> initialValues;
};

/// The polynomials for the second and later dimensions. The first dimension is the van der Corput sequence.
constexpr std::array<SobolPolynomial, Sobol::kMaxDimensions - 1> kSobolPolynomials{{{1, 0, {1}},
                                                                                    {2, 1, {1, 3}},
                                                                                    {3, 1, {1, 3, 1}},
                                                                                    {3, 2, {1, 1, 1}},
                                                                                    {4, 1, {1, 1, 3, 3}},
                                                                                    {4, 4, {1, 3, 5, 13}},
                                                                                    {5, 2, {1, 1, 5, 5, 17}},
                                                                                    {5, 4, {1, 1, 5, 5, 5}},
                                                                                    {5, 7, {1, 1, 7, 11, 19}},
                                                                                    {5, 11, {1, 1, 5, 1, 1}},
                                                                                    {5, 13, {1, 1, 1, 3, 11}}}};

}  // namespace

Sobol::Sobol(std::size_t dimensions) : m_directions(dimensions), m_point(dimensions, 0)
{
    for (std::size_t d = 0; d < dimensions; ++d) {
        auto& numbers = m_directions[d];
        for (int i = 0; i < kBits; ++i) {
            if (d == 0) {
                numbers[std::size_t(i)] = 1U << (kBits - 1 - i);
                continue;
            }
            const SobolPolynomial& direction = kSobolPolynomials[d - 1];
            const int s = direction.degree;
            if (i < s) {
                numbers[std::size_t(i)] = direction.initialValues[std::size_t(i)] << (kBits - 1 - i);
                continue;
            }
            std::uint32_t number = numbers[std::size_t(i - s)] ^ (numbers[std::size_t(i - s)] >> s);
            for (int k = 1; k < s; ++k) {
                number ^= ((direction.coefficients >> (s - 1 - k)) & 1U) * numbers[std::size_t(i - k)];
            }
            numbers[std::size_t(i)] = number;
        }
    }
}

std::vector<double> Sobol::next()
{
    // Gray code order: each point changes by one direction number.
    const auto changed = std::size_t(std::countr_one(m_count++));
    std::vector<double> point;
    for (std::size_t d = 0; d < m_point.size(); ++d) {
        m_point[d] ^= m_directions[d][changed];
        point.push_back(double(m_point[d]) / 4294967296.0);
    }
    return point;
}

}  // namespace gossip::sweep
