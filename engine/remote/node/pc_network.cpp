// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/pc_network.h"

#include "engine/core/platform/system_info.h"

#include <algorithm>

namespace gossip::remote {

using transport::steadyS;

namespace {

constexpr std::size_t kMaxViewBytes = 1'000'000;
constexpr std::size_t kMaxKeptViews = 8;

/// Returns this PC's addresses as a user would type them, without those that work only on one link.
std::vector<std::string> addressesToShow(int port)
{
    std::vector<std::string> addresses;
    for (const bool isSix : {false, true}) {
        for (const auto& [ip, broadcastIp] : transport::localAddresses()) {
            if (transport::isIpv6(ip) == isSix && !ip.starts_with("127.") && ip != "::1" && !ip.starts_with("fe80")) {
                addresses.push_back(port == kClusterPort ? ip : transport::joinAddress(ip, std::to_string(port)));
            }
        }
    }
    return addresses;
}

/// A user consents to the names that the offer shows, so they must be those of the members with these keys.
bool fitsMembers(const StudyOffer& offer, const std::vector<transport::Member>& members, const std::string& ownKey)
{
    return offer.members.front() == members.front() &&
           std::ranges::count(offer.members, ownKey, &transport::Member::key) > 0 &&
           std::ranges::all_of(offer.members,
                               [&members](const auto& each) { return std::ranges::count(members, each) > 0; });
}

}  // namespace

bool waitUntil(const std::function<bool()>& isDone, double timeoutS)
{
    for (const double untilS = steadyS() + timeoutS; !isDone();
         std::this_thread::sleep_for(std::chrono::milliseconds(10))) {
        if (steadyS() > untilS) {
            return false;
        }
    }
    return true;
}

PcNetwork::PcNetwork(std::unique_ptr<transport::EncryptedMesh> mesh, AuditLog& audit)
    : m_switchboard(std::move(mesh)),
      m_audit(audit)
{
    poll();  // So status() is complete from the beginning.
    m_thread = std::jthread([this](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            poll();
        }
    });
}

PcNetwork::~PcNetwork()
{
    m_thread = {};
    for (const auto& [kind, each] : m_sessions) {
        each.session->abandon();
    }
}

// --- The thread ---

void PcNetwork::poll()
{
    constexpr double kPollTimeoutS = 0.02;
    const std::size_t peersBefore = m_switchboard.peers().size();
    const std::vector<Switchboard::Arrival> arrivals = m_switchboard.receive(kPollTimeoutS);
    const Switchboard::Peers& peers = m_switchboard.peers();
    const Lock lock(m_mutex);
    const bool isHeartbeatDue = steadyS() >= m_nextHeartbeatS || peers.size() != peersBefore;
    if (isHeartbeatDue) {
        m_nextHeartbeatS = steadyS() + transport::EncryptedMesh::kHeartbeatS;
        readMesh();
    }
    m_table.follow(peers, steadyS());
    m_leaderProcess = m_switchboard.leaderProcess();

    for (const Switchboard::Arrival& arrival : arrivals) {
        const std::optional<Envelope> envelope = decodeEnvelope(arrival.message.header);
        if (const RejectReason why = envelope ? handleMessage(arrival, *envelope) : kMalformed) {
            m_audit.record({arrival.from.name, arrival.from.host, "message", "refused", {{"reason", why}}}, steadyS());
        }
    }
    tickSessions();
    m_studyExchange.tick(*m_wire, m_leaderProcess);
    if (isHeartbeatDue && isLeaderConnected()) {
        sendHeartbeat();
    }
    if (m_isLeader) {
        const std::uint64_t digest = m_announcedRun ? m_announcedRun->digest() : 0;
        if (isHeartbeatDue || digest != m_announcedDigest || m_studyExchange.attempt() != m_announcedStudy.attempt) {
            m_announcedDigest = digest;
            m_announcedStudy.attempt = m_studyExchange.attempt();
            sendLeaderHeartbeats();
        }
        sendViews();
    }
}

