// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/exchange/interventions/active_interventions.h"

#include <cstdint>
#include <vector>

namespace gossip {

/// Turns the events of a run into the intervention schedule that repeats it. That is the scenario's own schedule
/// together with what the user did meanwhile: interventions, changed settings, and interventions that were ended early.
/// On the simulated clock, a run with that schedule has the same results to the byte. Adding the same events to that
/// schedule changes nothing.
///
/// Threading: a plain value.
class InterventionHistory {
public:
    InterventionHistory() = default;
    explicit InterventionHistory(const Scenario& scenario);

    /// Takes the next event of the run. Those that are not about interventions are ignored.
    void add(const Event& event);

    /// Returns the value for the scenario's `faults`.
    [[nodiscard]] std::vector<Intervention> schedule() const;
    /// Returns the number of the user's actions that have changed schedule().
    [[nodiscard]] int manualChanges() const { return m_manualChanges; }

private:
    struct Entry {
        Intervention intervention;
        bool hasBegun = false;
        std::uint64_t id =
            0;  ///< See InterventionInstance::id. It stays 0 for an intervention that has changed nothing.
        std::vector<std::uint64_t> replacedIds = {};  ///< The earlier interventions that ended because this one began.
    };

    Entry& entryForBegin(const Event& event);
    void addEnd(std::uint64_t id, double timeS);

    ActiveInterventions m_active;
    std::vector<Entry> m_entries;
    int m_manualChanges = 0;
};

}  // namespace gossip
