// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node_network.h"

#include "engine/core/platform/system_info.h"

#include <algorithm>

namespace gossip::remote {

using transport::steadyS;

namespace {

/// A user consents to the names that the offer shows, so they must be those of the members with these keys.
bool fitsMembers(const LeaderHeartbeat& study, const std::vector<transport::Member>& members, const std::string& ownKey)
{
    const StudyOffer& offer = *study.offer;
    const std::vector<transport::Member> sites = offer.sitesWithout(study.leftOut);
    const auto isMember = [&members](const transport::Member& site) { return std::ranges::count(members, site) > 0; };
    const bool hasSameLeader = offer.members.front() == members.front();
    const bool includesThisNode = std::ranges::count(offer.members, ownKey, &transport::Member::key) > 0;
    const bool leavesOutOnlyMembers = sites.size() + study.leftOut.size() == offer.members.size();
    return leavesOutOnlyMembers && hasSameLeader && includesThisNode && std::ranges::all_of(sites, isMember);
}

}  // namespace

bool waitUntil(const std::function<bool()>& isDone, double timeoutS)
{
    constexpr std::chrono::milliseconds kPollInterval{10};
    const double untilS = steadyS() + timeoutS;
    while (!isDone()) {
        if (steadyS() > untilS) {
            return false;
        }
        std::this_thread::sleep_for(kPollInterval);
    }
    return true;
}

NodeNetwork::NodeNetwork(std::unique_ptr<transport::EncryptedMesh> mesh, AuditLog& audit, const std::string& nodeFolder)
    : m_multiplexer(std::move(mesh)),
      m_audit(audit),
      m_standIn(nodeFolder)
{
    poll();  // This makes status() complete from the beginning.
    m_thread = std::jthread([this](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            poll();
        }
    });
}

NodeNetwork::~NodeNetwork()
{
    m_thread = {};  // Stops and joins the thread.
    m_sessions.abandonAll();
}

// --- The thread ---

void NodeNetwork::poll()
{
    constexpr double kPollTimeoutS = 0.02;
    const std::size_t peersBefore = m_multiplexer.peers().size();
    const std::vector<Multiplexer::Arrival> arrivals = m_multiplexer.receive(kPollTimeoutS);
    const Multiplexer::Peers& peers = m_multiplexer.peers();
    const Lock lock(m_mutex);
    const bool isHeartbeatDue = steadyS() >= m_nextHeartbeatS || peers.size() != peersBefore;
    if (isHeartbeatDue) {
        m_nextHeartbeatS = steadyS() + transport::EncryptedMesh::kHeartbeatS;
        readMesh();
    }
    m_leader.table().follow(peers, steadyS());
    m_standIn.update(m_leader.announcedStudy().offer.has_value(), steadyS());
    followLeader();

    for (const Multiplexer::Arrival& arrival : arrivals) {
        if (const RejectReason why = handleMessage(arrival)) {
            m_audit.record({.sender = arrival.from.name,
                            .address = arrival.from.host,
                            .request = "message",
                            .outcome = "refused",
                            .details = {{"reason", why}}},
                           steadyS());
        }
    }
    tickSessions();
    m_studyExchange.tick(*m_wire, m_member.leaderProcess());
    if (isHeartbeatDue && m_member.isLeaderConnected()) {
        sendAsMember();
    }
    if (leads()) {
        sendAsLeader(isHeartbeatDue);
    }
}

void NodeNetwork::followLeader()
{
    const std::string key = m_standIn.leaderAmong(m_members).key;
    const Multiplexer::Peers& peers = m_multiplexer.peers();
    const auto leader = std::ranges::find_if(
        peers, [&key](const auto& each) { return each.second.key == key && !each.second.isRecorder; });
    m_member.setLeaderProcess(leader == peers.end() ? 0 : leader->first);
}

bool NodeNetwork::leads() const
{
    return m_standIn.leaderAmong(m_members).key == m_ownKey;
}

