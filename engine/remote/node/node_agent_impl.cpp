// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node_agent_impl.h"

#include "engine/core/system/system_info.h"
#include "engine/core/text/utf8.h"
#include "engine/remote/session/run_order.h"

#include <algorithm>

namespace gossip {

using namespace remote;
using transport::steadyS;

namespace {

/// Text from other processes is shown to users, so its length is limited and terminal control characters are
/// neutralized.
void sanitizeRemote(std::string& payload)
{
    constexpr std::size_t kMaxTextLength = 1000;
    payload = truncateForDisplay(payload.substr(0, validUtf8Length(payload)), kMaxTextLength);
}

void sanitizeRemote(LocalizedText& message)
{
    sanitizeRemote(message.text);
    std::ranges::for_each(message.arguments, [](TextArgument& each) { sanitizeRemote(each.text); });
}

void sanitizeRemote(PcMetrics& metrics)
{
    constexpr std::size_t kMaxKinds = 32;
    sanitizeRemote(metrics.problem);
    for (const auto& [why, count] : std::exchange(metrics.refused, {})) {
        if (std::string reason = why; metrics.refused.size() < kMaxKinds) {
            sanitizeRemote(reason);
            metrics.refused[reason] = count;
        }
    }
}

}  // namespace

NodeAgent::Impl::Impl(std::shared_ptr<transport::EncryptedMesh> mesh)
    : m_mesh(std::move(mesh)),
      m_self(m_mesh->self()),
      m_cluster(m_mesh->memberList().cluster),
      m_issuer{m_self.name, m_mesh->signer()},
      m_members(m_mesh->memberList().members)
{
    m_thread = std::jthread([this](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            poll();
        }
    });
}

NodeAgent::Impl::~Impl()
{
    m_thread = {};
    if (m_session) {
        m_session->abandon();
    }
    m_mesh->close();  // A finished Run may keep the mesh alive for a long time.
}

void NodeAgent::Impl::poll()
{
    constexpr double kPollTimeoutS = 0.02;
    const std::vector<transport::EncryptedMesh::ReceivedMessage> arrivals = m_mesh->receive(kPollTimeoutS);
    const Lock lock(m_mutex);
    const std::size_t known = std::exchange(m_nodes.peers, m_mesh->connectedPeers()).size();
    for (const auto& [from, message] : arrivals) {
        if (!m_nodes.peers.contains(from.process)) {
            continue;
        }
        const std::optional<Envelope> envelope = decodeEnvelope(message.header);
        const RejectReason why = envelope ? handleMessage(from, *envelope, message.body) : kMalformed;
        if (why != nullptr) {
            ++m_mesh->refused[why];
        }
        if (m_mesh->port() != 0) {
            m_audit.recordMessage(from, envelope, why, m_commandLog.get());
        }
    }
    if (m_mesh->port() != 0) {
        m_audit.recordMeshState(m_mesh->memberList(), m_mesh->refused);
    }
    if (const LogEntries fresh = m_commandLog ? m_commandLog->signedEntries(m_entriesSent) : LogEntries();
        !fresh.empty()) {
        m_entriesSent += fresh.size();
        // The controller informs the nodes, and the nodes inform the observers.
        for (const auto& [process, contact] : m_nodes.peers) {
            if (m_mesh->port() != 0 ? !contact.isNode : m_self.roles.controller) {
                send(process, m_commandLog, fresh);
            }
        }
    }
    m_proposals.sendReply(*m_mesh);
    m_mesh->maxBodyBytes = std::max({m_mesh->maxBodyBytes, m_results.maxBodyBytes(), m_studies.maxBodyBytes()});
    m_results.tick(*m_mesh, m_nodes.peers);
    m_studies.tick(*m_mesh, m_nodes.peers);
    if (m_session) {
        m_session->tick(m_nodes.peers);
        m_mesh->maxBodyBytes = std::max(m_mesh->maxBodyBytes, m_session->maxBodyBytes());
    }
    if (steadyS() - m_lastHeartbeatS >= transport::EncryptedMesh::kHeartbeatS || m_nodes.peers.size() > known) {
        sendHeartbeats();
    }
}

void NodeAgent::Impl::send(ProcessId to, const CommandLogPtr& about, Payload payload)
{
    MessageSender{*m_mesh, about ? about->run.id : 0}.send(to, std::move(payload));
}

