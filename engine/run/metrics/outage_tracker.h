// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/active_faults.h"

#include <map>
#include <string>
#include <vector>

namespace gossip {

/// Tracks the real failures of a distributed run from the time they were detected. An unresponsive PC is represented as
/// a crash of its nodes, and PCs that cannot reach each other as a network partition. Unlike injected faults, outages
/// are not commanded and cannot be undone. This is a copyable value type.
class OutageTracker {
public:
    OutageTracker() = default;
    explicit OutageTracker(const Scenario& scenario) : m_hosts(scenario.nodes.hosts) {}

    /// Processes the next event of the run.
    /// \return The outage that the event started or ended, valid until the next call, or nullptr.
    const FaultInstance* update(const Event& event);
    /// Returns the \p injected faults followed by all outages.
    [[nodiscard]] std::vector<FaultInstance> combinedWith(const ActiveFaults& injected) const;

private:
    Groups m_hosts;
    std::vector<FaultInstance> m_all;
    /// Maps a PC's name to its index in m_all. A partition has the empty name.
    std::map<std::string, std::size_t> m_ongoing;
};

}  // namespace gossip
