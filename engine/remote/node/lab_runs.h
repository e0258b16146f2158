// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_network.h"
#include "engine/remote/session/run_view.h"

/// Runs on built-in data, in which every member takes part without asking its user.
namespace gossip::remote {

/// Returns the error for a node on which the pretrained model is not installed.
Error missingBackboneError(const std::string& nodeName);

/// The leader's side; see Node::startRun().
Result<std::unique_ptr<Run>> startLabRun(NodeNetwork& network, const Scenario& scenario, DatasetPtr dataset,
                                         RunOptions options, const Node::ContinuePredicate& shouldContinue);

/// Every PC's side: loads the data of the leader's proposal, and trains its workers in the run that follows. It trusts
/// the leader with nothing but some of this PC's memory and time.
/// Threading: it has its own thread, and joinedRun() is thread-safe.
class LabRunService {
public:
    static constexpr double kMaxRunS = 3600.0;  ///< A node leaves a run that takes longer.

    /// The first two arguments must outlive this object.
    LabRunService(NodeNetwork& network, AuditLog& audit, NodeOptions options);

    [[nodiscard]] std::optional<JoinedRun> joinedRun() const;

private:
    void serve(const std::stop_token& stop);
    void poll();
    /// Prepares for a new proposal of the leader or begins its run, and reports the outcome.
    void follow(NodeNetwork::CommandLogPtr log);
    void recordRequest(const char* request, const Result<void>& outcome);
    /// Loads the data, and checks that the run fits this node. Its errors can be sent to the leader, because they name
    /// no file of this node.
    Result<void> prepare();
    Result<void> loadDataset(const std::string& ownName);
    Result<void> checkMemory(double bytes) const;
    Result<void> begin();
    void pollRun();
    void showOwnViewWithoutLeader();
    void reportEnd(const Summary& summary);
    /// Leaves a run that takes too much memory or time.
    void enforceLimits();
    /// \param reason  A GOSSIP_TEXT() in which %1 is this node's name.
    void leaveBecause(const char* reason);
    void leave();

    NodeNetwork& m_network;
    AuditLog& m_audit;
    const NodeOptions m_options;
    std::stop_token m_stop;
    NodeNetwork::CommandLogPtr m_log;
    std::string m_preparedScenario;  ///< The scenario, as JSON, for which m_dataset was loaded.
    DatasetPtr m_dataset;
    std::shared_ptr<DistributedSession> m_session;
    std::shared_ptr<Run> m_run;  ///< Null unless it is running.
    RunUpdate m_update;
    RunViewWriter m_ownView;
    double m_ownViewUntilS = 0.0;
    double m_beganS = 0.0;
    double m_residentBytesBefore = 0.0;
    double m_estimatedBytes = 0.0;
    mutable Mutex m_mutex;
    std::optional<JoinedRun> m_joined GOSSIP_GUARDED_BY(m_mutex);
    std::jthread m_thread;
};

}  // namespace gossip::remote
