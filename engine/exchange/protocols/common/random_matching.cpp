// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/random_matching.h"

#include "engine/core/philox.h"

#include <algorithm>

namespace gossip {

namespace {

// Each pass nearly halves the remaining correlation between two workers' positions.
constexpr std::uint32_t kPasses = 24;

/// One pass of the shuffle. It is its own inverse.
int swapOrNot(const RandomMatching& matching, std::uint32_t pass, int place)
{
    const auto draw = [&](int about) {
        return RandomStream(matching.seed, RandomPurpose::matching, std::uint32_t(about),
                            std::uint64_t(matching.round) * kPasses + pass)
            .next();
    };
    const int count = matching.workers;
    const int opposite = (int(draw(count) % std::uint32_t(count)) + count - place) % count;
    return draw(std::max(place, opposite)) % 2 == 0 ? place : opposite;
}

}  // namespace

int RandomMatching::positionOf(int worker) const
{
    for (std::uint32_t pass = 0; pass < kPasses; ++pass) {
        worker = swapOrNot(*this, pass, worker);
    }
    return worker;
}

int RandomMatching::workerAt(int position) const
{
    for (std::uint32_t pass = kPasses; pass > 0; --pass) {
        position = swapOrNot(*this, pass - 1, position);
    }
    return position;
}

}  // namespace gossip