/// Copies what the mesh has found, so that other threads can read it.
void PcNetwork::readMesh()
{
    transport::EncryptedMesh& mesh = m_switchboard.mesh();
    if (std::exchange(m_hasChangedInvitation, false)) {
        mesh.invitation = m_invitation;
    }
    m_invitation = mesh.invitation;
    m_leaderProblem = mesh.leaderProblem();
    m_incompatibleKeys = mesh.incompatibleKeys;
    m_addresses = m_isLeader ? addressesToShow(m_port) : std::vector<std::string>();
    if (const std::vector<transport::Member> members = mesh.members(); members != m_members) {
        m_members = members;
        m_ownName = std::ranges::find(members, m_ownKey, &transport::Member::key)->name;
        m_audit.record({members.front().name, {}, "member-list", "accepted", {{"members", auditedMembers(members)}}},
                       steadyS());
    }
    for (const auto& [why, count] : std::exchange(mesh.refused, {})) {
        for (std::uint64_t left = count; left > 0; --left) {
            m_audit.record({{}, {}, "connection", "refused", {{"reason", why}}}, steadyS());
        }
    }
    m_audit.closeWindows(steadyS());
}

RejectReason PcNetwork::handleMessage(const Switchboard::Arrival& arrival, const Envelope& envelope)
{
    const Payload& payload = envelope.payload;
    if (const auto* heartbeat = std::get_if<Heartbeat>(&payload); heartbeat && m_isLeader) {
        m_table.record(arrival.from, envelope.run, *heartbeat);
        return nullptr;
    }
    if (const auto* share = std::get_if<StudyShare>(&payload); share && m_isLeader) {
        return m_studyExchange.handleShare(*m_wire, arrival.from, *share, arrival.message.body);
    }
    if (isOfSession(payload)) {
        return passToSession(arrival, envelope);
    }
    return arrival.from.process == m_leaderProcess ? handleFromLeader(envelope, arrival.message.body) : kNotAllowed;
}

RejectReason PcNetwork::handleFromLeader(const Envelope& envelope, const MessageBody& body)
{
    const Payload& payload = envelope.payload;
    const bool isOfRun = m_commandLog && m_commandLog->run.id == envelope.run;
    if (const auto* heartbeat = std::get_if<LeaderHeartbeat>(&payload)) {
        if (heartbeat->offer && !fitsMembers(*heartbeat->offer, m_members, m_ownKey)) {
            return kNotAllowed;
        }
        if (heartbeat->offer != m_fromLeader.offer) {
            requestHeartbeats();
        }
        m_fromLeader = *heartbeat;
        // A run goes on without the leader that has started it, but a proposal does not.
        if (m_commandLog && !isOfRun && m_commandLog->manifest.initialNodes.empty()) {
            m_commandLog.reset();
            m_runState = {PcState::idle};
        }
    } else if (const auto* manifest = std::get_if<RunManifest>(&payload)) {
        const bool isKnown =
            isOfRun && (manifest->initialNodes.empty() || !m_commandLog->manifest.initialNodes.empty());
        return isKnown ? nullptr : handleManifest(envelope.run, *manifest);
    } else if (const auto* entries = std::get_if<LogEntries>(&payload)) {
        return isOfRun ? m_commandLog->add(*entries) : nullptr;
    } else if (const auto* shares = std::get_if<StudyShares>(&payload)) {
        m_studyExchange.handleShares(*shares, body);
    } else if (std::holds_alternative<DuplicateNode>(payload)) {
        m_isDuplicateUntilS = steadyS() + m_switchboard.mesh().silentS;
    } else if (!std::holds_alternative<ShownView>(payload) || !body || body->size() > kMaxViewBytes) {
        return kMalformed;
    } else if (isOfRun) {
        m_receivedViews.push_back(body);
        if (m_receivedViews.size() > kMaxKeptViews) {
            m_receivedViews.pop_front();
        }
    }
    return nullptr;
}

RejectReason PcNetwork::handleManifest(std::uint64_t run, const RunManifest& manifest)
{
    const Result<CommandLogPtr> log = CommandLog::create(run, manifest);
    if (!log) {
        return kMalformed;
    }
    m_commandLog = *log;
    m_runState = {PcState::preparing};
    m_receivedViews.clear();
    requestHeartbeats();
    return nullptr;
}

bool PcNetwork::isPartOf(SessionKind kind, const transport::PeerInfo& peer) const
{
    const std::vector<transport::Member>& members = m_sessions.at(kind).members;
    return (!peer.isRecorder || kind == SessionKind::lab) && std::ranges::any_of(members, [&peer](const auto& member) {
               return member.key == peer.key && member.name == peer.name;
           });
}

