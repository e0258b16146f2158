// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/exchange/network/active_faults.h"

#include <cstdint>
#include <vector>

namespace gossip {

/// Turns the events of a run into the fault schedule that repeats it. That is the scenario's own schedule together with
/// what the user did meanwhile: faults, changed settings, and faults that were ended early. On the simulated clock, a
/// run with that schedule has the same results to the byte. Adding the same events to that schedule changes nothing.
///
/// Threading: a plain value.
class FaultHistory {
public:
    FaultHistory() = default;
    explicit FaultHistory(const Scenario& scenario);

    /// Takes the next event of the run. Those that are not about faults are ignored.
    void add(const Event& event);

    /// Returns the value for the scenario's `faults`.
    [[nodiscard]] std::vector<Fault> schedule() const;
    /// Returns the number of the user's actions that have changed schedule().
    [[nodiscard]] int manualChanges() const { return m_manualChanges; }

private:
    struct Entry {
        Fault fault;
        bool hasBegun = false;
        std::uint64_t id = 0;  ///< See FaultInstance::id. It stays 0 for a fault that has changed nothing.
        std::vector<std::uint64_t> replacedIds = {};  ///< The earlier faults that ended because this one began.
    };

    Entry& entryForBegin(const Event& event);
    void addEnd(std::uint64_t id, double timeS);

    ActiveFaults m_active;
    std::vector<Entry> m_entries;
    int m_manualChanges = 0;
};

}  // namespace gossip
