// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace gossip::sweep {

/// Generates points that fill the unit cube evenly, however many are drawn: the Sobol sequence with the direction
/// numbers new-joe-kuo-6 of S. Joe and F. Y. Kuo (SIAM J. Sci. Comput. 30, 2635–2654, 2008). The first point, the
/// origin, is skipped.
class Sobol {
public:
    static constexpr std::size_t kMaxDimensions = 12;

    explicit Sobol(std::size_t dimensions);
    /// Returns the next point. Each coordinate is in [0, 1).
    std::vector<double> next();

private:
    static constexpr int kBits = 32;
    std::vector<std::array<std::uint32_t, kBits>> m_directions;  // Direction numbers, by dimension.
    std::vector<std::uint32_t> m_point;
    std::uint32_t m_count = 0;
};

}  // namespace gossip::sweep
