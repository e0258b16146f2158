// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/lab_runs.h"

#include "engine/core/platform/system_info.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/remote/node/memory_estimate.h"
#include "engine/remote/session/distributed_run.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/run_engine.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <filesystem>

namespace gossip::remote {

using transport::steadyS;

namespace {

namespace fs = std::filesystem;

/// A run that the leader has chosen may use half of this node's memory.
double memoryLimitBytes()
{
    constexpr double kIfUnknown = 4e9;
    const double total = platform::systemMemory().total;
    return total > 0.0 ? total / 2.0 : kIfUnknown;
}

/// Returns the folder that this PC has for a run, after removing the oldest others.
fs::path runFolder(const fs::path& parent, const SharedRun& run)
{
    constexpr std::size_t kKeptRuns = 10;
    const std::string suffix = "-" + std::to_string(run.id);
    std::multimap<fs::file_time_type, fs::path> byAge;
    std::error_code ignored;
    for (const fs::directory_entry& entry : fs::directory_iterator(parent, ignored)) {
        if (entry.path().string().ends_with(suffix)) {
            return entry.path();
        }
        byAge.emplace(entry.last_write_time(ignored), entry.path());
    }
    while (byAge.size() >= kKeptRuns) {
        fs::remove_all(byAge.begin()->second, ignored);
        byAge.erase(byAge.begin());
    }
    return parent / (fs::path(defaultRunFolder(run.scenario)).filename().string() + suffix);
}

/// Returns true if fewer than half of the messages that \p workers sent to other PCs have arrived. The totals of a run
/// would hide one slow link.
bool losesMostMessages(const Summary& summary, const std::vector<int>& workers)
{
    constexpr std::uint64_t kMinMessages = 10;
    const auto isLocal = [&workers](int worker) { return std::ranges::find(workers, worker) != workers.end(); };
    std::uint64_t sent = 0;
    std::uint64_t delivered = 0;
    for (const ExchangeRow& row : summary.exchanges) {
        if (isLocal(row.from) && !isLocal(row.to)) {
            sent += row.sent;
            delivered += row.delivered;
        }
    }
    return sent >= kMinMessages && 2 * delivered < sent;
}

using ProcessByNodeName = std::map<std::string, ProcessId>;

Error notConnectedError(const std::vector<std::string>& names)
{
    return error(GOSSIP_TEXT("Not connected: %1. Check their network, and that Gossip Lab is open there."),
                 {formatNameList(names)});
}

/// Returns the processes of the proposal's nodes once all that are connected are prepared, and until then an empty map.
/// Fails if a node refuses, or if too few are connected.
Result<ProcessByNodeName> preparedNodes(const NodeTable& table, const SharedRun& proposal)
{
    const NodesSpec& nodes = proposal.scenario.nodes;
    ProcessByNodeName prepared;
    std::vector<std::string> missing;
    for (const auto& [name, workers] : nodes.hosts) {
        const auto found = table.byName().find(name);
        if (found == table.byName().end()) {
            missing.push_back(name);
            continue;
        }
        const NodeTable::Entry& node = found->second;
        if (node.run != proposal.id) {
            continue;  // Its report is still about an earlier run.
        }
        const NodeMetrics& reported = node.heartbeat.metrics;
        if (reported.state == NodeState::refused) {
            return Error{reported.problem};
        }
        if (reported.state == NodeState::prepared) {
            prepared[name] = node.peer.process;
        }
    }
    const std::size_t connected = nodes.hosts.size() - missing.size();
    if (!missing.empty() && int(connected) < std::max(1, nodes.minPeers)) {
        return notConnectedError(missing);
    }
    if (prepared.size() != connected) {
        return ProcessByNodeName();
    }
    return prepared;
}

/// Blocks until preparedNodes() has a result, or until \p shouldContinue returns false.
Result<ProcessByNodeName> waitForPreparedNodes(const NodeNetwork& network, const SharedRun& proposal,
                                               const Node::ContinuePredicate& shouldContinue)
{
    Result<ProcessByNodeName> prepared = ProcessByNodeName();
    waitUntil([&] {
        if (!shouldContinue()) {
            prepared = error(GOSSIP_TEXT("Stopped waiting for the other PCs."));
            return true;
        }
        prepared = preparedNodes(network.table(), proposal);
        return !prepared || !prepared->empty();
    });
    return prepared;
}

/// Returns \p scenario with its workers spread over the nodes. Fails if it needs a link that does not work.
Result<Scenario> distributeOverNodes(const Scenario& scenario, const NodeStatus& status)
{
    std::vector<std::string> names = status.connectedNames();
    if (scenario.nodes.minPeers > 0) {  // The nodes that are not connected may join the run later.
        names.resize(status.nodes.size());
        std::ranges::transform(status.nodes, names.begin(), &ClusterNodeStatus::name);
    }
    GOSSIP_TRY_ASSIGN(const Scenario distributed, makeDistributedScenario(scenario, names));
    GOSSIP_TRY(checkLinks(distributed, status.nodes));
    // A member may drop out at any time, but a name that no member has is probably mistyped.
    for (const auto& [name, workers] : distributed.nodes.hosts) {
        const bool isMember = std::ranges::count(status.nodes, name, &ClusterNodeStatus::name) > 0;
        if (!isMember && scenario.nodes.minPeers == 0) {
            return notConnectedError({name});
        }
    }
    return distributed;
}

/// Returns the proposal of a run, upon which the nodes load their data.
Result<NodeNetwork::CommandLogPtr> makeRunProposal(const Scenario& distributed, const DatasetPtr& dataset)
{
    GOSSIP_TRY(layOutRun(distributed, distributed.nodes.hosts.front().first, dataset));
    RunManifest manifest{.scenario = toJson(distributed)};
    if (dataset && dataset->backbone) {
        manifest.data.pixelStatistics = data::computeStandardization(dataset->train, dataset->shape);
    }
    return CommandLog::create(transport::randomId(), manifest);
}

/// Waits until the nodes are prepared for the announced \p proposal, starts the recorder, and announces the run.
Result<std::unique_ptr<Run>> startProposedRun(NodeNetwork& network, const CommandLog& proposal,
                                              const Scenario& distributed, DatasetPtr dataset,
                                              const RunOptions& options, const Node::ContinuePredicate& shouldContinue)
{
    RunManifest manifest = proposal.manifest;
    GOSSIP_TRY_ASSIGN(manifest.initialNodes, waitForPreparedNodes(network, proposal.run, shouldContinue));
    // The run keeps the id of its proposal.
    GOSSIP_TRY_ASSIGN(const NodeNetwork::CommandLogPtr log, CommandLog::create(proposal.run.id, manifest));
    const auto session = network.createSession(SessionKind::recorder, log, network.members());
    GOSSIP_TRY_ASSIGN(std::unique_ptr<Run> run, startDistributedRun(session, distributed, std::move(dataset), options));
    network.announceRun(log);
    // Without the first reports, all workers would be shown as crashed.
    constexpr double kFirstReportsS = 5.0;
    waitUntil([&] { return session->phase() != SessionPhase::waiting; }, kFirstReportsS);
    return run;
}

/// Puts the name of a node before the message of \p why.
Error errorOfNode(const std::string& name, const Error& why)
{
    return error(GOSSIP_TEXT("%1: %2"), {name, why.message});
}

}  // namespace

Result<std::unique_ptr<Run>> startLabRun(NodeNetwork& network, const Scenario& scenario, DatasetPtr dataset,
                                         RunOptions options, const Node::ContinuePredicate& shouldContinue)
{
    GOSSIP_TRY(checkUsesOnlyBuiltIns(scenario));
    if (network.leaderHeartbeat().offer) {
        return error(GOSSIP_TEXT("The PCs are busy with a study. Wait for its end, or stop it."));
    }
    constexpr double kLinkingS = 30.0;
    // A link that a new member is still opening is not yet reported as missing, so checkLinks() would pass too early.
    waitUntil([&] { return network.table().areLinksKnown(steadyS()) || !shouldContinue(); }, kLinkingS);
    const Scenario forecast = withForecastCollective(scenario, dataset);
    GOSSIP_TRY_ASSIGN(const Scenario distributed, distributeOverNodes(forecast, network.status()));
    GOSSIP_TRY_ASSIGN(const NodeNetwork::CommandLogPtr proposal, makeRunProposal(distributed, dataset));

    network.announceRun(proposal);
    options.writesCheckpoints = false;
    Result<std::unique_ptr<Run>> run =
        startProposedRun(network, *proposal, distributed, std::move(dataset), options, shouldContinue);
    if (!run) {
        network.announceRun(nullptr);
    }
    return run;
}

LabRunService::LabRunService(NodeNetwork& network, AuditLog& audit, NodeOptions options)
    : m_network(network),
      m_audit(audit),
      m_options(std::move(options)),
      m_thread([this](const std::stop_token& stop) { serve(stop); })
{}

void LabRunService::serve(const std::stop_token& stop)
{
    constexpr std::chrono::milliseconds kPollInterval{40};
    m_stop = stop;
    while (!stop.stop_requested()) {
        poll();
        std::this_thread::sleep_for(kPollInterval);
    }
    leave();
}

std::optional<JoinedRun> LabRunService::joinedRun() const
{
    const Lock lock(m_mutex);
    return m_joined;
}

void LabRunService::poll()
try {
    NodeNetwork::CommandLogPtr newest = m_network.commandLog();
    if (newest != m_log) {
        leave();
        follow(std::move(newest));
    }
    if (m_run) {
        pollRun();
    }
} catch (const std::exception&) {
    const Error failure = errorOfCurrentException();
    m_network.setRunState(m_log, NodeState::refused, sharedFailureText(m_network.ownName(), failure.kind),
                          failure.message);
}

void LabRunService::follow(NodeNetwork::CommandLogPtr log)
{
    m_log = std::move(log);
    if (!m_log || !m_log->findRank(m_network.ownName())) {
        m_network.setRunState(m_log, NodeState::idle);
        return;
    }
    const bool isProposal = m_log->manifest.initialNodes.empty();
    Result<void> outcome = prepare();
    recordRequest(isProposal ? "proposal" : "start", outcome);
    if (outcome && !isProposal) {
        outcome = begin();
    }
    if (!outcome && outcome.error().kind != FailureKind::alreadyFinished) {
        m_network.setRunState(m_log, NodeState::refused, outcome.error().message);
    } else if (isProposal) {
        m_network.setRunState(m_log, NodeState::prepared);
    } else {
        m_network.setRunState(m_log, outcome ? NodeState::running : NodeState::ended);
    }
}

void LabRunService::recordRequest(const char* request, const Result<void>& outcome)
{
    AuditRecord line{
        .sender = m_network.members().front().name, .request = request, .outcome = outcome ? "accepted" : "refused"};
    // Ids are written as text, because many readers of JSON round large numbers.
    line.details = {{"run", std::to_string(m_log->run.id)}, {"scenario", m_log->run.scenario.name}};
    if (!outcome) {
        line.details["reason"] = outcome.error().str();
    }
    m_audit.record(line, steadyS());
}

Result<void> LabRunService::loadDataset(const std::string& ownName)
{
    const Scenario& scenario = m_log->run.scenario;
    m_dataset.reset();
    // enforceLimits() measures this run's growth from m_residentBytesBefore. If memory that earlier runs have freed
    // stayed resident, this run could reuse it without being seen to grow.
    platform::releaseFreedMemory();
    m_residentBytesBefore = double(platform::processUsage().residentBytes);
    const PretrainedBackbone* backbone = findPretrainedBackbone(scenario.model.backbone);
    if (backbone != nullptr && installedPath(*backbone).empty()) {
        return missingBackboneError(ownName);
    }
    if (scenario.workload != Workload::training) {
        return {};
    }
    const DatasetInfo info = m_options.datasets.describe(scenario.dataset);
    GOSSIP_TRY(checkMemory(estimateLoadBytes(scenario, info)));
    const auto isStillWanted = [this](double) { return !m_stop.stop_requested() && m_network.commandLog() == m_log; };
    const Result<DatasetPtr> loaded = m_options.datasets.load(scenario, isStillWanted);
    if (!loaded) {
        return error(GOSSIP_TEXT("%1 cannot load the dataset %2. Install it there, or choose another example."),
                     {ownName, translatable(info.label)});
    }
    m_dataset = *loaded;
    return {};
}

Result<void> LabRunService::prepare()
{
    const Scenario& scenario = m_log->run.scenario;
    const std::string name = m_network.ownName();
    if (const Result<void> harmless = checkUsesOnlyBuiltIns(scenario); !harmless) {
        return errorOfNode(name, harmless.error());
    }
    // This function is called for the proposal and again for the start, because a late node gets only the start. The
    // data are loaded once for both.
    if (m_preparedScenario != m_log->manifest.scenario) {
        m_preparedScenario.clear();
        GOSSIP_TRY(loadDataset(name));
        m_preparedScenario = m_log->manifest.scenario;
    }
    const Result<RunSetup> layout = layOutRun(scenario, name, m_dataset);
    if (!layout) {
        return errorOfNode(name, layout.error());
    }
    m_estimatedBytes = datasetBytes(m_dataset) + estimateRunBytes(scenario, *layout, name, m_options.threads);
    return checkMemory(m_estimatedBytes);
}

Result<void> LabRunService::checkMemory(double bytes) const
{
    if (bytes <= memoryLimitBytes()) {
        return {};
    }
    return error(GOSSIP_TEXT("This run could take %2 on %1, which is more than half of its memory. Choose fewer "
                             "workers, a smaller model or fewer images."),
                 {m_network.ownName(), formatBytes(bytes)});
}

Result<void> LabRunService::begin()
{
    const fs::path folder = runFolder(fs::path(m_options.folder) / "runs", m_log->run);
    const RunFolderState state = runFolderState(folder.string());
    // Resuming a finished run fails with alreadyFinished, so follow() reports its end instead of training it again.
    const bool resumes = state == RunFolderState::interrupted || state == RunFolderState::finished;
    if (!resumes) {
        std::error_code ignored;
        fs::remove_all(folder, ignored);
    }
    m_session = m_network.createSession(SessionKind::lab, m_log, m_network.members());
    Result<std::unique_ptr<Run>> run = startDistributedRun(
        m_session, m_log->run.scenario, m_dataset,
        {.folder = folder.string(), .threads = m_options.threads, .resume = resumes, .drawsDecisionMaps = true});
    if (!run) {
        return error(GOSSIP_TEXT("%1 cannot write the files of the run. Check the free space on its disk."),
                     {m_network.ownName()}, run.error().kind);
    }
    m_run = std::move(*run);
    m_beganS = steadyS();
    m_ownView = {};
    m_ownViewUntilS = 0.0;
    std::optional<JoinedRun> joined = JoinedRun{.id = m_log->run.id,
                                                .dataset = m_dataset,
                                                .workers = m_session->share().workers,
                                                .folder = folder.string(),
                                                .run = m_run};
    const Lock lock(m_mutex);
    m_joined.swap(joined);  // The previous run is thus destroyed after the lock has been released.
    return {};
}

void LabRunService::pollRun()
{
    const bool hasEnded = m_run->hasEnded();  // This is read first, so that the last update is not missed.
    m_run->drain(m_update);
    m_session->forwardToObservers(m_update.delta);
    showOwnViewWithoutLeader();
    if (hasEnded) {
        const Summary summary = std::exchange(m_run, nullptr)->wait();
        reportEnd(summary);
    } else {
        enforceLimits();
    }
}

void LabRunService::showOwnViewWithoutLeader()
{
    // Only this node's own view tells of the leader's return, so it lasts a little longer than the outage.
    constexpr double kOverlapS = 1.0;
    const bool hasLostLeader = m_session->hasLostObserver();
    if (hasLostLeader) {
        m_ownViewUntilS = steadyS() + kOverlapS;
    }
    if (steadyS() < m_ownViewUntilS) {
        if (std::optional<std::string> frame = m_ownView.add(m_update)) {
            m_network.showHere(std::move(*frame));
        }
    }
    const Lock lock(m_mutex);
    m_joined->hasLostLeader = hasLostLeader;
}

void LabRunService::reportEnd(const Summary& summary)
{
    const std::string name = m_network.ownName();
    if (summary.stoppedBy == StoppedBy::error) {
        m_network.setRunState(m_log, NodeState::refused, sharedFailureText(name, summary.failure), summary.reason);
        return;
    }
    LocalizedText advice{"", {name}};
    if (losesMostMessages(summary, m_session->share().workers)) {
        advice.text = GOSSIP_TEXT("Fewer than half of the models that %1 sent have arrived. If its link is too "
                                  "slow, raise workers.step_ms, or communicate less often.");
    }
    m_network.setRunState(m_log, NodeState::ended, advice);
}

void LabRunService::enforceLimits()
{
    // A fault that holds messages back can make a run outgrow any estimate. Leaving it writes a checkpoint, which needs
    // room too.
    constexpr double kRoomForCheckpoint = 0.5;
    const double grownBytes = double(platform::processUsage().residentBytes) - m_residentBytesBefore;
    if (grownBytes > std::max(m_estimatedBytes, kRoomForCheckpoint * memoryLimitBytes())) {
        leaveBecause(GOSSIP_TEXT("%1 has left the run, which was using up its memory."));
    } else if (steadyS() - m_beganS > kMaxRunS) {
        leaveBecause(GOSSIP_TEXT("%1 has left the run after an hour."));
    }
}

void LabRunService::leaveBecause(const char* reason)
{
    leave();
    m_network.setRunState(m_log, NodeState::refused, {reason, {m_network.ownName()}});
}

void LabRunService::leave()
{
    if (m_run) {
        m_run->leave();
        m_session->hurry();
        // Once the run has ended, pollRun() reports that and resets m_run.
        m_run->wait();
        pollRun();
    }
}

Error missingBackboneError(const std::string& nodeName)
{
    return error(GOSSIP_TEXT("%1 does not have the pretrained model. Download it there, and try again."), {nodeName});
}

}  // namespace gossip::remote
