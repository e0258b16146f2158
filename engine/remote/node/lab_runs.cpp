// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/lab_runs.h"

#include "datasets/catalog/catalog.h"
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
    for (; byAge.size() >= kKeptRuns; byAge.erase(byAge.begin())) {
        fs::remove_all(byAge.begin()->second, ignored);
    }
    return parent / (fs::path(defaultRunFolder(run.scenario)).filename().string() + suffix);
}

/// Returns true if fewer than half of the messages that \p workers sent to other PCs have arrived. The totals of a run
/// would hide one slow link.
bool losesMostMessages(const Summary& summary, const std::vector<int>& workers)
{
    constexpr std::uint64_t kMinMessages = 10;
    std::uint64_t sent = 0;
    std::uint64_t delivered = 0;
    for (const ExchangeRow& row : summary.exchanges) {
        if (std::ranges::count(workers, row.from) > 0 && std::ranges::count(workers, row.to) == 0) {
            sent += row.sent;
            delivered += row.delivered;
        }
    }
    return sent >= kMinMessages && 2 * delivered < sent;
}

/// Returns the processes of the proposal's hosts once all that are connected are prepared, and otherwise none.
Result<std::map<std::string, ProcessId>> preparedHosts(const PcTable& table, const SharedRun& proposal)
{
    const NodesSpec& nodes = proposal.scenario.nodes;
    std::map<std::string, ProcessId> prepared;
    std::vector<std::string> missing;
    for (const auto& [name, workers] : nodes.hosts) {
        const auto pc = table.byName().find(name);
        if (pc == table.byName().end()) {
            missing.push_back(name);
        } else if (const PcMetrics& told = pc->second.heartbeat.metrics; pc->second.run != proposal.id) {
            continue;
        } else if (told.state == PcState::refused) {
            return Error{told.problem};
        } else if (told.state == PcState::prepared) {
            prepared[name] = pc->second.peer.process;
        }
    }
    const std::size_t connected = nodes.hosts.size() - missing.size();
    if (!missing.empty() && (nodes.minPeers == 0 || int(connected) < nodes.minPeers)) {
        return error(GOSSIP_TEXT("Not connected: %1. Check their network, and that Gossip Lab is open there."),
                     {formatNameList(missing)});
    }
    return prepared.size() == connected ? prepared : std::map<std::string, ProcessId>();
}

}  // namespace

Result<std::unique_ptr<Run>> startLabRun(PcNetwork& network, const Scenario& scenario, DatasetPtr dataset,
                                         RunOptions options, const Node::ContinuePredicate& shouldContinue)
{
    GOSSIP_TRY(checkUsesOnlyBuiltIns(scenario));
    if (network.leaderHeartbeat().offer) {
        return error(GOSSIP_TEXT("The PCs are busy with a study. Wait for its end, or stop it."));
    }
    constexpr double kLinkingS = 5.0;
    waitUntil([&] { return network.table().areLinksKnown(steadyS()) || !shouldContinue(); }, kLinkingS);
    const NodeStatus status = network.status();
    std::vector<std::string> names = status.connectedNames();
    if (scenario.nodes.minPeers > 0) {  // The others may join the run later.
        names.resize(status.pcs.size());
        std::ranges::transform(status.pcs, names.begin(), &PcStatus::name);
    }
    Result<Scenario> shared = makeDistributedScenario(scenario, names);
    GOSSIP_TRY(shared);
    GOSSIP_TRY(checkLinks(*shared, status.pcs));
    shared = withBalancedPushes(*shared, status.pcs);
    GOSSIP_TRY_ASSIGN(const RunSetup layout, layOutRun(*shared, shared->nodes.hosts.front().first, dataset));
    RunManifest manifest{toJson(*shared), {ModelCodec(layout.effective, layout.net).layout()}};
    if (dataset && dataset->backbone) {
        manifest.data.pixelStatistics = data::computeStandardization(dataset->train, dataset->shape);
    }
    GOSSIP_TRY_ASSIGN(const PcNetwork::CommandLogPtr proposal, CommandLog::create(transport::randomId(), manifest));

    network.announceRun(proposal);
    Result<std::map<std::string, ProcessId>> hosts = manifest.initialNodes;
    waitUntil([&] {
        hosts = shouldContinue() ? preparedHosts(network.table(), proposal->run)
                                 : error(GOSSIP_TEXT("Stopped waiting for the other PCs."));
        return !hosts || !hosts->empty();
    });
    manifest.initialNodes = hosts ? *hosts : manifest.initialNodes;
    // The run keeps the id of its proposal.
    const Result<PcNetwork::CommandLogPtr> log = hosts ? CommandLog::create(proposal->run.id, manifest) : hosts.error();
    const auto session =
        log ? network.createSession(PcNetwork::SessionKind::recorder, *log, network.members()) : nullptr;
    options.writesCheckpoints = false;
    Result<std::unique_ptr<Run>> run =
        log ? startDistributedRun(session, *shared, std::move(dataset), options) : log.error();
    network.announceRun(run ? *log : nullptr);
    // Without the first reports, all workers would be shown as crashed.
    constexpr double kFirstReportsS = 5.0;
    waitUntil([&] { return !run || session->phase() != SessionPhase::waiting; }, kFirstReportsS);
    return run;
}

