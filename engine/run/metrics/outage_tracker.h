// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/active_interventions.h"

#include <map>
#include <string>
#include <vector>

namespace gossip {

/// Tracks the real failures of a distributed run from the time they were detected. An unresponsive PC is represented as
/// a crash of its workers, and PCs that cannot reach each other as a network partition. Unlike injected faults, outages
/// are not commanded and cannot be undone. This is a copyable value type.
class OutageTracker {
public:
    OutageTracker() = default;
    explicit OutageTracker(const Scenario& scenario) : m_workersByNode(scenario.nodes.hosts) {}

    /// Processes the next event of the run.
    /// \return The outage that the event started or ended, valid until the next call, or nullptr.
    const InterventionInstance* update(const Event& event);
    /// Returns the \p injected faults followed by all outages.
    [[nodiscard]] std::vector<InterventionInstance> combinedWith(const ActiveInterventions& injected) const;

private:
    static constexpr const char* kPartitionOutage = "";  ///< The name of a partition in m_ongoing.

    /// These return nullptr if the outage \p name has already begun or ended.
    const InterventionInstance* beginOutage(const std::string& name, InterventionKind kind,
                                            const std::vector<int>& workers, double timeS);
    const InterventionInstance* endOutage(const std::string& name, double timeS);

    Groups m_workersByNode;
    std::vector<InterventionInstance> m_all;
    /// Maps a PC's name to its index in m_all.
    std::map<std::string, std::size_t> m_ongoing;
};

}  // namespace gossip