bool NodeNetwork::hasStandIn() const
{
    return !m_members.empty() && m_standIn.leaderAmong(m_members) != m_members.front();
}

void NodeNetwork::readMesh()
{
    transport::EncryptedMesh& mesh = m_multiplexer.mesh();
    m_leader.syncWithMesh(mesh);
    if (hasStandIn()) {
        m_member.setLeaderProblem({transport::silentLeaderText(m_standIn.leaderAmong(m_members).name)});
        mesh.dialKnownMembers();
    } else {
        m_member.setLeaderProblem(mesh.leaderProblem());
    }
    if (m_isLeader) {
        m_leader.refreshAddresses(m_port);
    }
    const std::vector<transport::Member> members = mesh.members();
    if (members != m_members) {
        m_members = members;
        m_ownName = std::ranges::find(members, m_ownKey, &transport::Member::key)->name;
        m_audit.record({.sender = members.front().name,
                        .request = "member-list",
                        .outcome = "accepted",
                        .details = {{"members", auditedMembers(members)}}},
                       steadyS());
    }
    auditRefusals({}, std::exchange(mesh.refused, {}));
    for (const auto& [address, refusals] : std::exchange(mesh.refusedStrangers, {})) {
        auditRefusals(address, refusals);
    }
    m_audit.closeWindows(steadyS());
}

void NodeNetwork::auditRefusals(const std::string& address, const transport::Refusals& refusals)
{
    for (const auto& [why, count] : refusals) {
        const AuditRecord line{
            .address = address, .request = "connection", .outcome = "refused", .details = {{"reason", why}}};
        for (std::uint64_t i = 0; i < count; ++i) {
            m_audit.record(line, steadyS());
        }
    }
}

RejectReason NodeNetwork::handleMessage(const Multiplexer::Arrival& arrival)
{
    const std::optional<Envelope> envelope = decodeEnvelope(arrival.message.header);
    if (!envelope) {
        return kMalformed;
    }
    const Payload& payload = envelope->payload;
    if (leads()) {
        if (const auto* heartbeat = std::get_if<Heartbeat>(&payload)) {
            m_leader.table().record(arrival.from, envelope->run, *heartbeat);
            return nullptr;
        }
        if (const auto* share = std::get_if<StudyShare>(&payload)) {
            return m_studyExchange.handleShare(*m_wire, arrival.from, *share, arrival.message.body);
        }
    }
    if (isOfSession(payload)) {
        return m_sessions.deliver(arrival, *envelope);
    }
    const auto* heartbeat = std::get_if<LeaderHeartbeat>(&payload);
    if (arrival.from.process != m_member.leaderProcess()) {
        return heartbeat ? handleOtherLeader(arrival.from, *heartbeat) : kNotAllowed;
    }
    if (hasStandIn() && !m_standIn.maySend(payload)) {
        return kNotAllowed;
    }
    return handleFromLeader(*envelope, arrival.message.body);
}

RejectReason NodeNetwork::handleOtherLeader(const transport::PeerInfo& from, const LeaderHeartbeat& heartbeat)
{
    const transport::Member sender{from.name, from.key};
    if (shouldFollow(heartbeat, sender) && m_standIn.follow(sender, heartbeat.leftOut)) {
        endAttempts({});  // This PC may have been a stand-in itself.
        followLeader();
        return handleLeaderHeartbeat(0, heartbeat);
    }
    if (const std::optional<Heartbeat> answer = m_standIn.answerTo(heartbeat, sender)) {
        MessageSender{*m_wire}.send(from.process, *answer);
        return nullptr;
    }
    return kNotAllowed;
}

