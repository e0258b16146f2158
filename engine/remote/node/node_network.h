// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/audit_log.h"
#include "engine/remote/node/leader_role.h"
#include "engine/remote/node/live_views.h"
#include "engine/remote/node/member_role.h"
#include "engine/remote/node/multiplexer.h"
#include "engine/remote/node/node.h"
#include "engine/remote/node/session_table.h"
#include "engine/remote/node/stand_in.h"
#include "engine/remote/study/study_exchange.h"

#include <thread>

namespace gossip::remote {

/// Runs the thread that sends and receives a node's messages, and passes each message to the part that it is for: the
/// LeaderRole, the MemberRole, the LiveViews, the SessionTable or the StudyExchange. The leader is a member too, and
/// hears its own heartbeats. While a StandIn leads a study, it takes the leader's place in both roles.
///
/// Threading: thread-safe. One lock guards all parts but the StudyExchange. It must be taken before the lock of a
/// DistributedSession or of the StudyExchange.
class NodeNetwork {
public:
    using CommandLogPtr = std::shared_ptr<CommandLog>;

    /// \param audit  Must outlive this object.
    NodeNetwork(std::unique_ptr<transport::EncryptedMesh> mesh, AuditLog& audit, const std::string& nodeFolder);
    ~NodeNetwork();

    /// Sets every field except those about this PC's consent.
    [[nodiscard]] NodeStatus status() const;
    [[nodiscard]] std::vector<transport::Member> members() const;
    [[nodiscard]] std::string ownName() const;
    [[nodiscard]] ProcessId process() const { return m_multiplexer.process(false); }

    // --- Runs ---

    /// Returns the run or proposal that the leader has sent last, or null.
    [[nodiscard]] CommandLogPtr commandLog() const;
    /// Reports on \p about, unless that is no longer the leader's run.
    /// \param problem  Is sent to the other nodes, whereas \p ownFailure stays here. That holds for a study too.
    void setRunState(const CommandLogPtr& about, NodeState state, LocalizedText problem = {},
                     LocalizedText ownFailure = {});
    /// Creates a session that receives the messages of its run, and abandons the previous one of its kind.
    /// \param members  It talks only to these, even if others join later.
    std::shared_ptr<DistributedSession> createSession(SessionKind kind, const CommandLogPtr& log,
                                                      std::vector<transport::Member> members);
    [[nodiscard]] std::vector<std::string> takeShown();  ///< See Node::takeShown().
    void showHere(std::string view);  ///< Adds a view of this node's own making to those of takeShown().

    // --- Studies ---

    /// Returns what the leader has said last about its study.
    [[nodiscard]] LeaderHeartbeat leaderHeartbeat() const;
    /// Reports on \p offer, for as long as it is the leader's.
    void setStudyState(const StudyOffer& offer, NodeState state, LocalizedText problem = {},
                       LocalizedText ownFailure = {});
    void setStudyNote(LocalizedText note);          ///< See MemberRole::setStudyNote().
    void setProgress(std::optional<double> share);  ///< See Node::setProgress().
    [[nodiscard]] StudyExchange& studyExchange() { return m_studyExchange; }
    void setConsent(const std::optional<StudyOffer>& offer);  ///< See StandIn::setConsent().
    [[nodiscard]] std::vector<std::string> leftOut() const;   ///< See StandIn::leftOut().
    /// Makes this member lead the study of its consent, and announces that.
    Result<void> standIn(const StudyOffer& offer, const std::vector<std::string>& leftOut);

    // --- For the leader ---