RejectReason PcNetwork::passToSession(const Switchboard::Arrival& arrival, const Envelope& envelope)
{
    // A session keeps an account for every process that it has met, and a member can invent any number of them.
    constexpr std::size_t kMaxProcessesPerMember = 1000;
    for (auto& [kind, each] : m_sessions) {
        if (each.run == envelope.run && arrival.isForRecorder == (kind == SessionKind::recorder)) {
            if (!isPartOf(kind, arrival.from)) {
                return kNotAllowed;
            }
            std::set<ProcessId>& known = each.processesByKey[arrival.from.key];
            if (known.size() < kMaxProcessesPerMember) {
                known.insert(arrival.from.process);
            }
            return known.contains(arrival.from.process)
                       ? each.session->handleMessage(arrival.from, envelope.payload, arrival.message.body)
                       : "too-many";
        }
    }
    return nullptr;  // Messages of a run may arrive before its session exists here, and after it.
}

void PcNetwork::tickSessions()
{
    transport::EncryptedMesh& mesh = m_switchboard.mesh();
    const bool isInStudy = m_ownStudy.id != 0 && m_fromLeader.offer == m_ownStudy;
    mesh.maxBodyBytes = isInStudy ? StudyExchange::kMaxBodyBytes : kMaxViewBytes;
    for (const auto& [kind, each] : m_sessions) {
        Switchboard::Peers peers = m_switchboard.peers();
        std::erase_if(peers, [&, ofKind = kind](const auto& peer)
                                 GOSSIP_REQUIRES(m_mutex) { return !isPartOf(ofKind, peer.second); });
        each.session->tick(peers);
        mesh.maxBodyBytes = std::max(mesh.maxBodyBytes, each.session->maxBodyBytes());
    }
}

void PcNetwork::sendHeartbeat()
{
    Heartbeat heartbeat{m_runState};
    if (m_fromLeader.offer) {
        heartbeat.study = m_fromLeader.offer->id;
        heartbeat.metrics = m_fromLeader.offer == m_ownStudy ? m_studyState : PcMetrics{PcState::asked};
    }
    if (PcState& state = heartbeat.metrics.state; m_progress && state != PcState::running) {
        state = state == PcState::preparing ? state : PcState::downloading;
        heartbeat.metrics.progress = m_progress;
    }
    for (const auto& [process, peer] : m_switchboard.peers()) {
        heartbeat.reachable.insert(heartbeat.reachable.end(), peer.isRecorder ? 0 : 1, peer.name);
    }
    const std::uint64_t run = m_commandLog ? m_commandLog->run.id : 0;
    if (m_commandLog) {
        heartbeat.hasStart = !m_commandLog->manifest.initialNodes.empty();
        heartbeat.logDigest = m_commandLog->digest();
    }
    const auto lab = m_sessions.find(SessionKind::lab);
    const bool hasSession = lab != m_sessions.end() && lab->second.run == run;
    transport::EncryptedMesh& mesh = m_switchboard.mesh();
    mesh.silentS = (m_runState.state == PcState::running ? m_commandLog->run.scenario.nodes : NodesSpec()).silentS;
    if (hasSession) {
        lab->second.session->fillByteCounts(heartbeat.metrics);
        heartbeat.metrics.residentBytes = platform::processUsage().residentBytes;
        // A member and the recorder may each wait for all local models, a server's and a few pushes.
        mesh.maxQueuedBodies = 3 * (lab->second.session->share().workers.size() + 3);
    }
    for (const std::vector<PcStatus> all = pcs(); const auto& [kind, each] : m_sessions) {
        each.session->setPcStatus(all);
    }
    MessageSender{*m_wire, run}.send(m_leaderProcess, heartbeat);
}

