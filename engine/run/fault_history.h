// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/archive.h>
#include <gossip/network/active_faults.h>

#include <cstdint>
#include <vector>

namespace gossip {

/// Records the faults of a run so that they can be reproduced as a timeline.
/// Threading: not thread-safe.
class FaultHistory {
public:
    void record(const Event& event);
    /// Returns a timeline that reproduces the recorded faults.
    /// \param now  The run's current faults, which supply the actual durations.
    [[nodiscard]] std::vector<Fault> timeline(const ActiveFaults& now) const;

    /// \param nodes  Number of nodes, including the server.
    void serialize(Archive& archive, int nodes, bool hasServer);

private:
    struct AppliedFault {
        Fault fault;
        std::uint64_t id = 0;      ///< ID of the FaultInstance that it started, or 0.
        bool reactivated = false;  ///< True if it reactivates an ended fault.
    };
    std::vector<AppliedFault> m_applied;
    /// Set once a fault has ended other than by expiring or through a timeline fault. From then on every fault is given
    /// its actual duration; otherwise a fault ended by a command that was later undone would become active again.
    bool m_needsDurations = false;
};

}  // namespace gossip
