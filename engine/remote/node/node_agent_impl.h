// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/member_problems.h"
#include "engine/remote/node/node_agent.h"
#include "engine/remote/node/node_table.h"
#include "engine/remote/node/proposal_exchange.h"
#include "engine/remote/node/request_audit.h"
#include "engine/remote/node/result_exchange.h"
#include "engine/remote/node/study_exchange.h"
#include "engine/remote/session/distributed_session.h"
#include "engine/remote/transport/encrypted_mesh.h"

#include <set>
#include <thread>

namespace gossip {

/// Runs the thread that receives a member's messages, and holds what they convey: the connected processes, the newest
/// run and the proposal for the next run. Whatever another process lacks is sent again with every heartbeat, so any
/// single message may be lost.
///
/// Threading: thread-safe. Its lock must be taken before that of a DistributedSession or of an exchange.
class NodeAgent::Impl {
public:
    using CommandLogPtr = std::shared_ptr<remote::CommandLog>;

    explicit Impl(std::shared_ptr<transport::EncryptedMesh> mesh);
    ~Impl();

    [[nodiscard]] ClusterStatus status() const;
    [[nodiscard]] remote::ProposalExchange& proposals() { return m_proposals; }
    [[nodiscard]] remote::ResultExchange& results() { return m_results; }
    [[nodiscard]] remote::StudyExchange& studies() { return m_studies; }
    /// Returns the process that was last heard as the node of the member \p name, or 0.
    [[nodiscard]] transport::ProcessId nodeProcess(const std::string& name) const;
    /// Returns the log of the newest run, or null if no run is known.
    [[nodiscard]] CommandLogPtr commandLog() const;
    /// Makes the given run the newest, unless a newer one is known.
    /// \param announces  Whether to send the run to the nodes. Otherwise only the nodes that take part pass it on.
    void setNewestRun(const CommandLogPtr& runLog, bool announces = false);
    /// Returns true if all connected nodes have the same run and log entries as this process.
    [[nodiscard]] bool isSynchronized() const;
    [[nodiscard]] remote::NodeTable nodes() const;
    /// Returns the most steps that a connected node reports of the newest run, or nullopt if none is still running it.
    [[nodiscard]] std::optional<std::uint64_t> runningSteps() const;
    /// Returns the ids of the runs that a new run has to replace; see RunManifest::earlierRuns.
    [[nodiscard]] std::vector<std::uint64_t> knownRuns() const;
    /// For controllers: starts sending a stop to the runs that nodes are in, whether or not this process knows them.
    /// \return False if no connected node is in a run.
    bool stopActiveRuns();
    /// Returns true if all connected nodes that are in one of those runs have received a stop.
    [[nodiscard]] bool isStopConfirmed() const;

    /// The member list of this process, and the connected nodes by whether they report the same.
    struct Membership {
        std::vector<transport::Member> members;
        std::vector<std::string> nodesWithSameList;
        std::vector<std::string> nodesWithOtherList;
        std::vector<LocalizedText> notes;  ///< What the user should know about forks of the list.
    };
    [[nodiscard]] Membership membership() const;
    [[nodiscard]] const std::string& memberFolder() const { return m_mesh->listKeeper().folder(); }
    [[nodiscard]] double openedS() const { return m_openedS; }

    /// Creates the session for a run. It receives that run's messages until another session replaces it.
    std::shared_ptr<remote::DistributedSession> createSession(const CommandLogPtr& runLog, int host, bool isController,
                                                              std::uint64_t privateSteps = 0);

    [[nodiscard]] remote::RunManifest withSignature(std::uint64_t run, remote::RunManifest manifest) const;
    /// For controllers: starts sending \p proposal to its hosts. Null withdraws the proposal.
    void propose(CommandLogPtr proposal);

