// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node_agent.h"

#include "engine/core/system/process.h"
#include "engine/core/text/string_utils.h"
#include "engine/remote/node/node_agent_impl.h"
#include "engine/remote/node/site_rules.h"
#include "engine/remote/session/agreement.h"
#include "engine/remote/session/distributed_run.h"
#include "engine/remote/session/listed_values.h"
#include "engine/remote/session/run_start.h"
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <limits>

namespace gossip {

using namespace remote;

Result<bool> waitUntil(const std::function<bool()>& isDone, const ContinuePredicate& shouldContinue, double timeoutS)
{
    const double untilS = transport::steadyS() + timeoutS;
    while (!isDone()) {
        if (!shouldContinue()) {
            return error(GOSSIP_TEXT("Stopped waiting for the other PCs."));
        }
        if (transport::steadyS() > untilS) {
            return false;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return true;
}

namespace {

Result<void> waitForConfirmation(const std::function<bool()>& isConfirmed, const ContinuePredicate& shouldContinue)
{
    const Result<bool> agreed = waitUntil(isConfirmed, shouldContinue);
    return !agreed ? agreed.error()
           : *agreed
               ? Result<void>()
               : error(GOSSIP_TEXT(
                     "Not all PCs confirmed the command in time. They forward it to each other; check their status."));
}

Result<void> waitForAgreement(const NodeAgent::Impl& agent, const ContinuePredicate& shouldContinue)
{
    return waitForConfirmation([&] { return agent.isSynchronized(); }, shouldContinue);
}

Error noRunError()
{
    return error(GOSSIP_TEXT("No run is in progress on these PCs."));
}

Error noNodesError(const ClusterStatus& status)
{
    return status.problems.empty() ? error(GOSSIP_TEXT("No node of %1 is responding. Check that %3 is running and port "
                                                       "%2 is open. Outside the LAN, give the address of a node."),
                                           {status.name, std::to_string(kClusterPort), "gossiplab-cli cluster node"})
                                   : Error{status.problems.front()};
}

std::vector<std::string> invitedNodeNames(const ClusterStatus& status)
{
    std::vector<std::string> names;
    for (const PcStatus& pc : status.pcs) {
        if (pc.metrics.state != PcState::revoked) {
            names.push_back(pc.name);
        }
    }
    return names;
}

/// Returns the hosts of \p nodes that are connected. Fails if there are too few to start.
Result<std::vector<std::string>> selectInitialNodes(const NodesSpec& nodes, const ClusterStatus& status)
{
    const std::vector<std::string> present = status.connectedNodes();
    std::vector<std::string> there;
    std::vector<std::string> missing;
    for (const auto& [name, workers] : nodes.hosts) {
        (std::ranges::count(present, name) > 0 ? there : missing).push_back(name);
    }
    if (present.empty()) {
        return noNodesError(status);
    }
    if (!missing.empty() && (nodes.minPeers == 0 || int(there.size()) < nodes.minPeers)) {
        return error(GOSSIP_TEXT("Not connected: %1. Start their nodes, change nodes.hosts, or set nodes.min_peers to "
                                 "let them join later."),
                     {formatNameList(missing)});
    }
    return there;
}

/// How many steps an epoch has depends on the samples of all PCs, so only the controller can tell before the start
/// whether a run is long enough for each of them.
Result<void> checkRunLengthForAll(const Scenario& scenario, const ProposalExchange::Replies& answers)
{
    std::uint64_t samples = 0;
    for (const auto& [name, answer] : answers) {
        const auto* profile = std::get_if<DatasetProfile>(&answer.second.profileOrProblem);
        if (profile == nullptr) {
            return {};  // That PC's refusal is reported instead.
        }
        samples += profile->samples;
    }
    for (const auto& [name, answer] : answers) {
        GOSSIP_TRY(checkRunLength(name, answer.second.minSteps, scenario, samples));
    }
    return {};
}

Result<ProposalExchange::Replies> collectReplies(const NodeAgent::Impl::CommandLogPtr& proposal, NodeAgent::Impl& agent,
                                                 const ContinuePredicate& shouldContinue)
{
    Result<std::vector<std::string>> initialNodes = std::vector<std::string>();
    ProposalExchange::Replies answers;
    const auto isAnswered = [&] {
        initialNodes = selectInitialNodes(proposal->run.scenario.nodes, agent.status());
        answers = agent.proposals().replies();
        return !initialNodes ||
               std::ranges::all_of(*initialNodes, [&](const auto& name) { return answers.contains(name); });
    };
    agent.propose(proposal);
    const Result<bool> waited = waitUntil(isAnswered, shouldContinue, std::numeric_limits<double>::infinity());
    agent.propose(nullptr);
    GOSSIP_TRY(waited);
    GOSSIP_TRY(initialNodes);
    GOSSIP_TRY(checkRunLengthForAll(proposal->run.scenario, answers));
    return answers;
}

Result<void> issueAndWait(NodeAgent::Impl& agent, RunCommand what, const ContinuePredicate& shouldContinue)
{
    const ClusterStatus status = agent.status();
    if (!status.roles.controller || !status.isRunning) {
        return status.roles.controller ? noRunError() : missingRoleError(status.self, "controller");
    }
    const NodeAgent::Impl::CommandLogPtr log = agent.commandLog();
    const Result<std::uint64_t> given = log->issue(agent.nodes().runTimeS(log->run.id), std::move(what));
    return given ? waitForAgreement(agent, shouldContinue) : given.error();
}

}  // namespace

Error missingRoleError(const std::string& name, const std::string& role)
{
    return error(GOSSIP_TEXT("%1 was invited without the role %2. Use the owner's member file, or ask the owner for a "
                             "new invitation with --roles."),
                 {name, role});
}

Result<DatasetProfile> profileDatasetForRun(const CommandLog& commandLog, const std::string& name, int host,
                                            DatasetPtr dataset)
{
    const RunManifest& manifest = commandLog.manifest;
    const Scenario& scenario = commandLog.run.scenario;
    DatasetProfile profile = dataset && scenario.workload == Workload::training
                                 ? profileDataset(*dataset, scenario.dataset.import)
                                 : DatasetProfile();
    const Result<RunSetup> setup = prepareRun(scenario, std::move(dataset), 1,
                                              NodeShare{commandLog.shareOf(host).workers, manifest.usesUserDataset});
    if (!setup) {
        return error(GOSSIP_TEXT("%1: %2"), {name, setup.error().message});
    }
    profile.layout =
        host == Placement::kObserver ? manifest.data.layout : ModelCodec(setup->effective, setup->net).layout();
    const Result<void> fits =
        manifest.initialNodes.empty()
            ? Result<void>()
            : checkCompatible(name, profile, manifest.initialNodes.begin()->first, manifest.data, commandLog.run);
    return fits ? Result<DatasetProfile>(profile) : fits.error();
}

NodeAgent::NodeAgent(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
NodeAgent::~NodeAgent() = default;

Result<std::unique_ptr<NodeAgent>> NodeAgent::open(const NodeAgentOptions& options)
{
    constexpr int kThreads = 6;  // ZeroMQ aborts the process if it cannot create a thread.
    GOSSIP_TRY(checkThreadsAvailable(kThreads));
    auto mesh = transport::EncryptedMesh::open(
        {options.memberFile, options.port, options.peers, options.beacon, options.interface});
    GOSSIP_TRY(mesh);
    if (options.port && !(*mesh)->self().roles.worker) {
        return missingRoleError((*mesh)->self().name, "worker");
    }
    return std::unique_ptr<NodeAgent>(new NodeAgent(std::make_unique<Impl>(std::move(*mesh))));
}

ClusterStatus NodeAgent::status() const
{
    return m_impl->status();
}

Result<void> NodeAgent::waitForNodes(const ContinuePredicate& shouldContinue)
{
    constexpr double kWaitForRemainingS = 1.5;
    const auto allAreThere = [this] {
        const ClusterStatus now = status();
        return now.connectedNodes() == invitedNodeNames(now);
    };
    const Result<bool> found = waitUntil([this] { return !status().connectedNodes().empty(); }, shouldContinue);
    if (!found || !*found) {
        return found ? noNodesError(status()) : found.error();
    }
    (void)waitUntil([this] { return m_impl->isSynchronized(); }, shouldContinue);
    const Result<bool> waited = waitUntil(allAreThere, shouldContinue, kWaitForRemainingS);
    return waited ? Result<void>() : waited.error();
}

Result<void> NodeAgent::start(const Scenario& scenario, const ContinuePredicate& shouldContinue,
                              const StartOptions& options)
{
    const ClusterStatus now = status();
    if (!now.roles.controller || now.connectedNodes().empty()) {
        return now.roles.controller ? noNodesError(now) : missingRoleError(now.self, "controller");
    }
    const Result<Scenario> described =
        options.localData ? withColumnsOfLocalTable(scenario, *options.localData) : scenario;
    GOSSIP_TRY(described);
    const Result<Scenario> sent =
        makeDistributedScenario(*described, scenario.nodes.minPeers > 0 ? invitedNodeNames(now) : now.connectedNodes());
    GOSSIP_TRY(sent);
    if (const std::vector<std::string> absent = absentPcs(scenario, now); !absent.empty() && !options.withoutAbsent) {
        return error(GOSSIP_TEXT("Invited, but not connected: %1. The model would not learn from their data and would "
                                 "not be tested on them. Start their nodes, or confirm with --without-absent."),
                     {formatNameList(absent)});
    }
    std::uint64_t id = 0;  // The run keeps the id of the last proposal, so that the nodes keep their loaded data.
    RunManifest proposed{std::uint64_t(1e3 * transport::unixTimeS()), toJson(*sent),
                         scenario.workload == Workload::training && !scenario.dataset.path.empty()};
    proposed.studyFold = options.studyFold;
    Result<RunManifest> manifest = negotiateRun(proposed, [&](const RunManifest& next) {
        id = transport::randomId();
        const auto proposal = CommandLog::create(id, m_impl->withSignature(id, next));
        return proposal ? collectReplies(*proposal, *m_impl, shouldContinue) : proposal.error();
    });
    GOSSIP_TRY(manifest);
    manifest->earlierRuns = m_impl->knownRuns();
    std::erase(manifest->earlierRuns, id);  // A node knows the id from the proposal, and may have reported it.
    m_impl->setNewestRun(*CommandLog::create(id, m_impl->withSignature(id, *manifest)), true);
    return waitForAgreement(*m_impl, [] { return true; });  // The run has started, so this wait cannot be canceled.
}

Result<void> NodeAgent::stop(const ContinuePredicate& shouldContinue)
{
    if (const ClusterStatus now = status(); !now.roles.controller || !m_impl->stopActiveRuns()) {
        return now.roles.controller ? noRunError() : missingRoleError(now.self, "controller");
    }
    GOSSIP_TRY(waitForConfirmation([this] { return m_impl->isStopConfirmed(); }, shouldContinue));
    (void)waitUntil([this] { return m_impl->nodes().inRun().empty(); }, shouldContinue);
    return {};
}

Result<void> NodeAgent::resume(const ContinuePredicate& shouldContinue)
{
    return issueAndWait(*m_impl, FlowCommand::resume, shouldContinue);
}

Result<void> NodeAgent::injectFault(const std::string& fault, const ContinuePredicate& shouldContinue)
{
    const Impl::CommandLogPtr commandLog = m_impl->commandLog();
    Result<scenario::Json> json = commandLog ? scenario::parseStrictJson(fault) : noRunError();
    if (json && json->is_object()) {
        (*json)["at_s"] = 0;
    }
    const auto read =
        json ? scenario::faultsFormat(commandLog->run.scenario.workers).read(scenario::Json::array({*json}), "faults")
             : json.error();
    return read ? issueAndWait(*m_impl, read->front(), shouldContinue) : read.error();
}

Result<std::unique_ptr<Run>> NodeAgent::observe(DatasetPtr dataset, const std::string& dataPath, RunOptions options)
{
    const ClusterStatus now = status();
    const Impl::CommandLogPtr commandLog = m_impl->commandLog();
    if (!now.roles.observer || !commandLog) {
        return now.roles.observer ? noRunError() : missingRoleError(now.self, "observer");
    }
    GOSSIP_TRY(profileDatasetForRun(*commandLog, now.self, Placement::kObserver, dataset));
    Scenario scenario = commandLog->run.scenario;
    scenario.dataset.path = dataPath;
    options.writesCheckpoints = false;
    const auto session = m_impl->createSession(commandLog, Placement::kObserver, now.roles.controller);
    Result<std::unique_ptr<Run>> run = startDistributedRun(session, scenario, std::move(dataset), options);
    // Wait for the first reports; without them all workers would be shown as crashed.
    (void)waitUntil([&] { return !run || session->phase() != SessionPhase::waiting; }, [] { return true; });
    return run;
}

}  // namespace gossip