void PcNetwork::sendLeaderHeartbeats()
{
    MessageSender sender{*m_wire, m_announcedRun ? m_announcedRun->run.id : 0};
    LeaderHeartbeat toOthers{pcs()};
    toOthers.whyStudyEnded = m_announcedStudy.whyStudyEnded;
    LeaderHeartbeat toSites = m_announcedStudy;
    toSites.pcs = toOthers.pcs;
    for (const auto& [process, peer] : m_switchboard.peers()) {
        const bool isSite =
            toSites.offer && std::ranges::count(toSites.offer->members, peer.key, &transport::Member::key) > 0;
        if (!peer.isRecorder) {
            sender.send(process, isSite ? toSites : toOthers);
        }
    }
    for (const ProcessId duplicate : m_switchboard.duplicates()) {
        sender.send(duplicate, DuplicateNode());
    }
    for (const auto& [name, pc] : m_table.byName()) {
        bringUpToDate(pc);
    }
}

void PcNetwork::bringUpToDate(const PcTable::Entry& pc)
{
    if (!m_announcedRun || !m_announcedRun->findHost(pc.peer.name)) {
        return;
    }
    const std::uint64_t run = m_announcedRun->run.id;
    const bool isProposal = m_announcedRun->manifest.initialNodes.empty();
    // A PC that has restarted must not begin a run that is over.
    const auto isGoingOn = [run](const auto& each) {
        return each.second.run == run && each.second.heartbeat.metrics.state == PcState::running;
    };
    const bool lacksRun = pc.run == run ? !isProposal && !pc.heartbeat.hasStart
                                        : isProposal || std::ranges::any_of(m_table.byName(), isGoingOn);
    MessageSender sender{*m_wire, run};
    if (lacksRun) {
        sender.send(pc.peer.process, m_announcedRun->manifest);
    }
    if (lacksRun || (pc.run == run && pc.heartbeat.logDigest != m_announcedDigest)) {
        sender.send(pc.peer.process, m_announcedRun->entries());
    }
}

void PcNetwork::sendViews()
{
    constexpr std::size_t kMaxQueuedViews = 2;
    for (const MessageBody& view : std::exchange(m_unsentViews, {})) {
        for (const auto& [name, pc] : m_table.byName()) {
            auto& queued = m_queuedViews[name];
            std::erase_if(queued, [](const auto& each) { return each.expired(); });
            if (m_announcedRun && pc.run == m_announcedRun->run.id && pc.peer.key != m_ownKey &&
                queued.size() < kMaxQueuedViews) {
                const auto owner = std::make_shared<const MessageBody>(view);
                queued.push_back(owner);
                MessageSender{*m_wire, pc.run}.send(pc.peer.process, ShownView(), transport::Lane::bulk,
                                                    MessageBody(owner, view.get()));
            }
        }
    }
}

void PcNetwork::requestHeartbeats()
{
    m_nextHeartbeatS = 0.0;
    m_wire->wake();
}

// --- Called from other threads ---

/// A member shows only the names in its own list, whatever the leader's heartbeat says.
std::vector<PcStatus> PcNetwork::pcs() const
{
    if (m_isLeader) {
        return m_table.statusOf(m_members, m_announcedStudy.offer, m_incompatibleKeys, steadyS());
    }
    const auto isStranger = [this](const std::string& name) GOSSIP_REQUIRES(m_mutex) {
        return std::ranges::count(m_members, name, &transport::Member::name) == 0;
    };
    std::vector<PcStatus> all;
    for (const transport::Member& member : m_members) {
        all.push_back(isLeaderConnected() ? pcNamed(m_fromLeader.pcs, member.name) : PcStatus{member.name});
        std::erase_if(all.back().unreachable, isStranger);
    }
    return all;
}

NodeStatus PcNetwork::status() const
{
    NodeStatus status;
    const Lock lock(m_mutex);
    const double nowS = steadyS();
    status.self = m_ownName;
    status.isLeader = m_isLeader;
    status.port = m_port;
    status.addresses = m_addresses;
    status.code = m_invitation.isOpen(nowS) ? m_invitation.code().text() : "";
    status.codeLeftS = std::max(0.0, m_invitation.endsS() - nowS);
    status.whyCodeEnded = m_invitation.whyEnded(nowS);
    status.isConnected = isLeaderConnected() && nowS >= m_isDuplicateUntilS;
    if (nowS < m_isDuplicateUntilS) {
        status.problem = {GOSSIP_TEXT("Another PC is connected as %1, probably one that was copied from this one. Join "
                                      "with a code and another name."),
                          {m_ownName}};
    } else if (!status.isConnected) {
        status.problem = m_leaderProblem.text;
        status.needsAddress = m_leaderProblem.needsAddress;
        status.needsCode = m_leaderProblem.needsCode;
    }
    status.pcs = pcs();
    const bool isOver = m_studyState.state == PcState::ended || m_studyState.state == PcState::refused;
    if (status.isConnected && !(isOver && m_fromLeader.offer == m_ownStudy)) {
        status.offer = m_fromLeader.offer;
    }
    return status;
}

