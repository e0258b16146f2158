// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace gossip {

/// A random permutation of the workers, drawn anew for each round, from which protocols derive partners. Each worker
/// evaluates it locally in constant time, and all agree without communication. It uses the swap-or-not shuffle (Hoang,
/// Morris, Rogaway, CRYPTO 2012).
struct RandomMatching {
    std::uint64_t seed = 0;
    std::uint32_t round = 0;
    int workers = 1;

    [[nodiscard]] int positionOf(int worker) const;
    [[nodiscard]] int workerAt(int position) const;  ///< The inverse of positionOf().
};

}  // namespace gossip
