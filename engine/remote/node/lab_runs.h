// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/pc_network.h"

/// Runs on built-in data, in which every member takes part without asking its user.
namespace gossip::remote {

Error missingBackboneError(const std::string& pc);

/// The leader's side; see Node::startRun().
Result<std::unique_ptr<Run>> startLabRun(PcNetwork& network, const Scenario& scenario, DatasetPtr dataset,
                                         RunOptions options, const Node::ContinuePredicate& shouldContinue);

/// Every PC's side: loads the data of the leader's proposal, and trains its workers in the run that follows. It trusts
/// the leader with nothing but some of this PC's memory and time.
/// Threading: it has its own thread, and joinedRun() is thread-safe.
class LabRunService {
public:
    static constexpr double kMaxRunS = 3600.0;

    /// The first two arguments must outlive this object.
    LabRunService(PcNetwork& network, AuditLog& audit, NodeOptions options);

    [[nodiscard]] std::optional<JoinedRun> joinedRun() const;

private:
    void poll();
    void follow(PcNetwork::CommandLogPtr log);
    Result<void> prepare();
    Result<void> checkMemory(double bytes) const;
    Result<void> begin();
    void pollRun();
    void leave();

    PcNetwork& m_network;
    AuditLog& m_audit;
    const NodeOptions m_options;
    std::stop_token m_stop;
    PcNetwork::CommandLogPtr m_log;
    std::string m_preparedScenario;
    DatasetPtr m_dataset;
    std::shared_ptr<DistributedSession> m_session;
    std::shared_ptr<Run> m_run;  ///< Null unless it is running.
    RunUpdate m_update;
    double m_beganS = 0.0;
    double m_residentBytesBefore = 0.0;
    double m_estimatedBytes = 0.0;
    mutable Mutex m_mutex;
    std::optional<JoinedRun> m_joined GOSSIP_GUARDED_BY(m_mutex);
    std::jthread m_thread;
};

}  // namespace gossip::remote
