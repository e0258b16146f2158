// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/command_log.h"
#include "engine/remote/session/reliable_channel.h"
#include "engine/remote/session/roster.h"
#include "engine/run/run.h"

#include <functional>
#include <memory>
#include <set>

namespace gossip::remote {

/// Returns the number of steps that each site makes in a gossip training of a study.
inline std::uint64_t stepsPerSite(const Scenario& training)
{
    return training.stop.steps / std::uint64_t(training.workers.count);
}

/// One process's participation in a distributed run. It connects the process's Run, which holds some of the workers or
/// none, to its NodeNetwork or RankAgent, which delivers messages. It goes through the phases of the run, decides which
/// messages each process may send, and calls its parts, which have no locks of their own.
///
/// Threading: thread-safe; only handleMessage() and tick() send. Its lock must be taken before the scheduler's.
class DistributedSession {
public:
    DistributedSession(std::shared_ptr<transport::Wire> wire, std::shared_ptr<CommandLog> commandLog,
                       const SessionRole& role);
    ~DistributedSession();

    // --- Called by the run of startDistributedRun(), never under the scheduler's lock ---

    /// Returns the workers and the data that this process holds.
    [[nodiscard]] NodeShare share() const { return m_commandLog->shareOf(m_role.rank); }
    /// Returns the scenario as all processes received it, without anything that is local to this node.
    [[nodiscard]] const Scenario& sharedScenario() const { return m_commandLog->run.scenario; }
    /// Returns which node holds each replica, and the transport to the other nodes.
    [[nodiscard]] Placement placement() { return {m_commandLog->rankByReplica(), m_role.rank, &m_channel}; }
    /// Returns true if this process holds no workers and only records the run; see SessionRole.
    [[nodiscard]] bool isObserver() const { return m_role.rank == Placement::kObserver; }

    /// Connects the session to \p engine. The commands that its checkpoint already contains are not applied again.
    void attach(RunEngine& engine);
    /// Returns the ids of the commands whose effects are part of the run's state.
    [[nodiscard]] std::set<std::uint64_t> appliedCommandIds() const;
    /// Disconnects the session, after which it does nothing. Must be called before the scheduler is destroyed.
    void detach();

    /// Blocks until the other processes have reported or the wait times out. The workers of a late process rejoin.
    void join();
    /// Issues a command to all nodes, including this one. It is ignored unless this is the observer, and also
    /// once the run is ending or the log is full.
    void issueCommand(RunCommand command);
    /// Returns true if a connected observer evaluates all models, so that this node does not have to.
    [[nodiscard]] bool isEvaluatedElsewhere() const;
    /// Requests models or sketches from the other processes, unless a request is pending. Returns nullopt while the
    /// replies are still being awaited.
    std::optional<RemoteSnapshot> pollSnapshot();
    /// Called after the last step. Blocks until the messages in flight are acknowledged. The next snapshot then
    /// contains the final weight account, unless the run continues without this process.
    void drain();
    /// Tells the other processes to go on without this one, whose run has failed.
    void withdraw();
    /// Called after drain() in a training run. Blocks until the reachable nodes have averaged their models.
    /// \return The common model, or nullopt if there is none or this process may not have it.
    std::optional<FlatArray> averageFinalModels();
    /// Called after averageFinalModels(). Tells the other nodes how the final model did on this node's test data, and
    /// blocks until they have done the same.
    /// \param counts  One entry per class, or none if this node has not tested the model.
    /// \return A row per node, or none if this process is an observer that has not seen the end of the run.
    std::vector<SiteResult> exchangeTestCounts(std::vector<ClassCounts> counts);

    /// Returns what all nodes have sent for watching the run, as far as their heartbeats have told.
    [[nodiscard]] std::uint64_t monitoringBytes() const;
    /// Returns true if no snapshot is being collected, and another would soon make the monitoring cost more than the
    /// \p trainingBytes.
    [[nodiscard]] bool isSnapshotTooCostly(std::uint64_t trainingBytes) const;
    /// Returns the number of messages that other nodes have rejected. Only an observer knows it.
    [[nodiscard]] std::uint64_t rejectedElsewhere() const;

    // --- Called by the owner of the wire ---

    /// Handles a message for this run. Returns the reason for rejecting it, or null.
    RejectReason handleMessage(const transport::PeerInfo& from, const Payload& payload, const MessageBody& body);
    /// Does the periodic work: detects silent nodes, applies new log entries, and sends queued messages and reports.
    void tick(const std::map<ProcessId, transport::PeerInfo>& peers);
    /// Buffers what a node's Run has produced, for the next report to observers.
    void forwardToObservers(const RunDelta& delta);
    /// Stops the local Run because no more messages will be delivered.
    void abandon();
    /// Limits all further waits for the other nodes to a few seconds, because this node is shutting down.
    void hurry();
    /// Keeps \p nodes, and what the run knows about them, for nodes().
    void setNodeStatus(std::vector<ClusterNodeStatus> nodes);
    [[nodiscard]] std::vector<ClusterNodeStatus> nodes() const;
    /// Returns the size of the largest valid message body, or 0 while no run is attached.
    [[nodiscard]] std::size_t maxBodyBytes() const;
    [[nodiscard]] SessionPhase phase() const;
    /// Returns true if an observer has recorded this run, and none does now.
    [[nodiscard]] bool hasLostObserver() const;

private:
    /// The attached run, and the parts of the session that exist only with it.
    struct Parts;

