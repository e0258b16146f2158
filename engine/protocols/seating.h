// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace gossip {

/// The workers around a table in an order that is drawn anew for every round. Each works out its neighbours alone, in
/// constant time, and all agree without a message: the swap-or-not shuffle (Hoang, Morris, Rogaway, CRYPTO 2012).
struct Seating {
    std::uint64_t seed = 0;
    std::uint32_t round = 0;
    int workers = 1;

    [[nodiscard]] int seatOf(int worker) const;
    [[nodiscard]] int workerAt(int seat) const;
};

}  // namespace gossip