LabRunService::LabRunService(PcNetwork& network, AuditLog& audit, NodeOptions options)
    : m_network(network),
      m_audit(audit),
      m_options(std::move(options)),
      m_thread([this](const std::stop_token& stop) {
          for (m_stop = stop; !stop.stop_requested(); std::this_thread::sleep_for(std::chrono::milliseconds(40))) {
              poll();
          }
          leave();
      })
{}

std::optional<JoinedRun> LabRunService::joinedRun() const
{
    const Lock lock(m_mutex);
    return m_joined;
}

void LabRunService::poll()
try {
    if (PcNetwork::CommandLogPtr newest = m_network.commandLog(); newest != m_log) {
        leave();
        follow(std::move(newest));
    }
    if (m_run) {
        pollRun();
    }
} catch (const std::exception&) {
    m_network.setRunState(m_log, PcState::refused,
                          {GOSSIP_TEXT("%1: %2"), {m_network.ownName(), errorOfCurrentException().message}});
}

void LabRunService::follow(PcNetwork::CommandLogPtr log)
{
    m_log = std::move(log);
    if (!m_log || !m_log->findHost(m_network.ownName())) {
        return m_network.setRunState(m_log, PcState::idle);
    }
    const bool isProposal = m_log->manifest.initialNodes.empty();
    Result<void> accepted = prepare();
    AuditRecord line{
        m_network.members().front().name, {}, isProposal ? "proposal" : "start", accepted ? "accepted" : "refused"};
    // Ids are written as text, because many readers of JSON round large numbers.
    line.details = {{"run", std::to_string(m_log->run.id)}, {"scenario", m_log->run.scenario.name}};
    if (!accepted) {
        line.details["reason"] = accepted.error().str();
    }
    m_audit.record(line, steadyS());
    accepted = accepted && !isProposal ? begin() : accepted;
    if (!accepted && accepted.error().kind != FailureKind::alreadyFinished) {
        return m_network.setRunState(m_log, PcState::refused, accepted.error().message);
    }
    m_network.setRunState(m_log, isProposal ? PcState::prepared : accepted ? PcState::running : PcState::ended);
}

