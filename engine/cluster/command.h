// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/scenario.h>

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace gossip {

/// Takes an earlier command back, exactly: what it began ends, and what it ended is in force again.
struct TakeBack {
    std::uint64_t number = 0;
};

/// Ends disturbances, by Disturbance::id, that are still in force.
struct End {
    std::vector<std::uint64_t> disturbances;
};

/// Ends everything that disturbs, and brings everybody back.
struct RestoreAll {};

using Wish = std::variant<Fault, TakeBack, End, RestoreAll>;

/// What somebody does to a run while it goes on.
struct Command {
    Wish what;
    std::uint64_t number = 0;  ///< by which a later one may take it back; 0: none will
    /// On several PCs: when it counts as given, the same for all of them; not later than the clock. Empty: now
    std::optional<double> atS = {};
};

}  // namespace gossip