void NodeAgent::Impl::requestHeartbeat()
{
    m_lastHeartbeatS = 0.0;
    m_mesh->wake();
}

void NodeAgent::Impl::sendHeartbeats()
{
    m_lastHeartbeatS = steadyS();
    m_mesh->silentS = spec().silentS;
    m_members = m_mesh->memberList().members;
    m_problems.update(*m_mesh);
    m_ownHeartbeat.listDigest = m_mesh->memberList().digest;
    m_ownHeartbeat.metrics.residentBytes = platform::processUsage().residentBytes;
    m_ownHeartbeat.metrics.refused = m_mesh->refused;
    for (const auto& [why, count] : m_refusedRuns) {
        m_ownHeartbeat.metrics.refused[why] += count;
    }
    std::erase_if(m_ownHeartbeat.metrics.refused, [](const auto& each) { return each.second == 0; });
    m_ownHeartbeat.logDigest = m_commandLog ? m_commandLog->digest() : 0;
    m_ownHeartbeat.isStopped = m_commandLog && m_commandLog->isStopped();
    sendStops();
    if (m_session) {
        m_session->fillHeartbeat(m_ownHeartbeat);
        // A member's node and two observers may each wait for all local models, a server's and a few pushes.
        m_mesh->maxQueuedBodies = 3 * (m_session->share().workers.size() + 3);
        (void)pcs();  // The session stores the result for the run folder.
    }
    for (const auto& [process, contact] : m_nodes.peers) {
        if (m_mesh->port() == 0) {
            m_proposals.sendProposal(*m_mesh, contact);
        }
        if (steadyS() < m_announcesUntilS && m_nodes.byName.contains(contact.name)) {
            bringUpToDate(m_nodes.byName.at(contact.name));
        }
        send(process, m_commandLog, m_ownHeartbeat);
    }
}

void NodeAgent::Impl::sendStops()
{
    for (const auto& [name, node] : m_nodes.byName) {
        if (const auto stop = m_stops.find(node.run); stop != m_stops.end() && !node.heartbeat.isStopped) {
            MessageSender{*m_mesh, node.run}.send(node.peer.process, LogEntries{stop->second});
        }
    }
}

RejectReason NodeAgent::Impl::handleMessage(const transport::PeerInfo& from, const Envelope& envelope,
                                            const MessageBody& body)
{
    const auto* heartbeat = std::get_if<Heartbeat>(&envelope.payload);
    if (m_nodes.isDuplicate(from)) {
        if (heartbeat) {
            send(from.process, {}, DuplicateNode());
        }
        return "worker-taken";
    }
    const bool mayCommand = from.isNode || from.roles.controller;  // Nodes forward the commands of controllers.
    if (heartbeat) {
        handleHeartbeat({from, envelope.run, *heartbeat, steadyS()});
    } else if (const auto* manifest = std::get_if<RunManifest>(&envelope.payload)) {
        return mayCommand ? handlePayload(from, envelope.run, *manifest) : kNotAllowed;
    } else if (const auto* entries = std::get_if<LogEntries>(&envelope.payload)) {
        return !mayCommand ? kNotAllowed : isNewest(envelope.run) ? handlePayload(*entries) : nullptr;
    } else if (std::holds_alternative<ProposalReply>(envelope.payload)) {
        ProposalReply reply = std::get<ProposalReply>(envelope.payload);
        if (auto* problem = std::get_if<LocalizedText>(&reply.profileOrProblem)) {
            sanitizeRemote(*problem);
        }
        if (m_mesh->port() == 0) {
            m_proposals.handleReply(from, envelope.run, std::move(reply));
        }
    } else if (std::holds_alternative<DuplicateNode>(envelope.payload)) {
        m_problems.noteDuplicateNode(steadyS() + spec().silentS);
    } else if (std::holds_alternative<ResultRequest>(envelope.payload) ||
               std::holds_alternative<ResultReply>(envelope.payload)) {
        return m_results.handleMessage(*m_mesh, from, envelope, body);
    } else if (const auto* request = std::get_if<StudyRequest>(&envelope.payload)) {
        return m_mesh->port() != 0 ? m_studies.handleRequest({from, envelope.run, *request, body}) : kNotAllowed;
    } else if (std::holds_alternative<StudyReply>(envelope.payload)) {
        StudyReply answer = std::get<StudyReply>(envelope.payload);
        sanitizeRemote(answer.problem);
        m_studies.handleReply(from.process, answer, body);
    } else if (m_session && isNewest(envelope.run)) {
        return admitToSession(from) ? m_session->handleMessage(from, envelope.payload, body) : "too-many";
    } else if (!isNewest(envelope.run) && std::holds_alternative<ChannelMessage>(envelope.payload)) {
        return kOtherScenario;
    }
    return nullptr;
}

