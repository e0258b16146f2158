// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/mpi/rank_agent.h"

#include "engine/core/platform/system_info.h"
#include "engine/remote/session/distributed_run.h"

#include <stdexcept>
#include <utility>

namespace gossip::remote {

std::string rankName(int rank)
{
    return (rank < 10 ? "rank-0" : "rank-") + std::to_string(rank);
}

RankAgent::RankAgent(RankLink& link, RunManifest manifest, const RankRunOptions& options)
    : m_link(link),
      m_manifest(std::move(manifest)),
      m_options(options)
{
    for (const auto& [name, process] : m_manifest.initialNodes) {
        m_peers[process] = {.process = process, .name = name};
    }
    m_peers[recorderProcess(link)] = {.process = recorderProcess(link), .isRecorder = true};
}

RankAgent::~RankAgent()
{
    // Otherwise the destructors of the runs would wait for messages that are no longer delivered.
    for (const Participant* participant : {&m_workers, &m_recorder}) {
        if (participant->session) {
            participant->session->abandon();
        }
    }
}

Result<void> RankAgent::start(Participant& participant, ProcessId process, const Scenario& scenario,
                              const DatasetPtr& dataset, RunOptions runOptions)
{
    GOSSIP_TRY_ASSIGN(const std::shared_ptr<CommandLog> commandLog, CommandLog::create(kRunId, m_manifest));
    const transport::PeerInfo& self = m_peers.at(process);
    const int rank = commandLog->findRank(self.name).value_or(Placement::kObserver);
    participant.commandLog = commandLog;
    participant.wire = std::make_shared<RankWire>(m_link, process, m_wakeSignal);
    participant.session =
        std::make_shared<DistributedSession>(participant.wire, commandLog, SessionRole{process, rank});
    runOptions.threads = m_options.threads;
    runOptions.writesCheckpoints = false;
    GOSSIP_TRY_ASSIGN(std::unique_ptr<Run> run,
                      startDistributedRun(participant.session, scenario, dataset, runOptions));
    participant.run = std::move(run);
    return {};
}

Result<void> RankAgent::startRecorder(const Scenario& scenario, const DatasetPtr& dataset)
{
    for (const auto& [name, workers] : scenario.nodes.hosts) {
        m_ranks.push_back({name});
    }
    return start(m_recorder, recorderProcess(m_link), scenario, dataset,
                 {.folder = m_options.folder, .logLevel = m_options.logLevel, .document = m_options.document});
}

Result<void> RankAgent::startWorkers(const Scenario& scenario, const DatasetPtr& dataset)
{
    return start(m_workers, processOfRank(m_link.rank()), scenario, dataset, RunOptions());
}

std::unique_ptr<Run> RankAgent::serve()
{
    // A blocking MPI call would spin on a core that the workers need, so the link is polled.
    constexpr double kIdleWaitS = 1e-3;
    constexpr double kBusyWaitS = 5e-5;
    constexpr double kPollIntervalS = 0.02;
    double lastPollS = 0.0;
    m_lastProgressS = transport::steadyS();
    while (!isOver()) {
        std::vector<std::string> arrivals = m_link.receive();
        for (std::string& bytes : arrivals) {
            deliver(RankWire::decode(std::move(bytes)));
        }
        double waitS = 0.0;
        if (arrivals.empty()) {
            waitS = m_link.isBusy() ? kBusyWaitS : kIdleWaitS;
        }
        const bool isWoken = m_wakeSignal->wait(waitS);
        const bool isPollDue = transport::steadyS() - lastPollS >= kPollIntervalS;
        if (isPollDue) {
            lastPollS = transport::steadyS();
            pollWorkers();
            pollRecorder();
        }
        if (isWoken || isPollDue || !arrivals.empty()) {
            tick();
        }
    }
    return std::move(m_recorder.run);
}

/// The other ranks stay until rank 0 closes the link, because the recorder may still need something from them.
bool RankAgent::isOver() const
{
    if (m_recorder.run) {
        return m_recorder.run->hasEnded();
    }
    return m_link.isClosing();
}

void RankAgent::deliver(const RankWire::Arrival& arrival)
{
    const std::optional<Envelope> envelope = decodeEnvelope(arrival.message.header);
    if (!envelope) {
        return;
    }
    const transport::PeerInfo& from = m_peers.at(arrival.from);
    if (const auto* entries = std::get_if<LogEntries>(&envelope->payload)) {
        m_workers.commandLog->add(*entries);
    } else if (const auto* heartbeat = std::get_if<Heartbeat>(&envelope->payload)) {
        handleHeartbeat(from.name, *heartbeat);
    } else {
        const Participant& receiver = arrival.to == recorderProcess(m_link) ? m_recorder : m_workers;
        receiver.session->handleMessage(from, envelope->payload, arrival.message.body);
    }
}

void RankAgent::handleHeartbeat(const std::string& sender, const Heartbeat& heartbeat)
{
    for (ClusterNodeStatus& status : m_ranks) {
        if (status.name == sender) {
            status.metrics = heartbeat.metrics;
        }
    }
    m_recorder.session->setNodeStatus(m_ranks);
    if (heartbeat.wantsStop) {
        stopRun();
    }
}

void RankAgent::broadcastNewLogEntries()
{
    const LogEntries entries = m_recorder.commandLog->entries(m_entriesSent);
    if (entries.empty()) {
        return;
    }
    m_entriesSent += entries.size();
    for (int rank = 0; rank < m_link.size(); ++rank) {
        MessageSender{*m_recorder.wire, kRunId}.send(processOfRank(rank), entries);
    }
}

void RankAgent::tick()
{
    if (m_recorder.run) {
        broadcastNewLogEntries();
        m_recorder.session->tick(m_peers);
    }
    m_workers.session->tick(m_peers);
}

/// Passes on to the recorder what the workers have produced, the memory for cluster.json and a request to stop.
void RankAgent::pollWorkers()
{
    constexpr double kHeartbeatIntervalS = 0.2;
    if (m_workers.run->hasEnded() && m_workers.run->wait().stoppedBy == StoppedBy::error) {
        throw std::runtime_error(m_workers.run->wait().reason.str());
    }
    m_workers.run->drain(m_update);
    m_workers.session->forwardToObservers(m_update.delta);
    if (transport::steadyS() - m_lastHeartbeatS < kHeartbeatIntervalS) {
        return;
    }
    m_lastHeartbeatS = transport::steadyS();
    Heartbeat heartbeat;
    heartbeat.metrics.state = NodeState::running;
    heartbeat.metrics.residentBytes = platform::processUsage().residentBytes;
    heartbeat.wantsStop = !m_options.shouldContinue();
    MessageSender{*m_workers.wire, kRunId}.send(recorderProcess(m_link), heartbeat);
}

void RankAgent::pollRecorder()
{
    if (!m_recorder.run) {
        return;
    }
    m_recorder.run->drain(m_update);
    m_options.onUpdate(m_update);
    // No command can revive the workers of a batch job, so a lasting stall would only use up its allocation.
    const RunStatus& status = m_update.status;
    const bool hasMadeSteps = status.steps != m_steps;
    m_steps = status.steps;
    if (hasMadeSteps || status.state != RunState::stalled) {
        m_lastProgressS = transport::steadyS();
    } else if (transport::steadyS() - m_lastProgressS > m_recorder.run->scenario().nodes.deadAfterS) {
        m_options.notify({GOSSIP_TEXT("No worker could continue, and no recovery is scheduled."), {}});
        stopRun();
    }
}

void RankAgent::stopRun()
{
    if (!std::exchange(m_isStopping, true)) {
        m_recorder.run->requestStop();
    }
}

}  // namespace gossip::remote
