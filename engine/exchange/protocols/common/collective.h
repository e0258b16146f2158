// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/registration.h"

/// The algorithms by which n workers average an array, and their times with the latency L and the time S for which the
/// array occupies a link (Thakur, Rabenseifner, Gropp: "Optimization of Collective Communication Operations in MPICH",
/// 2005). All functions are pure.
namespace gossip {

enum class Collective : std::uint8_t {
    /// One of the others, which chosenCollective() picks for the network at the start of the run.
    fastest,
    /// Partial sums of n chunks go around a ring, and then their means (Patarasuk and Yuan: "Bandwidth optimal
    /// all-reduce algorithms for clusters of workstations", 2009). It takes 2(n − 1)(L + S/n).
    ring,
    /// Each worker gets one chunk from all others and returns the mean. It sends as much as the ring, and takes
    /// 2(L + (n − 1)S/n).
    sharded,
    /// Each worker sends the array to all others. It sends n/2 times as much as the ring, and takes L + (n − 1)S.
    direct,
};

/// The key `collective`.
OptionKey collectiveKey();

/// Returns \p wanted, or the algorithm that Collective::fastest stands for in this run.
/// \param steps  From one average to the next. After a long pause, TCP starts slowly, which favors small chunks.
Collective chosenCollective(Collective wanted, const RunConstants& run, double steps);

/// Returns the traffic of one average every \p steps steps.
ExpectedTraffic collectiveTraffic(Collective wanted, const RunConstants& run, double steps);

}  // namespace gossip