/// A session keeps an account for every node process that it has met, and a member can invent any number of them.
bool NodeAgent::Impl::admitToSession(const transport::PeerInfo& from)
{
    constexpr std::size_t kMaxProcessesPerMember = 1000;
    std::set<ProcessId>& known = m_sessionProcesses[from.name];
    if (from.isNode && known.size() < kMaxProcessesPerMember) {
        known.insert(from.process);
    }
    return !from.isNode || known.contains(from.process);
}

void NodeAgent::Impl::handleHeartbeat(const ReceivedHeartbeat& other)
{
    if (other.peer.isNode && m_mesh->port() != 0 && other.peer.name == m_self.name) {
        m_problems.noteDuplicateNode(steadyS() + spec().silentS);
        return;
    }
    if (other.peer.isNode) {
        sanitizeRemote((m_nodes.byName[other.peer.name] = other).heartbeat.metrics);
    }
    bringUpToDate(other);
}

void NodeAgent::Impl::bringUpToDate(const ReceivedHeartbeat& other)
{
    if (!m_commandLog || (m_mesh->port() == 0 && !m_self.roles.controller)) {
        return;
    }
    // A restarted node must not begin a run that is over, but a node that is still in an older run must leave it.
    const bool isOfUse = !other.peer.isNode || m_ownHeartbeat.metrics.state == PcState::running ||
                         other.heartbeat.metrics.state == PcState::running || steadyS() < m_announcesUntilS;
    const bool lacksIt = isOfUse && !isNewest(other.run);  // The receiver decides which run is the newer.
    if (lacksIt) {
        send(other.peer.process, m_commandLog, m_commandLog->manifest);
    }
    if (lacksIt || (isNewest(other.run) && other.heartbeat.logDigest != m_commandLog->digest())) {
        send(other.peer.process, m_commandLog, m_commandLog->signedEntries());
    }
}

RejectReason NodeAgent::Impl::handlePayload(const transport::PeerInfo& from, std::uint64_t run,
                                            const RunManifest& manifest)
{
    const SignedBy signedBy = checkIssuer(run, manifest, m_mesh->memberList().members);
    if (manifest.initialNodes.empty()) {
        const bool mayPropose = signedBy == SignedBy::controller && manifest.issuer == from.name && m_mesh->port() != 0;
        return mayPropose ? m_proposals.handleProposal(from.process, run, manifest) : kNotAllowed;
    }
    if (signedBy == SignedBy::nobodyEntitled) {
        return kNotAllowed;
    }
    if (!isNewer(run, manifest) || (signedBy == SignedBy::formerController && isRunActive())) {
        return nullptr;
    }
    // No node joins the run of a former controller, but those who are in it can still be observed and stopped.
    if (signedBy == SignedBy::formerController && m_mesh->port() != 0) {
        m_problems.noteDeclinedRun(manifest.issuer, steadyS() + spec().silentS);
        return nullptr;
    }
    const Result<CommandLogPtr> runLog = CommandLog::create(run, manifest);
    if (!runLog) {
        return kOtherScenario;
    }
    replaceRunIfNewer(*runLog);
    return nullptr;
}

RejectReason NodeAgent::Impl::handlePayload(const LogEntries& entries)
{
    return m_commandLog->add(entries, m_mesh->memberList().members);
}

/// A node goes by its own state, and any other process by that of the nodes.
bool NodeAgent::Impl::isRunActive() const
{
    if (m_mesh->port() != 0) {
        return isRunState(m_ownHeartbeat.metrics.state);
    }
    return m_commandLog && std::ranges::count(m_nodes.inRun(), m_commandLog->run.id, &ReceivedHeartbeat::run) > 0;
}

bool NodeAgent::Impl::isNewer(std::uint64_t run, const RunManifest& manifest) const
{
    return !m_commandLog || replacesRun({run, manifest}, {m_commandLog->run.id, m_commandLog->manifest}, isRunActive(),
                                        transport::unixTimeS());
}