bool NodeNetwork::shouldFollow(const LeaderHeartbeat& call, const transport::Member& sender) const
{
    if (!m_standIn.isCall(call, sender) || !fitsMembers(call, m_members, m_ownKey)) {
        return false;
    }
    const transport::Member leader = m_standIn.leaderAmong(m_members);
    const LeaderHeartbeat& latest = leads() ? m_leader.announcedStudy() : m_member.leaderHeartbeat();
    const bool isOffered = latest.offer && (leads() || m_member.isLeaderConnected());
    if (std::ranges::contains(call.leftOut, leader.name)) {
        // No PC can take a study away from a leader that still offers it here.
        return !isOffered && !leads();
    }
    return !isOffered || m_standIn.precedes(sender, leader);
}

RejectReason NodeNetwork::handleFromLeader(const Envelope& envelope, const MessageBody& body)
{
    const Payload& payload = envelope.payload;
    if (const auto* heartbeat = std::get_if<LeaderHeartbeat>(&payload)) {
        return handleLeaderHeartbeat(envelope.run, *heartbeat);
    }
    if (const auto* manifest = std::get_if<RunManifest>(&payload)) {
        return handleManifest(envelope.run, *manifest);
    }
    if (const auto* entries = std::get_if<LogEntries>(&payload)) {
        if (!m_member.knowsRun(envelope.run)) {
            return nullptr;
        }
        return m_member.commandLog()->add(*entries);
    }
    if (const auto* shares = std::get_if<StudyShares>(&payload)) {
        m_studyExchange.handleShares(*shares, body);
        return nullptr;
    }
    if (std::holds_alternative<DuplicateNode>(payload)) {
        m_member.markAsDuplicate(steadyS() + m_multiplexer.mesh().silentS);
        return nullptr;
    }
    const bool isValidView =
        std::holds_alternative<ShownView>(payload) && body && body->size() <= LiveViews::kMaxViewBytes;
    if (!isValidView) {
        return kMalformed;
    }
    if (m_member.knowsRun(envelope.run)) {
        m_views.addReceived(body);
    }
    return nullptr;
}

RejectReason NodeNetwork::handleLeaderHeartbeat(std::uint64_t run, const LeaderHeartbeat& heartbeat)
{
    if (heartbeat.offer && !fitsMembers(heartbeat, m_members, m_ownKey)) {
        return kNotAllowed;
    }
    if (heartbeat.offer != m_member.leaderHeartbeat().offer) {
        requestHeartbeats();
    }
    // A leader that returns after the study has ended without it must not ask this PC again.
    if (const std::optional<Heartbeat> answer = m_standIn.answerTo(heartbeat, m_standIn.leaderAmong(m_members))) {
        m_member.setStudyState(*heartbeat.offer, answer->metrics.state, answer->metrics.problem, {});
    }
    m_standIn.recordLeftOut(heartbeat);
    m_member.recordLeaderHeartbeat(run, heartbeat);
    return nullptr;
}

RejectReason NodeNetwork::handleManifest(std::uint64_t run, const RunManifest& manifest)
{
    if (!m_member.isNewManifest(run, manifest)) {
        return nullptr;
    }
    const Result<CommandLogPtr> log = CommandLog::create(run, manifest);
    if (!log) {
        return kMalformed;
    }
    m_member.beginRun(*log);
    m_views.clearReceived();
    requestHeartbeats();
    return nullptr;
}

/// Also limits the size of incoming messages to what is expected now.
void NodeNetwork::tickSessions()
{
    const std::size_t ownLimit = m_member.isInOfferedStudy() ? StudyExchange::kMaxBodyBytes : LiveViews::kMaxViewBytes;
    const std::size_t sessionLimit = m_sessions.tick(m_multiplexer.peers());
    m_multiplexer.mesh().maxBodyBytes = std::max(ownLimit, sessionLimit);
}

