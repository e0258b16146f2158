// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/multiplexer.h"
#include "engine/remote/node/node.h"
#include "engine/remote/node/node_table.h"
#include "engine/remote/session/command_log.h"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace gossip::remote {

/// What only the leader does: it invites nodes, keeps their reports, and announces its run and its study. With its
/// heartbeats it repeats whatever a member lacks, so any message may be lost. Times are those of transport::steadyS().
/// Threading: one thread at a time. The functions that take the mesh or the multiplexer belong to the network's thread.
class LeaderRole {
public:
    // --- The join code ---

    /// Replaces the code by a new one. It takes effect with the next call of syncWithMesh().
    void invite(const std::string& ownKey, double nowS);
    /// Hands a changed invitation to \p mesh, and copies what the mesh has found, so that other threads can read it.
    void syncWithMesh(transport::EncryptedMesh& mesh);
    /// Looks up the addresses at which other nodes can reach this one.
    void refreshAddresses(int port);
    /// Sets the code and the addresses in \p status.
    void fillStatus(NodeStatus& status, double nowS) const;

    // --- The members ---

    [[nodiscard]] NodeTable& table() { return m_table; }
    [[nodiscard]] const NodeTable& table() const { return m_table; }
    [[nodiscard]] std::vector<ClusterNodeStatus> statusOf(const std::vector<transport::Member>& members,
                                                          double nowS) const;

    // --- Announcements ---

    /// Sets the proposal or the run that is sent to its nodes. Null withdraws a proposal.
    void announceRun(std::shared_ptr<CommandLog> log) { m_run = std::move(log); }
    [[nodiscard]] const CommandLog* announcedRun() const { return m_run.get(); }
    /// Sets the part of the heartbeat that is about the study. With an offer, the code expires.
    void announceStudy(LeaderHeartbeat study, double nowS);
    /// Returns the part of the leader's heartbeat that is about the study.
    [[nodiscard]] const LeaderHeartbeat& announcedStudy() const { return m_study; }
    /// Takes note of the run's newest commands and of the study's current \p attempt. Returns true if either is new.
    bool refreshAnnouncements(std::uint64_t attempt);
    /// Sends each member a heartbeat with the status of all \p nodes, and then what it lacks of the run.
    void sendHeartbeats(transport::Wire& wire, const Multiplexer& multiplexer,
                        const std::vector<ClusterNodeStatus>& nodes) const;

private:
    [[nodiscard]] bool isSiteOfStudy(const transport::PeerInfo& peer) const;
    [[nodiscard]] bool lacksManifest(const NodeTable::Entry& node) const;
    void bringUpToDate(transport::Wire& wire, const NodeTable::Entry& node) const;

    transport::Invitation m_invitation;  ///< A copy of the mesh's.
    bool m_hasChangedInvitation = false;
    std::vector<std::string> m_addresses;
    NodeTable::PendingKeys m_pendingKeys;  ///< A copy of the mesh's.
    std::set<std::string> m_arrivedKeys;   ///< The members that have had both lanes since they greeted.
    NodeTable m_table;
    std::shared_ptr<CommandLog> m_run;
    std::uint64_t m_runDigest = 0;  ///< That of m_run at the last refreshAnnouncements().
    LeaderHeartbeat m_study;        ///< Its list of nodes stays empty.
};

}  // namespace gossip::remote
