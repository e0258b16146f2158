// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/transport.h"

#include <cstdint>

/// Sets of nodes as bit masks. Bit r stands for the node of rank r, which is its index in `nodes.hosts`.
namespace gossip {

/// Returns the mask that holds only \p rank. It is empty for Placement::kObserver.
inline std::uint64_t rankBit(int rank)
{
    return rank == Placement::kObserver ? 0 : std::uint64_t{1} << rank;
}

/// Returns true if \p mask contains \p rank. No mask contains Placement::kObserver.
inline bool hasRank(std::uint64_t mask, int rank)
{
    return (mask & rankBit(rank)) != 0;
}

}  // namespace gossip