void NodeAgent::Impl::replaceRunIfNewer(const CommandLogPtr& runLog)
{
    if (!isNewer(runLog->run.id, runLog->manifest)) {
        return;
    }
    if (m_session) {
        std::exchange(m_session, nullptr)->abandon();
    }
    m_commandLog = runLog;
    m_commandLog->setIssuer(m_issuer);
    m_entriesSent = 0;
    m_sessionProcesses.clear();
    m_ownHeartbeat = {{}, runLog->manifest.serial};
    m_ownHeartbeat.metrics.state = PcState::preparing;
    requestHeartbeat();
}

// --- Called from other threads ---

std::vector<PcStatus> NodeAgent::Impl::pcs() const
{
    std::map<std::string, PcStatus> byName;  // A PC that was invited again is listed only once.
    for (const transport::Member& member : m_members) {
        if (!member.roles.worker || (member.isRevokedOrExpired() && byName.contains(member.name))) {
            continue;
        }
        PcStatus& pc = byName[member.name] = {};
        pc.name = member.name;
        if (const auto found = m_nodes.byName.find(member.name); found != m_nodes.byName.end()) {
            pc.host = found->second.peer.host;
            pc.metrics = found->second.heartbeat.metrics;
            pc.heardAgoS = steadyS() - found->second.atS;
            if (!m_nodes.isConnected(found->second)) {
                pc.metrics.state = *pc.heardAgoS > spec().deadAfterS ? PcState::dead : PcState::silent;
            }
        } else if (m_mesh->port() != 0 && member.key == m_self.key) {
            pc.metrics = m_ownHeartbeat.metrics;
        } else if (m_commandLog && m_commandLog->manifest.initialNodes.contains(member.name)) {
            pc.metrics.state = PcState::silent;  // Other processes have seen it.
        }
        pc.metrics.state = member.isRevokedOrExpired() ? PcState::revoked : pc.metrics.state;
        if (const std::optional<int> host = m_commandLog ? m_commandLog->findHost(pc.name) : std::nullopt) {
            pc.workers = m_commandLog->run.scenario.nodes.hosts[std::size_t(*host)].second;
        }
    }
    std::vector<PcStatus> all;
    std::ranges::transform(byName, std::back_inserter(all), [](const auto& each) { return each.second; });
    if (m_session) {
        m_session->completePcStatus(all);
    }
    return all;
}

ClusterStatus NodeAgent::Impl::status() const
{
    const Lock lock(m_mutex);
    ClusterStatus status{m_cluster, m_self.name, m_self.roles, m_mesh->port(), pcs(), {}, {}};
    if (m_commandLog) {
        status.run = m_commandLog->run;
    }
    status.isRunning = m_commandLog &&
                       std::ranges::any_of(status.pcs, [](const PcStatus& pc) { return isRunState(pc.metrics.state); });
    if (status.isRunning && m_commandLog->isPaused()) {
        status.problems.push_back(
            {GOSSIP_TEXT("The run is paused. Resume it in the window, or with %1."), {"gossiplab-cli cluster resume"}});
    }
    if (m_mesh->port() == 0 && !status.isRunning && m_session && m_session->phase() == SessionPhase::running) {
        status.problems.push_back(
            {GOSSIP_TEXT(
                 "None of the responding PCs is still in the run. Start their nodes with --resume, or stop recording."),
             {}});
    }
    std::ranges::copy(m_problems.ofConnections(m_self.name, m_cluster), std::back_inserter(status.problems));
    std::ranges::copy(m_problems.ofMemberList(m_members), std::back_inserter(status.problems));
    return status;
}

NodeAgent::Impl::CommandLogPtr NodeAgent::Impl::commandLog() const
{
    const Lock lock(m_mutex);
    return m_commandLog;
}

ProcessId NodeAgent::Impl::nodeProcess(const std::string& name) const
{
    const Lock lock(m_mutex);
    const auto node = m_nodes.byName.find(name);
    return node == m_nodes.byName.end() ? 0 : node->second.peer.process;
}

void NodeAgent::Impl::setNewestRun(const CommandLogPtr& runLog, bool announces)
{
    const Lock lock(m_mutex);
    replaceRunIfNewer(runLog);
    m_announcesUntilS = announces ? steadyS() + spec().silentS : 0.0;
}