std::vector<transport::Member> PcNetwork::members() const
{
    const Lock lock(m_mutex);
    return m_members;
}

std::string PcNetwork::ownName() const
{
    const Lock lock(m_mutex);
    return m_ownName;
}

PcNetwork::CommandLogPtr PcNetwork::commandLog() const
{
    const Lock lock(m_mutex);
    return m_commandLog;
}

void PcNetwork::setRunState(const CommandLogPtr& about, PcState state, LocalizedText problem)
{
    const Lock lock(m_mutex);
    if (about == m_commandLog) {
        m_runState = {.state = state, .problem = std::move(problem)};
        requestHeartbeats();
    }
}

std::shared_ptr<DistributedSession> PcNetwork::createSession(SessionKind kind, const CommandLogPtr& log,
                                                             std::vector<transport::Member> members)
{
    const bool isRecorder = kind == SessionKind::recorder;
    const Lock lock(m_mutex);
    const SessionRole role{m_switchboard.process(isRecorder),
                           isRecorder ? Placement::kObserver : log->findHost(m_ownName).value()};
    auto session = std::make_shared<DistributedSession>(m_switchboard.wire(isRecorder), log, role);
    if (const Session previous = std::exchange(m_sessions[kind], {session, log->run.id, std::move(members), {}});
        previous.session) {
        previous.session->abandon();
    }
    requestHeartbeats();
    return session;
}

std::vector<std::string> PcNetwork::takeShown()
{
    const Lock lock(m_mutex);
    std::vector<std::string> views;
    for (const MessageBody& view : std::exchange(m_receivedViews, {})) {
        views.push_back(*view);
    }
    return views;
}

LeaderHeartbeat PcNetwork::leaderHeartbeat() const
{
    const Lock lock(m_mutex);
    return m_isLeader ? m_announcedStudy : m_fromLeader;
}

void PcNetwork::setStudyState(const StudyOffer& offer, PcState state, LocalizedText problem)
{
    const Lock lock(m_mutex);
    m_ownStudy = offer;
    m_studyState = {.state = state, .problem = std::move(problem)};
    m_progress.reset();
    requestHeartbeats();
}

void PcNetwork::setProgress(std::optional<double> share)
{
    const Lock lock(m_mutex);
    m_progress = share ? std::optional(std::clamp(*share, 0.0, 1.0)) : std::nullopt;
}

void PcNetwork::invite()
{
    const Lock lock(m_mutex);
    m_invitation = {m_ownKey, steadyS()};
    m_hasChangedInvitation = true;
    requestHeartbeats();
}

void PcNetwork::announceRun(CommandLogPtr log)
{
    const Lock lock(m_mutex);
    m_announcedRun = std::move(log);
    m_unsentViews.clear();
    requestHeartbeats();
}

void PcNetwork::announceStudy(std::optional<StudyOffer> offer, LocalizedText whyEnded)
{
    const Lock lock(m_mutex);
    m_studyExchange.collectFrom(offer ? offer->members : std::vector<transport::Member>());
    if (offer && m_invitation.isOpen(steadyS())) {
        m_invitation.end(GOSSIP_TEXT("The code has ended because a study has begun."), steadyS());
        m_hasChangedInvitation = true;
    }
    m_announcedStudy = {{}, std::move(offer), m_studyExchange.attempt(), std::move(whyEnded)};
    requestHeartbeats();
}

PcTable PcNetwork::table() const
{
    const Lock lock(m_mutex);
    return m_table;
}

void PcNetwork::showToMembers(std::string bytes)
{
    const Lock lock(m_mutex);
    if (bytes.size() <= kMaxViewBytes) {
        m_unsentViews.push_back(std::make_shared<const std::string>(std::move(bytes)));
        m_wire->wake();
    }
}

}  // namespace gossip::remote
