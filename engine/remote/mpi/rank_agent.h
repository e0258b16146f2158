// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/mpi/rank_run.h"
#include "engine/remote/mpi/rank_wire.h"
#include "engine/remote/session/distributed_session.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace gossip::remote {

/// Returns the name of \p rank in `nodes.hosts`. The names sort like the ranks.
std::string rankName(int rank);

/// The counterpart of NodeNetwork for one rank of an MPI job. It delivers messages to the session of the rank's workers
/// and, on rank 0, to that of an observer that records and controls the run. The ranks are fixed and trusted, so there
/// are no members or repeated messages.
///
/// Threading: use only on the thread of the link.
class RankAgent {
public:
    static constexpr std::uint64_t kRunId = 1;  ///< A link carries only one run.

    /// \param link, options  Must outlive this object.
    RankAgent(RankLink& link, RunManifest manifest, const RankRunOptions& options);
    ~RankAgent();
    RankAgent(const RankAgent&) = delete;
    RankAgent& operator=(const RankAgent&) = delete;

    /// Creates the run folder. Only for rank 0.
    Result<void> startRecorder(const Scenario& scenario, const DatasetPtr& dataset);
    Result<void> startWorkers(const Scenario& scenario, const DatasetPtr& dataset);
    /// Delivers messages until the run is over. Call it once all ranks have started their workers.
    /// \return The recorder's run, or null on the other ranks.
    /// \throws std::runtime_error if the rank's workers fail. That aborts the job, which must not go on without them.
    std::unique_ptr<Run> serve();

private:
    /// A session with what belongs to it. All members are null until it is started.
    struct Participant {
        std::shared_ptr<RankWire> wire;
        std::shared_ptr<CommandLog> commandLog;
        std::shared_ptr<DistributedSession> session;
        std::unique_ptr<Run> run;
    };

    Result<void> start(Participant& participant, ProcessId process, const Scenario& scenario, const DatasetPtr& dataset,
                       RunOptions runOptions);
    void deliver(const RankWire::Arrival& arrival);
    [[nodiscard]] bool isOver() const;
    void handleHeartbeat(const std::string& sender, const Heartbeat& heartbeat);
    void broadcastNewLogEntries();
    void tick();
    void pollWorkers();
    void pollRecorder();
    void stopRun();

    RankLink& m_link;
    const RunManifest m_manifest;
    const RankRunOptions& m_options;
    const std::shared_ptr<WakeSignal> m_wakeSignal = std::make_shared<WakeSignal>();
    std::map<ProcessId, transport::PeerInfo> m_peers;
    Participant m_workers;
    Participant m_recorder;
    RunUpdate m_update;
    double m_lastHeartbeatS = 0.0;

    // Only rank 0 uses the following members.
    std::vector<ClusterNodeStatus> m_ranks;
    std::size_t m_entriesSent = 0;
    bool m_isStopping = false;
    std::uint64_t m_steps = 0;
    double m_lastProgressS = 0.0;
};

}  // namespace gossip::remote