NodeAgent::Impl::Membership NodeAgent::Impl::membership() const
{
    const Lock lock(m_mutex);
    Membership membership{m_members, {}, {}, m_problems.ofMemberList(m_members)};
    for (const auto& [name, node] : m_nodes.byName) {
        if (m_nodes.isConnected(node)) {
            const bool isSame = node.heartbeat.listDigest == m_ownHeartbeat.listDigest;
            (isSame ? membership.nodesWithSameList : membership.nodesWithOtherList).push_back(name);
        }
    }
    return membership;
}

std::vector<std::uint64_t> NodeAgent::Impl::knownRuns() const
{
    constexpr std::size_t kMaxEarlierRuns = std::size_t{2} * kMaxMembers;
    const Lock lock(m_mutex);
    std::vector<std::uint64_t> runs;
    const auto add = [&runs](std::uint64_t run) {
        if (run != 0 && runs.size() < kMaxEarlierRuns && std::ranges::count(runs, run) == 0) {
            runs.push_back(run);
        }
    };
    for (const auto& [name, node] : m_nodes.byName) {
        add(node.run);
    }
    if (m_commandLog) {
        add(m_commandLog->run.id);
        std::ranges::for_each(m_commandLog->manifest.earlierRuns, add);
    }
    return runs;
}

bool NodeAgent::Impl::stopActiveRuns()
{
    const Lock lock(m_mutex);
    m_stops.clear();
    for (const ReceivedHeartbeat& node : m_nodes.inRun()) {
        // The stop is dated at the start, because a time that a node reports need not be true.
        m_stops[node.run] = m_issuer.sign(node.run, LogEntry{transport::randomId(), 0.0, FlowCommand::stop});
    }
    requestHeartbeat();
    return !m_stops.empty();
}

bool NodeAgent::Impl::isStopConfirmed() const
{
    const Lock lock(m_mutex);
    bool isConfirmed = true;
    for (const ReceivedHeartbeat& node : m_nodes.inRun()) {
        isConfirmed = isConfirmed && (node.heartbeat.isStopped || !m_stops.contains(node.run));
    }
    return isConfirmed;
}

bool NodeAgent::Impl::isSynchronized() const
{
    const Lock lock(m_mutex);
    bool allAgree = true;
    for (const auto& [name, node] : m_nodes.byName) {
        // It will not be updated any more.
        const bool isBehind =
            m_commandLog && steadyS() >= m_announcesUntilS &&
            (node.heartbeat.serial < m_ownHeartbeat.serial || followsRun(m_commandLog->manifest, node.run));
        const bool agrees =
            m_commandLog ? isNewest(node.run) && node.heartbeat.logDigest == m_commandLog->digest() : node.run == 0;
        allAgree = allAgree && (!m_nodes.isConnected(node) || isBehind || agrees);
    }
    return allAgree;
}

std::optional<std::uint64_t> NodeAgent::Impl::runningSteps() const
{
    const Lock lock(m_mutex);
    return m_commandLog ? m_nodes.runningSteps(m_commandLog->run.id) : std::nullopt;
}

NodeTable NodeAgent::Impl::nodes() const
{
    const Lock lock(m_mutex);
    return m_nodes;
}

std::shared_ptr<DistributedSession> NodeAgent::Impl::createSession(const CommandLogPtr& runLog, int host,
                                                                   bool isController, std::uint64_t privateSteps)
{
    auto session = std::make_shared<DistributedSession>(
        m_mesh, runLog, SessionRole{m_mesh->process(), host, isController, privateSteps});
    const Lock lock(m_mutex);
    if (const std::shared_ptr<DistributedSession> spare =
            runLog == m_commandLog ? std::exchange(m_session, session) : session) {
        spare->abandon();
    }
    requestHeartbeat();
    return session;
}

RunManifest NodeAgent::Impl::withSignature(std::uint64_t run, RunManifest manifest) const
{
    return m_issuer.sign(run, std::move(manifest));
}

void NodeAgent::Impl::propose(CommandLogPtr proposal)
{
    const Lock lock(m_mutex);
    m_proposals.propose(std::move(proposal));
    requestHeartbeat();
}

void NodeAgent::Impl::countRefusedRun(RejectReason why)
{
    const Lock lock(m_mutex);
    ++m_refusedRuns[why];
    requestHeartbeat();
}

void NodeAgent::Impl::setState(PcState state, LocalizedText problem)
{
    const Lock lock(m_mutex);
    m_ownHeartbeat.metrics.state = state;
    m_ownHeartbeat.metrics.problem = std::move(problem);
    requestHeartbeat();
}

}  // namespace gossip
