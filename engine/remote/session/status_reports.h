// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/attached_run.h"
#include "engine/remote/session/roster.h"

#include <functional>
#include <map>
#include <vector>

namespace gossip::remote {

/// Sends and receives the StatusReport. It tells the other processes about the local replicas, and updates the proxies
/// of their replicas.
/// Threading: one thread at a time.
class StatusReports {
public:
    /// Both arguments must outlive this object.
    StatusReports(const Roster& roster, const AttachedRun& run) : m_roster(roster), m_run(run) {}

    /// Buffers what a node's run has produced, for the next report to observers.
    void forwardToObservers(const RunDelta& delta);
    /// Makes the next call of sendReports() report to all processes.
    /// The session calls it at every heartbeat, and when something changes that the others wait for: its phase, the
    /// nodes that it hears, or its FinalStatus.
    void reportSoon() { m_reportedLiving.clear(); }
    /// Reports to the other nodes after reportSoon() and whenever a local replica comes or goes. Observers get reports
    /// more often.
    /// \param complete  Fills in how far the session has got.
    void sendReports(MessageSender& sender, const std::map<ProcessId, transport::PeerInfo>& peers,
                     const std::function<void(StatusReport&)>& complete);

    /// Returns true if every value of \p report is in its range, and concerns only the replicas of \p rank.
    [[nodiscard]] bool isValid(int rank, const StatusReport& report) const;
    /// Passes the newest report of \p node, which must be valid, on to the local run.
    void applyReport(RemoteProcess& node);

private:
    [[nodiscard]] StatusReport makeReport() const;
    [[nodiscard]] ObserverDetails takeDetails();
    [[nodiscard]] bool isValid(int rank, const ObserverDetails& details) const;
    void addTrafficCounts(RemoteProcess& node, const ObserverDetails& details);
    void forwardToListener(const ObserverDetails& details);

    const Roster& m_roster;
    const AttachedRun& m_run;
    const double m_resumedS = m_run.scheduler.now();  ///< Earlier events are restored history, and are not forwarded.
    ObserverDetails m_pendingDetails;
    /// By replica: whether it was local and alive at the last report. Any difference makes a report due, so clearing it
    /// forces one.
    std::vector<bool> m_reportedLiving;
    double m_lastDetailsS = 0.0;
};

}  // namespace gossip::remote
