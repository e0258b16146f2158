// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/events.h"

#include <cstdint>
#include <map>
#include <vector>

namespace gossip {

/// Collects the random faults of a run from its events, because ActiveInterventions forgets those that have ended.
/// Threading: a plain value.
class RandomFaultLog {
public:
    struct Fault {
        InterventionKind kind;
        double fromS;
        double untilS;  ///< Its planned end, unless it has ended earlier.
    };

    /// Takes the next event of the run. Those that are not about random faults are ignored.
    void add(const Event& event);
    /// Returns the faults in the order of their events.
    [[nodiscard]] const std::vector<Fault>& all() const { return m_faults; }

private:
    std::vector<Fault> m_faults;
    std::map<std::uint64_t, std::size_t> m_indexOfActive;  ///< By Event::id.
};

}  // namespace gossip
