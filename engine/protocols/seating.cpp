// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/seating.h"

#include "core/philox.h"

#include <algorithm>

namespace gossip {

namespace {

constexpr std::uint32_t kPasses = 24;  // each nearly halves what two workers' seats still have to do with each other

/// Its own inverse.
int swapOrNot(const Seating& seating, std::uint32_t pass, int place)
{
    const auto draw = [&](int about) {
        return RandomStream(seating.seed, Purpose::seating, std::uint32_t(about),
                            std::uint64_t(seating.round) * kPasses + pass)
            .next();
    };
    const int count = seating.workers;
    const int opposite = (int(draw(count) % std::uint32_t(count)) + count - place) % count;
    return draw(std::max(place, opposite)) % 2 == 0 ? place : opposite;
}

}  // namespace

int Seating::seatOf(int worker) const
{
    for (std::uint32_t pass = 0; pass < kPasses; ++pass) {
        worker = swapOrNot(*this, pass, worker);
    }
    return worker;
}

int Seating::workerAt(int seat) const
{
    for (std::uint32_t pass = kPasses; pass > 0; --pass) {
        seat = swapOrNot(*this, pass - 1, seat);
    }
    return seat;
}

}  // namespace gossip