    void invite();  ///< See Node::invite().
    /// Sends a proposal or a run to its nodes. Null withdraws a proposal.
    void announceRun(CommandLogPtr log);
    /// Asks the members of \p offer except those \p leftOut, begins a new attempt, and lets the code expire. It
    /// has no effect on a stand-in that has just given way to another.
    void announceStudy(const StudyOffer& offer, const std::vector<std::string>& leftOut);
    /// \param whyEnded  Empty if the study can be resumed.
    void withdrawStudy(LocalizedText whyEnded);
    void forgetDropouts();  ///< See ClusterNodeStatus::dropouts.
    [[nodiscard]] NodeTable table() const;
    void showToMembers(std::string bytes);  ///< See Node::showToMembers().

private:
    /// Receives and handles the messages that have arrived, and sends what is due.
    void poll();
    /// Copies what the mesh has found, so that other threads can read it.
    void readMesh() GOSSIP_REQUIRES(m_mutex);
    void auditRefusals(const std::string& address, const transport::Refusals& refusals);
    RejectReason handleMessage(const Multiplexer::Arrival& arrival) GOSSIP_REQUIRES(m_mutex);
    /// Handles a heartbeat of a PC that leads a study, but is not the one that this PC follows.
    RejectReason handleOtherLeader(const transport::PeerInfo& from, const LeaderHeartbeat& heartbeat)
        GOSSIP_REQUIRES(m_mutex);
    /// Returns true if this PC is to follow the \p sender of \p call instead of the PC that leads its study now.
    [[nodiscard]] bool shouldFollow(const LeaderHeartbeat& call, const transport::Member& sender) const
        GOSSIP_REQUIRES(m_mutex);
    RejectReason handleFromLeader(const Envelope& envelope, const MessageBody& body) GOSSIP_REQUIRES(m_mutex);
    RejectReason handleLeaderHeartbeat(std::uint64_t run, const LeaderHeartbeat& heartbeat) GOSSIP_REQUIRES(m_mutex);
    RejectReason handleManifest(std::uint64_t run, const RunManifest& manifest) GOSSIP_REQUIRES(m_mutex);
    /// Finds out who leads now, and tells the MemberRole.
    void followLeader() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool leads() const GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool hasStandIn() const GOSSIP_REQUIRES(m_mutex);
    void beginAttempt(const StudyOffer& offer, const std::vector<std::string>& leftOut) GOSSIP_REQUIRES(m_mutex);
    void endAttempts(LocalizedText whyEnded) GOSSIP_REQUIRES(m_mutex);
    void tickSessions() GOSSIP_REQUIRES(m_mutex);
    void sendAsMember() GOSSIP_REQUIRES(m_mutex);
    void sendAsLeader(bool isHeartbeatDue) GOSSIP_REQUIRES(m_mutex);
    /// Makes the thread send the heartbeats now instead of at their next regular time.
    /// Call it after a change that another node waits for, or that takes effect only with a heartbeat, such as a new
    /// code or a new session's send limit. Progress is only displayed, so it waits for the regular heartbeat.
    void requestHeartbeats() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] std::vector<ClusterNodeStatus> statusOfMembers() const GOSSIP_REQUIRES(m_mutex);

    Multiplexer m_multiplexer;  ///< Used only by m_thread, except for its constant members.
    const std::shared_ptr<transport::Wire> m_wire = m_multiplexer.wire(false);
    const std::string m_ownKey = m_multiplexer.mesh().ownKey();
    const bool m_isLeader = m_multiplexer.mesh().isLeader();
    const int m_port = m_multiplexer.mesh().port();
    AuditLog& m_audit;
    StudyExchange m_studyExchange;

    mutable Mutex m_mutex;
    std::vector<transport::Member> m_members GOSSIP_GUARDED_BY(m_mutex);
    std::string m_ownName GOSSIP_GUARDED_BY(m_mutex);
    double m_nextHeartbeatS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    std::uint64_t m_monitoredRun GOSSIP_GUARDED_BY(m_mutex) = 0;  ///< The run that m_monitoringBytes were sent for.
    std::uint64_t m_monitoringBytes GOSSIP_GUARDED_BY(m_mutex) = 0;
    MemberRole m_member GOSSIP_GUARDED_BY(m_mutex);
    LeaderRole m_leader GOSSIP_GUARDED_BY(m_mutex);  ///< It sends nothing unless leads() is true.
    StandIn m_standIn GOSSIP_GUARDED_BY(m_mutex);
    SessionTable m_sessions GOSSIP_GUARDED_BY(m_mutex);
    LiveViews m_views GOSSIP_GUARDED_BY(m_mutex);

    std::jthread m_thread;
};

/// Polls until \p isDone returns true or \p timeoutS seconds have passed, and returns its last answer.
bool waitUntil(const std::function<bool()>& isDone, double timeoutS = std::numeric_limits<double>::infinity());

}  // namespace gossip::remote
