// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/archive.h"
#include "engine/core/system/file_handle.h"
#include "engine/core/system/files.h"
#include "engine/core/system/folder_lock.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/remote/node/node_agent.h"
#include "engine/remote/node/node_agent_impl.h"
#include "engine/remote/node/past_runs.h"
#include "engine/remote/node/site_guard.h"
#include "engine/remote/node/site_tester.h"
#include "engine/remote/session/distributed_run.h"
#include "engine/remote/session/listed_values.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/folder/summary_writer.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <tuple>

namespace gossip {

using namespace remote;

namespace {

namespace fs = std::filesystem;

/// An unfinished run as saved on disk: the name of its folder, its encoded manifest and its encoded log entries.
struct SavedRun {
    std::string folder;
    std::string manifest;
    std::string log;

    void serialize(Archive& archive) { archive(folder, manifest, log); }
};

/// Identifies the request for which a dataset was checked and loaded. The id of the run is not enough: a hostile
/// controller could reuse it to train on the site's data under rules that apply to a built-in dataset.
using DatasetKey = std::tuple<std::uint64_t, std::string, std::string, bool, std::optional<std::uint8_t>>;

DatasetKey datasetKeyOf(const CommandLog& commandLog)
{
    const RunManifest& manifest = commandLog.manifest;
    return {commandLog.run.id, manifest.issuer, manifest.scenario, manifest.usesUserDataset, manifest.studyFold};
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

/// The main loop of a node: replies to proposals and takes part in the newest run.
class NodeService {
public:
    NodeService(NodeAgent::Impl& agent, const NodeOptions& options)
        : m_agent(agent),
          m_options(options),
          m_name(agent.status().self),
          m_guard(agent, options, [this] { releaseRun(); }),
          m_tester(agent, options)
    {}

    Result<void> begin() { return m_guard.begin(); }
    /// Loads the unfinished run that this node was last in and makes it the newest run.
    Result<void> restoreUnfinishedRun();
    void poll();
    void leave();

private:
    using CommandLogPtr = NodeAgent::Impl::CommandLogPtr;

    [[nodiscard]] Scenario localScenario(const CommandLog& commandLog) const;
    Result<DatasetProfile> prepare(const CommandLog& commandLog);
    Result<void> joinRun(int host);
    void pollRun();
    void storeResult();
    void offerRunToStudy(const Summary* summary);
    void releaseRun();
    void saveUnfinishedRun();
    void notifyChanges();
    Error reportLocally(const Error& why) const;
    [[nodiscard]] std::string unfinishedRunFile() const { return m_options.folder + "/unfinished"; }

    NodeAgent::Impl& m_agent;
    const NodeOptions& m_options;
    const std::string m_name;
    PastRuns m_pastRuns{m_options.folder + "/past-runs"};
    SiteGuard m_guard;
    SiteTester m_tester;
    DatasetKey m_datasetKey;
    DatasetPtr m_dataset;
    std::shared_ptr<const study::Folds> m_folds;  ///< Set in a study; m_dataset is then one of its training sets.
    CommandLogPtr m_restoredLog;
    CommandLogPtr m_commandLog;
    std::string m_runFolder;
    std::optional<std::uint64_t> m_savedDigest;
    std::shared_ptr<DistributedSession> m_session;
    std::unique_ptr<Run> m_run;  ///< Kept after the run has ended, so that observers can fetch the result.
    bool m_isRunning = false;
    RunUpdate m_update;
    double m_lastNotifiedS = 0.0;
    std::set<std::string> m_notified;
};

Result<void> NodeService::restoreUnfinishedRun()
{
    const std::optional<std::string> bytes =
        platform::readFile(unfinishedRunFile(), 2 * transport::Socket::kMaxFrameBytes);
    if (!bytes) {
        m_options.notify({GOSSIP_TEXT("There is no unfinished run in %1."), {m_options.folder}});
        return {};
    }
    const auto [folder, first, second] = fromBytes<SavedRun>(*bytes).value_or(SavedRun());
    const Envelope manifest = decodeEnvelope(first).value_or(Envelope());
    const Envelope orders = decodeEnvelope(second).value_or(Envelope());
    if (!std::holds_alternative<RunManifest>(manifest.payload) || !std::holds_alternative<LogEntries>(orders.payload)) {
        return error(GOSSIP_TEXT("%1 is damaged or from another version. Start without --resume."),
                     {unfinishedRunFile()});
    }
    const Result<CommandLogPtr> commandLog = CommandLog::create(manifest.run, std::get<RunManifest>(manifest.payload));
    GOSSIP_TRY(commandLog);
    m_restoredLog = *commandLog;
    m_runFolder = folder;
    m_restoredLog->add(std::get<LogEntries>(orders.payload), m_agent.membership().members);
    m_agent.setNewestRun(m_restoredLog);
    return {};
}

void NodeService::saveUnfinishedRun()
{
    if (const std::uint64_t orders = m_commandLog->digest(); std::exchange(m_savedDigest, orders) != orders) {
        const std::uint64_t id = m_commandLog->run.id;
        const SavedRun kept{m_runFolder, encodeEnvelope({id, m_commandLog->manifest}),
                            encodeEnvelope({id, m_commandLog->signedEntries()})};
        if (const Result<void> written = platform::writeFileAtomically(unfinishedRunFile(), toBytes(kept)); !written) {
            m_options.notify(written.error().message);
        }
    }
}

/// Shows an error on this PC only, because it may name a file. Returns a generic error that can be sent to other PCs.
Error NodeService::reportLocally(const Error& why) const
{
    m_options.notify(why.message);
    return error(GOSSIP_TEXT("%1 cannot read its data or write its files. See the node's output on that PC."),
                 {m_name});
}

Scenario NodeService::localScenario(const CommandLog& commandLog) const
{
    Scenario scenario = commandLog.run.scenario;
    scenario.dataset.path = commandLog.run.usesUserDataset ? m_options.dataPath : "";
    scenario.dataset.import.corrections = commandLog.run.usesUserDataset ? m_options.corrections : "";
    return scenario;
}

Result<DatasetProfile> NodeService::prepare(const CommandLog& commandLog)
{
    if (m_isRunning) {
        return error(GOSSIP_TEXT("%1 is still in another run. Stop that run first."), {m_name});
    }
    if (commandLog.run.usesUserDataset && m_options.dataPath.empty()) {
        return error(
            GOSSIP_TEXT("In this run each PC trains on its own data, and %1 has none. Start its node with --data."),
            {m_name});
    }
    if (m_datasetKey != datasetKeyOf(commandLog)) {
        m_datasetKey = {};
        m_dataset.reset();
        m_folds.reset();
        GOSSIP_TRY(m_guard.checkBeforeLoading(commandLog));
        const Result<DatasetPtr> loaded = m_options.load(localScenario(commandLog));
        if (!loaded) {
            const Error generic = reportLocally(loaded.error());
            if (const std::string& id = commandLog.run.scenario.model.backbone; !id.empty() && !loadBackbone(id)) {
                return error(
                    GOSSIP_TEXT("%1 does not have the pretrained model %2, or its copy is damaged. Run %3 on that PC."),
                    {m_name, id, downloadCommand(id)});
            }
            return describeMisfit(loaded.error(), commandLog.run.scenario.dataset, m_name).value_or(generic);
        }
        if (*loaded) {
            GOSSIP_TRY(checkValuesAreListed(commandLog.run.scenario.dataset, m_name, **loaded, m_options.notify));
        }
        m_dataset = *loaded;
        if (const auto fold = commandLog.manifest.studyFold;
            fold && *fold <= kAllData && m_dataset && commandLog.run.usesUserDataset) {
            Result<study::Folds> folds = m_tester.divide(commandLog, m_dataset);
            GOSSIP_TRY(folds);
            m_folds = std::make_shared<const study::Folds>(std::move(*folds));
            m_dataset = m_folds->trainingSet(*fold);
        }
        m_datasetKey = datasetKeyOf(commandLog);
    }
    GOSSIP_TRY(m_guard.checkLoaded(commandLog, m_dataset));
    return profileDatasetForRun(commandLog, m_name, commandLog.findHost(m_name).value_or(Placement::kObserver),
                                m_dataset);
}

Result<void> NodeService::joinRun(int host)
{
    if (m_pastRuns.contains(m_commandLog->run.id)) {
        return m_guard.audited<void>(
            *m_commandLog, error(GOSSIP_TEXT("%1 has finished this run and is waiting for the next."), {m_name}));
    }
    GOSSIP_TRY(m_guard.audited(*m_commandLog, prepare(*m_commandLog)));
    const Scenario scenario = localScenario(*m_commandLog);
    const fs::path folder(m_options.folder);
    std::error_code ignored;
    const bool resumes = m_restoredLog && m_restoredLog->run.id == m_commandLog->run.id &&
                         fs::exists(folder / m_runFolder / "checkpoint" / "state", ignored);
    if (!resumes) {
        m_runFolder = fs::path(defaultRunFolder(scenario)).filename().string();
        while (fs::exists(folder / m_runFolder, ignored)) {
            m_runFolder += "+";
        }
    }
    const std::string path = (folder / m_runFolder).string();
    m_session = m_agent.createSession(m_commandLog, host, false, m_guard.privateSteps(*m_commandLog));
    auto run = startDistributedRun(
        m_session, scenario, m_dataset,
        {.folder = path, .threads = m_options.threads, .resume = resumes, .writesBackbone = !m_folds});
    if (!run) {
        return reportLocally(run.error());
    }
    m_run = std::move(*run);
    m_isRunning = true;
    m_savedDigest.reset();
    m_options.notify({GOSSIP_TEXT("Taking part in %1 with %2 of %3 workers; writing to %4"),
                      {scenario.name, std::to_string(m_session->share().workers.size()),
                       std::to_string(scenario.workers.count), path}});
    return {};
}

void NodeService::pollRun()
{
    const bool hasEnded = m_run->hasEnded();
    m_run->drain(m_update);
    m_session->forwardToObservers(m_update.delta);
    saveUnfinishedRun();
    if (!hasEnded) {
        // The other workers may wait forever for one that has diverged, so a study must learn of it now.
        if (std::ranges::count(m_update.status.workers, WorkerState::diverged, &WorkerStatus::state) > 0) {
            offerRunToStudy(nullptr);
        }
        return;
    }
    m_isRunning = false;
    const Summary& summary = m_run->wait();
    offerRunToStudy(&summary);
    if (summary.stoppedBy == "error") {
        return m_agent.setState(PcState::refused, reportLocally({summary.reason}).message);
    }
    m_options.notify(summary.reason);
    for (const LocalizedText& sentence : describeNodeModel((fs::path(m_options.folder) / m_runFolder).string())) {
        m_options.notify(sentence);
    }
    if (std::error_code ignored; m_session->phase() == SessionPhase::ended) {
        storeResult();
        fs::remove(unfinishedRunFile(), ignored);
        m_pastRuns.add({m_commandLog->run.id});
        const bool losesMessages = losesMostMessages(summary, m_session->share().workers);
        m_agent.setState(PcState::ended, losesMessages ? lostMessagesWarning(m_name) : LocalizedText());
    }
}

/// \param summary  Null if a worker has diverged and the run goes on.
void NodeService::offerRunToStudy(const Summary* summary)
{
    const std::vector<int> workers = m_session->share().workers;
    if (!m_folds || workers.size() != 1) {
        return;
    }
    const std::string folder = (fs::path(m_options.folder) / m_runFolder).string();
    const std::optional<ClusterResult> result = summary != nullptr ? readClusterResult(folder) : std::nullopt;
    Heartbeat counters;
    m_session->fillHeartbeat(counters);
    m_tester.setLastRun(
        SiteTester::LastRun{.log = m_commandLog,
                            .folds = m_folds,
                            .folder = folder,
                            .hasDiverged = summary == nullptr || summary->stoppedBy == "divergence",
                            .isFinished = result && !result->isOfSeparateModels && result->missingSites().empty() &&
                                          summary->outcome == RunState::finished && m_session->hasTakenPrivateSteps(),

                            .sharesFinalModel = m_session->sharesFinalModel(),
                            .losesMessages = summary != nullptr && losesMostMessages(*summary, workers),
                            .bytesSent = counters.metrics.exchangeBytes});
}

void NodeService::releaseRun()
{
    m_run.reset();
    m_tester.setLastRun({});
}

void NodeService::storeResult()
{
    if (m_commandLog->run.scenario.workload != Workload::training) {
        return;
    }
    const Result<void> stored = m_agent.results().store(m_commandLog->run.id, m_commandLog->manifest.serial,
                                                        m_runFolder, m_session->sharesFinalModel());
    if (!stored) {
        m_options.notify(stored.error().message);
    }
}

void NodeService::leave()
{
    if (m_isRunning) {
        m_run->leave();
        m_session->hurry();
        m_run->wait();
        pollRun();
    }
    releaseRun();
}

void NodeService::poll()
{
    // The questions are taken first, so that none is about a run which the next lines have not seen.
    const std::vector<StudyExchange::Call> questions = m_agent.studies().questions();
    if (const CommandLogPtr newest = m_agent.commandLog(); newest != m_commandLog) {
        leave();
        m_commandLog = newest;
        m_pastRuns.add(newest->manifest.earlierRuns);
        const std::optional<int> host = newest->findHost(m_name);
        const Result<void> begun =
            host ? joinRun(*host)
                 : error(GOSSIP_TEXT("%1 has no worker in this run and is waiting for the next."), {m_name});
        m_agent.setState(begun  ? PcState::running
                         : host ? PcState::refused
                                : PcState::idle,
                         begun ? LocalizedText() : begun.error().message);
    }
    if (m_isRunning) {
        pollRun();
    }
    if (const Result<void> fits = m_isRunning ? m_guard.checkRunning(*m_commandLog) : Result<void>(); !fits) {
        leave();
        m_agent.setState(PcState::refused, fits.error().message);
    }
    for (const StudyExchange::Call& question : questions) {
        if (!m_isRunning || m_tester.hasLastRun()) {
            m_tester.answer(question);
        }
    }
    const bool isEnding = m_isRunning && m_update.status.state == RunState::stopping;
    if (const CommandLogPtr proposal = m_agent.proposals().pending(); proposal && !isEnding) {
        const Result<DatasetProfile> profile = m_guard.audited(*proposal, prepare(*proposal));
        m_agent.proposals().answer(profile ? remote::ProposalReply{*profile, m_guard.privateSteps(*proposal)}
                                           : remote::ProposalReply{profile.error().message});
    }
    notifyChanges();
}

/// Reports each condition once, for as long as it persists.
void NodeService::notifyChanges()
{
    if (transport::steadyS() - m_lastNotifiedS < transport::EncryptedMesh::kHeartbeatS) {
        return;
    }
    m_lastNotifiedS = transport::steadyS();
    const ClusterStatus status = m_agent.status();
    std::vector<LocalizedText> conditions = status.problems;
    for (const PcStatus& pc : status.pcs) {
        if (pc.name == m_name) {
            conditions.push_back(pc.metrics.problem);
            for (const auto& [why, count] : pc.metrics.refused) {
                conditions.push_back({GOSSIP_TEXT("Connections or messages were refused: %1"), {why}});
            }
        } else if (pc.heardAgoS) {
            conditions.push_back({GOSSIP_TEXT("%1: %2"), {pc.name, translatable(pcStateLabel(pc.metrics.state).text)}});
        }
    }
    const std::set<std::string> before = std::exchange(m_notified, {});
    for (const LocalizedText& condition : conditions) {
        if (m_notified.insert(condition.str()); !condition.text.empty() && !before.contains(condition.str())) {
            m_options.notify(condition);
        }
    }
}

}  // namespace

Result<void> NodeAgent::serve(const NodeOptions& options)
{
    std::error_code failure;
    fs::create_directories(options.folder, failure);
    const auto lock =
        failure ? platform::fileError(options.folder, failure) : platform::FolderLock::acquire(options.folder);
    GOSSIP_TRY(lock);
    m_impl->results().open(options.folder);
    NodeService node(*m_impl, options);
    GOSSIP_TRY(node.begin());
    GOSSIP_TRY(options.resume ? node.restoreUnfinishedRun() : Result<void>());
    while (options.shouldContinue()) {
        node.poll();
        std::this_thread::sleep_for(std::chrono::milliseconds(40));
    }
    node.leave();
    return {};
}

}  // namespace gossip