/// Its errors can be sent to the leader, because they name no file of this PC.
Result<void> LabRunService::prepare()
{
    const Scenario& scenario = m_log->run.scenario;
    const std::string name = m_network.ownName();
    const auto named = [&name](const Error& why) { return error(GOSSIP_TEXT("%1: %2"), {name, why.message}); };
    if (const Result<void> harmless = checkUsesOnlyBuiltIns(scenario); !harmless) {
        return named(harmless.error());
    }
    if (m_preparedScenario != m_log->manifest.scenario) {
        m_preparedScenario.clear();
        m_dataset.reset();
        platform::releaseFreedMemory();  // Otherwise what earlier runs have freed would count against this one.
        m_residentBytesBefore = double(platform::processUsage().residentBytes);
        if (const PretrainedBackbone* backbone = findPretrainedBackbone(scenario.model.backbone);
            backbone && installedPath(*backbone).empty()) {
            return missingBackboneError(name);
        }
        if (scenario.workload == Workload::training) {
            GOSSIP_TRY(checkMemory(estimateLoadBytes(scenario)));
            const Result<DatasetPtr> loaded = datasets::loadForTraining(
                scenario, [this](double) { return !m_stop.stop_requested() && m_network.commandLog() == m_log; });
            if (!loaded) {
                return error(GOSSIP_TEXT("%1 cannot load the dataset %2. Install it there, or choose another example."),
                             {name, translatable(datasets::labelOf(scenario.dataset))});
            }
            m_dataset = *loaded;
        }
        m_preparedScenario = m_log->manifest.scenario;
    }
    const Result<RunSetup> layout = layOutRun(scenario, name, m_dataset);
    if (!layout) {
        return named(layout.error());
    }
    if (ModelCodec(layout->effective, layout->net).layout() != m_log->manifest.data.layout) {
        return error(GOSSIP_TEXT("The processor of %1 lays the model out differently from the leader’s, and this "
                                 "protocol or int8 sends it in parts. Choose GoSGD without int8."),
                     {name});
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
    const bool resumes = state == RunFolderState::interrupted || state == RunFolderState::finished;
    if (std::error_code ignored; !resumes) {
        fs::remove_all(folder, ignored);
    }
    m_session = m_network.createSession(PcNetwork::SessionKind::lab, m_log, m_network.members());
    Result<std::unique_ptr<Run>> run = startDistributedRun(
        m_session, m_log->run.scenario, m_dataset,
        {.folder = folder.string(), .threads = m_options.threads, .resume = resumes, .drawsDecisionMaps = true});
    if (!run) {
        return error(GOSSIP_TEXT("%1 cannot write the files of the run. Check the free space on its disk."),
                     {m_network.ownName()}, run.error().kind);
    }
    m_run = std::move(*run);
    m_beganS = steadyS();
    std::optional<JoinedRun> joined =
        JoinedRun{m_log->run.id, m_dataset, m_session->share().workers, folder.string(), m_run};
    const Lock lock(m_mutex);
    m_joined.swap(joined);
    return {};
}

void LabRunService::pollRun()
{
    const bool hasEnded = m_run->hasEnded();
    m_run->drain(m_update);
    m_session->forwardToObservers(m_update.delta);
    const std::string name = m_network.ownName();
    if (hasEnded) {
        const Summary summary = std::exchange(m_run, nullptr)->wait();
        if (summary.stoppedBy == "error") {
            return m_network.setRunState(
                m_log, PcState::refused,
                {GOSSIP_TEXT("%1 has left the run because of an error, which it shows."), {name}});
        }
        const bool losesMessages = losesMostMessages(summary, m_session->share().workers);
        return m_network.setRunState(
            m_log, PcState::ended,
            {losesMessages ? GOSSIP_TEXT("Fewer than half of the models that %1 sent have arrived. If its link is too "
                                         "slow, raise workers.step_ms, or communicate less often.")
                           : "",
             {name}});
    }
    // A fault that holds messages back can make a run outgrow any estimate. Leaving it writes a checkpoint, which needs
    // room too.
    constexpr double kRoomForCheckpoint = 0.5;
    const double grownBytes = double(platform::processUsage().residentBytes) - m_residentBytesBefore;
    const bool isTooLarge = grownBytes > std::max(m_estimatedBytes, kRoomForCheckpoint * memoryLimitBytes());
    if (isTooLarge || steadyS() - m_beganS > kMaxRunS) {
        leave();
        m_network.setRunState(m_log, PcState::refused,
                              {isTooLarge ? GOSSIP_TEXT("%1 has left the run, which was using up its memory.")
                                          : GOSSIP_TEXT("%1 has left the run after an hour."),
                               {name}});
    }
}

void LabRunService::leave()
{
    if (m_run) {
        m_run->leave();
        m_session->hurry();
        m_run->wait();
        pollRun();
    }
}

Error missingBackboneError(const std::string& pc)
{
    return error(GOSSIP_TEXT("%1 does not have the pretrained model. Download it there, and try again."), {pc});
}

}  // namespace gossip::remote