/// Sends this node's heartbeat to the leader. It also adapts the mesh to the run, and updates the sessions' node
/// status.
void NodeNetwork::sendAsMember()
{
    Heartbeat heartbeat = m_member.makeHeartbeat(m_multiplexer.peers());
    transport::EncryptedMesh& mesh = m_multiplexer.mesh();
    mesh.silentS = m_member.silenceTimeoutS();
    const std::uint64_t newMonitoringBytes = m_multiplexer.takeMonitoringBytes();
    if (const DistributedSession* lab = m_sessions.labSessionOf(m_member.runId())) {
        if (m_monitoredRun != m_member.runId()) {
            m_monitoredRun = m_member.runId();
            m_monitoringBytes = 0;
        }
        m_monitoringBytes += newMonitoringBytes;
        heartbeat.metrics.monitoringBytes = m_monitoringBytes;
        heartbeat.metrics.residentBytes = platform::processUsage().residentBytes;
        // A member and the recorder may each wait for all local models, a server's and a few pushes. On the leader, the
        // two share one key and so one SendBudget. The rest is a margin: too low a limit breaks a healthy connection,
        // and a higher one lets a member that does not read tie up more memory.
        mesh.maxQueuedBodies = 3 * (lab->share().workers.size() + 3);
    }
    m_sessions.setNodeStatus(statusOfMembers());
    MessageSender{*m_wire, m_member.runId()}.send(m_member.leaderProcess(), heartbeat);
}

void NodeNetwork::sendAsLeader(bool isHeartbeatDue)
{
    const bool hasNews = m_leader.refreshAnnouncements(m_studyExchange.attempt());
    if (isHeartbeatDue || hasNews) {
        m_leader.sendHeartbeats(*m_wire, m_multiplexer, statusOfMembers());
    }
    m_views.sendUnsent(*m_wire, m_leader.announcedRun(), m_leader.table(), m_ownKey);
}

void NodeNetwork::requestHeartbeats()
{
    m_nextHeartbeatS = 0.0;
    m_wire->wake();
}

std::vector<ClusterNodeStatus> NodeNetwork::statusOfMembers() const
{
    if (leads()) {
        return m_leader.statusOf(m_members, steadyS());
    }
    return m_member.statusOf(m_members);
}

// --- Called from other threads ---

NodeStatus NodeNetwork::status() const
{
    NodeStatus status;
    const Lock lock(m_mutex);
    const double nowS = steadyS();
    status.self = m_ownName;
    status.isLeader = m_isLeader;
    status.studyLeader = m_standIn.leaderAmong(m_members).name;
    status.port = m_port;
    m_leader.fillStatus(status, nowS);
    m_member.fillStatus(status, nowS);
    status.nodes = statusOfMembers();
    return status;
}

std::vector<transport::Member> NodeNetwork::members() const
{
    const Lock lock(m_mutex);
    return m_members;
}

std::string NodeNetwork::ownName() const
{
    const Lock lock(m_mutex);
    return m_ownName;
}

NodeNetwork::CommandLogPtr NodeNetwork::commandLog() const
{
    const Lock lock(m_mutex);
    return m_member.commandLog();
}

void NodeNetwork::setRunState(const CommandLogPtr& about, NodeState state, LocalizedText problem,
                              LocalizedText ownFailure)
{
    const Lock lock(m_mutex);
    if (about == m_member.commandLog()) {
        m_member.setRunState(state, std::move(problem), std::move(ownFailure));
        requestHeartbeats();
    }
}

std::shared_ptr<DistributedSession> NodeNetwork::createSession(SessionKind kind, const CommandLogPtr& log,
                                                               std::vector<transport::Member> members)
{
    const bool isRecorder = kind == SessionKind::recorder;
    const Lock lock(m_mutex);
    const int rank = isRecorder ? Placement::kObserver : log->findRank(m_ownName).value();
    const SessionRole role{m_multiplexer.process(isRecorder), rank};
    auto session = std::make_shared<DistributedSession>(m_multiplexer.wire(isRecorder), log, role);
    m_sessions.replace(kind, session, log->run.id, std::move(members));
    requestHeartbeats();
    return session;
}

