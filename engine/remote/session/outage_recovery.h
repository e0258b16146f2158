// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/attached_run.h"
#include "engine/remote/session/roster.h"

#include <cstdint>

namespace gossip::remote {

/// Replaces the local models with those of other nodes if an outage has left them far behind.
/// Threading: one thread at a time.
class OutageRecovery {
public:
    /// Both arguments must outlive this object.
    OutageRecovery(const Roster& roster, const AttachedRun& run) : m_roster(roster), m_run(run) {}

    /// Discards the local models if \p report ends such an outage. Call it before the report enters the roster, and
    /// before the first message to that node.
    /// \param arrivedS  What RemoteProcess::lastReportS is about to become.
    void handleReport(int rank, ProcessId from, const StatusReport& report, double arrivedS);
    /// Asks for models to replace the discarded ones, as soon as a node that is up to date can hear the request.
    void requestModelsIfDue();
    /// Returns true if the local models were found to be outdated too late to replace them.
    [[nodiscard]] bool endsBehind() const { return m_endsBehind; }

private:
    [[nodiscard]] bool hasFallenBehind(const RemoteProcess& node, std::uint64_t ourSide,
                                       const StatusReport& report) const;

    const Roster& m_roster;
    const AttachedRun& m_run;
    double m_fellBehindS = 0.0;  ///< When the local models were last found to be outdated.
    bool m_endsBehind = false;
    /// Between discarding the local models and asking for others: the bit mask of the nodes that have fallen behind.
    std::uint64_t m_outdatedRanks = 0;
    std::uint64_t m_listeningRanks = 0;  ///< Bit mask of the nodes that hear this one.
};

}  // namespace gossip::remote