    [[nodiscard]] const NodesSpec& spec() const { return m_commandLog->run.scenario.nodes; }
    [[nodiscard]] bool isOfStudy() const { return m_commandLog->manifest.usesOwnData; }
    [[nodiscard]] std::uint64_t sumOfMonitoringBytes() const GOSSIP_REQUIRES(m_mutex);
    void keepSitesAbreast() GOSSIP_REQUIRES(m_mutex);
    void updatePresence(const std::map<ProcessId, transport::PeerInfo>& peers, double nowS) GOSSIP_REQUIRES(m_mutex);
    void setPresence(int rank, Presence state) GOSSIP_REQUIRES(m_mutex);
    void setPhase(SessionPhase phase) GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] WeightBalance computeBalance() GOSSIP_REQUIRES(m_mutex);
    /// Saves the state for the consistent cut \p number, unless that has happened; see SnapshotRequest::cut.
    void recordCut(std::uint64_t number) GOSSIP_REQUIRES(m_mutex);
    void detectPartition() GOSSIP_REQUIRES(m_mutex);
    void beginSnapshot() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] double snapshotTimeoutS() const GOSSIP_REQUIRES(m_mutex);
    void addWeightAccount(RemoteSnapshot& snapshot) const GOSSIP_REQUIRES(m_mutex);

    [[nodiscard]] double finalTimeoutS() const;
    /// Waits until \p isDone returns true, the session is abandoned or the time \p untilS has come.
    void waitUntil(const std::function<bool()>& isDone, double untilS) GOSSIP_REQUIRES(m_mutex);
    /// Waits until the channel is idle and all reachable nodes have reached \p phase, or as waitUntil() does.
    void waitForOthers(SessionPhase phase, double untilS) GOSSIP_REQUIRES(m_mutex);

    RejectReason handleObserverMessage(ProcessId from, const Payload& payload) GOSSIP_REQUIRES(m_mutex);
    RejectReason handleNodeMessage(int rank, ProcessId from, const Payload& payload, const MessageBody& body)
        GOSSIP_REQUIRES(m_mutex);
    RejectReason handleChannelMessage(int rank, ProcessId from, const ChannelMessage& message, const MessageBody& body)
        GOSSIP_REQUIRES(m_mutex);
    void answerSnapshotRequest(ProcessId from, const SnapshotRequest& request) GOSSIP_REQUIRES(m_mutex);
    void handleObserverReport(ProcessId from, const StatusReport& report) GOSSIP_REQUIRES(m_mutex);
    void handleNodeReport(int rank, ProcessId from, const StatusReport& report) GOSSIP_REQUIRES(m_mutex);

    const std::shared_ptr<transport::Wire> m_wire;
    const std::shared_ptr<CommandLog> m_commandLog;
    const SessionRole m_role;
    ReliableChannel m_channel;  ///< Guarded by m_mutex, except for its Transport interface.

    mutable Mutex m_mutex;
    ConditionVariable m_ticked;
    MessageSender m_sender GOSSIP_GUARDED_BY(m_mutex);
    Roster m_roster GOSSIP_GUARDED_BY(m_mutex);
    std::unique_ptr<Parts> m_run GOSSIP_GUARDED_BY(m_mutex) GOSSIP_PT_GUARDED_BY(m_mutex);
    /// The status of the final averaging as the last tick() has reported it. A difference from the current status makes
    /// a report due, and keeps exchangeTestCounts() waiting until that report has been sent.
    FinalStatus m_reportedFinal GOSSIP_GUARDED_BY(m_mutex);
    std::optional<double> m_lastWaitEndsS GOSSIP_GUARDED_BY(m_mutex);  ///< See hurry().
    SessionPhase m_phase GOSSIP_GUARDED_BY(m_mutex) = SessionPhase::waiting;
    bool m_wasObserved GOSSIP_GUARDED_BY(m_mutex) = false;
    bool m_isAbandoned GOSSIP_GUARDED_BY(m_mutex) = false;
    /// The sum-weight of the local workers at attach(), including what they had lost before a checkpoint.
    double m_initialWeight GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    std::optional<WeightBalance> m_finalBalance GOSSIP_GUARDED_BY(m_mutex);  ///< Set by drain().
    double m_lastHeartbeatS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    double m_snapshotStartS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    std::uint64_t m_requestedCut GOSSIP_GUARDED_BY(m_mutex) = 0;
    /// When no link between the reachable nodes was last found to be lost.
    double m_lastFullyConnectedS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    bool m_isPartitioned GOSSIP_GUARDED_BY(m_mutex) = false;
    std::vector<ClusterNodeStatus> m_nodes GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::remote