    void setState(PcState state, LocalizedText problem = {});
    /// Counts a proposal or run that this node has refused in PcMetrics::refused.
    void countRefusedRun(remote::RejectReason why);
    [[nodiscard]] remote::AuditLog& auditLog() { return m_audit.log(); }

private:
    void poll();
    remote::RejectReason handleMessage(const transport::PeerInfo& from, const remote::Envelope& envelope,
                                       const remote::MessageBody& body) GOSSIP_REQUIRES(m_mutex);
    void handleHeartbeat(const remote::ReceivedHeartbeat& other) GOSSIP_REQUIRES(m_mutex);
    remote::RejectReason handlePayload(const transport::PeerInfo& from, std::uint64_t run,
                                       const remote::RunManifest& manifest) GOSSIP_REQUIRES(m_mutex);
    remote::RejectReason handlePayload(const remote::LogEntries& entries) GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool isNewer(std::uint64_t run, const remote::RunManifest& manifest) const GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool isRunActive() const GOSSIP_REQUIRES(m_mutex);
    void sendStops() GOSSIP_REQUIRES(m_mutex);
    void replaceRunIfNewer(const CommandLogPtr& runLog) GOSSIP_REQUIRES(m_mutex);
    bool admitToSession(const transport::PeerInfo& from) GOSSIP_REQUIRES(m_mutex);
    void sendHeartbeats() GOSSIP_REQUIRES(m_mutex);
    void bringUpToDate(const remote::ReceivedHeartbeat& other) GOSSIP_REQUIRES(m_mutex);
    void send(transport::ProcessId to, const CommandLogPtr& about, remote::Payload payload);
    void requestHeartbeat() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool isNewest(std::uint64_t run) const GOSSIP_REQUIRES(m_mutex)
    {
        return m_commandLog && m_commandLog->run.id == run;
    }
    [[nodiscard]] NodesSpec spec() const GOSSIP_REQUIRES(m_mutex)
    {
        return m_commandLog ? m_commandLog->run.scenario.nodes : NodesSpec();
    }
    [[nodiscard]] std::vector<PcStatus> pcs() const GOSSIP_REQUIRES(m_mutex);

    /// Used only by m_thread, except for its immutable and thread-safe members.
    const std::shared_ptr<transport::EncryptedMesh> m_mesh;
    const transport::Member m_self;
    const std::string m_cluster;
    const remote::Issuer m_issuer;
    const double m_openedS = transport::steadyS();
    remote::ProposalExchange m_proposals;
    remote::ResultExchange m_results;
    remote::StudyExchange m_studies;
    remote::RequestAudit m_audit;  ///< Only nodes use it.

    mutable Mutex m_mutex;
    std::vector<transport::Member> m_members GOSSIP_GUARDED_BY(m_mutex);
    std::map<std::uint64_t, remote::LogEntry> m_stops GOSSIP_GUARDED_BY(m_mutex);  ///< By run.
    remote::NodeTable m_nodes GOSSIP_GUARDED_BY(m_mutex);
    remote::MemberProblems m_problems GOSSIP_GUARDED_BY(m_mutex);
    /// By member name: the node processes that have sent messages to m_session.
    std::map<std::string, std::set<transport::ProcessId>> m_sessionProcesses GOSSIP_GUARDED_BY(m_mutex);
    remote::Heartbeat m_ownHeartbeat GOSSIP_GUARDED_BY(m_mutex);
    std::map<std::string, std::uint64_t> m_refusedRuns GOSSIP_GUARDED_BY(m_mutex);
    double m_lastHeartbeatS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    double m_announcesUntilS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    CommandLogPtr m_commandLog GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_entriesSent GOSSIP_GUARDED_BY(m_mutex) = 0;
    std::shared_ptr<remote::DistributedSession> m_session GOSSIP_GUARDED_BY(m_mutex);
    std::jthread m_thread;
};

Error missingRoleError(const std::string& name, const std::string& role);

inline constexpr double kDefaultWaitS = 5.0;

/// Polls until \p isDone returns true. Returns false on timeout, and fails if \p shouldContinue cancels the wait.
Result<bool> waitUntil(const std::function<bool()>& isDone, const ContinuePredicate& shouldContinue,
                       double timeoutS = kDefaultWaitS);

/// Computes the profile of this PC's dataset as the run would use it. If the run has already started, fails unless the
/// dataset is compatible with it.
/// \param host  Index in `nodes.hosts`, or Placement::kObserver.
Result<remote::DatasetProfile> profileDatasetForRun(const remote::CommandLog& runLog, const std::string& name, int host,
                                                    DatasetPtr dataset);

}  // namespace gossip