std::vector<std::string> NodeNetwork::takeShown()
{
    const Lock lock(m_mutex);
    return m_views.takeReceived();
}

void NodeNetwork::showHere(std::string view)
{
    const Lock lock(m_mutex);
    m_views.addReceived(std::make_shared<const std::string>(std::move(view)));
}

LeaderHeartbeat NodeNetwork::leaderHeartbeat() const
{
    const Lock lock(m_mutex);
    // The leader hears its own heartbeat only in a later poll(). Until then, SiteConsent would miss the offer that it
    // has just announced, and would take the study for stopped.
    return leads() ? m_leader.announcedStudy() : m_member.leaderHeartbeat();
}

void NodeNetwork::setStudyState(const StudyOffer& offer, NodeState state, LocalizedText problem,
                                LocalizedText ownFailure)
{
    const Lock lock(m_mutex);
    m_member.setStudyState(offer, state, std::move(problem), std::move(ownFailure));
    requestHeartbeats();
}

void NodeNetwork::setStudyNote(LocalizedText note)
{
    const Lock lock(m_mutex);
    m_member.setStudyNote(std::move(note));
}

void NodeNetwork::setProgress(std::optional<double> share)
{
    const Lock lock(m_mutex);
    m_member.setProgress(share);
}

void NodeNetwork::setConsent(const std::optional<StudyOffer>& offer)
{
    const Lock lock(m_mutex);
    m_standIn.setConsent(offer);
    requestHeartbeats();
}

std::vector<std::string> NodeNetwork::leftOut() const
{
    const Lock lock(m_mutex);
    return m_standIn.leftOut();
}

Result<void> NodeNetwork::standIn(const StudyOffer& offer, const std::vector<std::string>& leftOut)
{
    // The running study must never see this PC lead without an offer, which it would take for a pause.
    const Lock lock(m_mutex);
    GOSSIP_TRY(m_standIn.follow({m_ownName, m_ownKey}, leftOut));
    beginAttempt(offer, leftOut);
    return {};
}

void NodeNetwork::invite()
{
    const Lock lock(m_mutex);
    m_leader.invite(m_ownKey, steadyS());
    requestHeartbeats();
}

void NodeNetwork::announceRun(CommandLogPtr log)
{
    const Lock lock(m_mutex);
    m_leader.announceRun(std::move(log));
    m_views.clearUnsent();
    requestHeartbeats();
}

void NodeNetwork::announceStudy(const StudyOffer& offer, const std::vector<std::string>& leftOut)
{
    const Lock lock(m_mutex);
    if (leads()) {
        beginAttempt(offer, leftOut);
    }
}

void NodeNetwork::beginAttempt(const StudyOffer& offer, const std::vector<std::string>& leftOut)
{
    m_studyExchange.collectFrom(offer.sitesWithout(leftOut));
    m_leader.announceStudy({.nodes = {}, .offer = offer, .attempt = m_studyExchange.attempt(), .leftOut = leftOut},
                           steadyS());
    requestHeartbeats();
}

void NodeNetwork::withdrawStudy(LocalizedText whyEnded)
{
    const Lock lock(m_mutex);
    endAttempts(std::move(whyEnded));
}

void NodeNetwork::endAttempts(LocalizedText whyEnded)
{
    m_studyExchange.collectFrom({});
    m_leader.announceStudy({.nodes = {}, .whyStudyEnded = std::move(whyEnded)}, steadyS());
    requestHeartbeats();
}

void NodeNetwork::forgetDropouts()
{
    const Lock lock(m_mutex);
    m_leader.table().forgetDropouts();
}

NodeTable NodeNetwork::table() const
{
    const Lock lock(m_mutex);
    return m_leader.table();
}

void NodeNetwork::showToMembers(std::string bytes)
{
    const Lock lock(m_mutex);
    if (m_views.addUnsent(std::move(bytes))) {
        m_wire->wake();
    }
}

}  // namespace gossip::remote
