// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/encrypted_mesh.h"

#include <zmq.hpp>

#include <algorithm>
#include <set>

namespace gossip::transport {

namespace {

constexpr const char* kWakeEndpoint = "inproc://bell";

}  // namespace

EncryptedMesh::EncryptedMesh(MeshOptions options)
    : m_folder(std::move(options.folder)),
      m_membership(std::move(options.membership)),
      m_code(options.code)
{
    if (m_code) {
        m_connections.joinRequest = {m_code->token, usablePcName(options.name)};
    }
    m_wakeReceiver.bind(kWakeEndpoint);
    m_wakeSender.connect(kWakeEndpoint);
    m_authenticator.bind("inproc://zeromq.zap.01");
    m_listener.configureForNetwork();
    m_listener.set(zmq::sockopt::curve_server, 1);
    m_listener.set(zmq::sockopt::curve_secretkey, m_membership.secret);
    m_listener.set(zmq::sockopt::zap_domain, "gossiplab");
    m_listener.set(zmq::sockopt::router_mandatory, 1);
    // Otherwise ZeroMQ would keep a second connection with the same routing id, and its frames, unread forever.
    m_listener.set(zmq::sockopt::router_handover, 1);
    // With this option, the wildcard means both families. ZeroMQ falls back to IPv4 on a PC without IPv6.
    m_listener.set(zmq::sockopt::ipv6, 1);
}

Result<std::unique_ptr<EncryptedMesh>> EncryptedMesh::open(MeshOptions options)
{
    if (zmq_has("curve") == 0) {
        return error(GOSSIP_TEXT(
            "This system's ZeroMQ does not support encryption (CURVE), so it cannot connect to other PCs."));
    }
    const std::optional<int> port = options.port;
    std::unique_ptr<EncryptedMesh> mesh(new EncryptedMesh(std::move(options)));
    if (!mesh->listen(port.value_or(kClusterPort)) && (port || mesh->isLeader() || !mesh->listen(0))) {
        const std::string reason = zmq_strerror(zmq_errno());
        return error(GOSSIP_TEXT("Cannot listen on port %1: %2. Close the other program that uses it."),
                     {std::to_string(port.value_or(kClusterPort)), reason});
    }
    mesh->m_responder.emplace(mesh->port());
    return mesh;
}

bool EncryptedMesh::listen(int port)
{
    if (!m_listener.bind("tcp://*:" + (port == 0 ? "*" : std::to_string(port)))) {
        return false;
    }
    m_endpoint = m_listener.lastEndpoint();
    m_connections.port = std::stoi(portOf(m_endpoint));
    return true;
}

std::vector<Member> EncryptedMesh::members() const
{
    return m_connections.joinRequest ? std::vector<Member>() : m_membership.members;
}

LeaderProblem EncryptedMesh::leaderProblem() const
{
    const Member leader = m_membership.members.empty() ? Member() : m_membership.members.front();
    if (incompatibleKeys.contains(leader.key)) {
        return {
            {GOSSIP_TEXT("The leader has another version of Gossip Lab. Install the same version on all PCs."), {}}};
    }
    return m_search ? m_search->problem(leader.name) : LeaderProblem();
}

void EncryptedMesh::wake()
{
    if (!m_isWakePending.exchange(true)) {
        const Lock lock(m_wakeMutex);
        m_wakeSender.send({}, "!");
    }
}

std::vector<EncryptedMesh::ReceivedMessage> EncryptedMesh::receive(double timeoutS)
{
    std::vector<Socket*> sockets{&m_wakeReceiver, &m_authenticator, &m_listener};
    for (const auto& [place, connection] : m_connections.entries) {
        if (place.first != &m_listener) {
            sockets.push_back(place.first);
        }
    }
    std::vector<ReceivedMessage> arrivals;
    for (Socket* socket : Socket::waitFor(sockets, timeoutS)) {
        if (socket == &m_wakeReceiver) {
            m_wakeReceiver.receive();
            m_isWakePending = false;
        } else if (socket == &m_authenticator) {
            answerHandshakes();
        } else {
            readSocket(*socket, arrivals);
        }
    }
    runMaintenance();
    return arrivals;
}

/// Answers pending ZAP authentication requests; see https://rfc.zeromq.org/spec/27/. The leader lets any key finish the
/// handshake, so that it can read its token and give an answer that cannot be forged.
void EncryptedMesh::answerHandshakes()
{
    for (auto asked = m_authenticator.receive(); !asked.empty(); asked = m_authenticator.receive()) {
        const std::string key(asked.back().to_string_view());
        const bool isAdmitted = isLeader() || m_membership.find(key) != nullptr;
        if (!isAdmitted) {
            ++refused["not-a-member"];
        }
        m_authenticator.send({"1.0", asked.at(1).to_string(), isAdmitted ? "200" : "400", "", toHex(key), ""});
    }
}

void EncryptedMesh::readSocket(Socket& socket, std::vector<ReceivedMessage>& arrivals)
{
    constexpr int kMaxFramesPerCall = 256;  // Keeps a peer that sends continuously from starving the others.
    // Handle events first: the descriptor of a closed connection may already have been reused for a new one.
    while (const std::optional<Socket::Event> event = socket.nextEvent()) {
        handleSocketEvent(socket, *event);
    }
    if (&socket == &m_listener) {
        m_accepted.evictExcess(refused);
    }
    std::uint64_t bytes = 0;
    for (int left = kMaxFramesPerCall; left > 0 && bytes < ConnectionTable::kMaxUndeliveredBytes; --left) {
        const std::vector<zmq::message_t> frames = socket.receive();
        if (frames.empty()) {
            return;
        }
        bytes += wireBytesOf(frames.back());
        Connection* const ofMember = connectionFor(socket, frames);
        if (ofMember == nullptr) {
            continue;
        }
        Connection& connection = *ofMember;
        connection.deliveredBytes += wireBytesOf(frames.back());
        if (frames.size() > (connection.isAccepted ? 2U : 1U)) {  // A ROUTER socket puts the routing id first.
            connection.isBroken = true;
            ++refused["malformed"];
            continue;
        }
        // On a saturated link keep-alives are delayed, so bulk data also count as a sign of life.
        for (auto& [place, other] : m_connections.entries) {
            if (other.peer.process == connection.peer.process && other.peer.lane < connection.peer.lane &&
                other.peer.process != 0 && steadyS() >= m_connections.strictLivenessUntilS) {
                other.lastReceivedS = steadyS();
            }
        }
        auto taken = connection.receiveFrame(frames.back().to_string_view(), maxBodyBytes, m_buffers);
        if (const auto* signal = std::get_if<ControlFrame>(&taken)) {
            handleControlFrame(connection, *signal);
        } else if (const auto* rejection = std::get_if<Connection::Rejection>(&taken)) {
            ++refused[*rejection];
            if (std::string_view(*rejection) == Connection::kWrongVersion) {
                incompatibleKeys.insert(connection.key);
            }
        } else if (auto* message = std::get_if<WireMessage>(&taken); message && m_connections.peerInfoOf(connection)) {
            arrivals.push_back({*m_connections.peerInfoOf(connection), std::move(*message)});
        }
    }
}

/// Returns null if the frames are from a stranger or from a member that has been removed.
Connection* EncryptedMesh::connectionFor(Socket& socket, const std::vector<zmq::message_t>& frames)
{
    if (&socket != &m_listener) {
        Connection& outgoing = m_connections.outgoing(socket);
        return m_membership.find(outgoing.key) ? &outgoing : nullptr;
    }
    const std::string route(frames.front().to_string_view());
    const std::string key = keyFromHex(propertyOf(frames.back(), "User-Id"));
    if (!m_membership.find(key) && !admitStranger(route, frames.back(), key)) {
        return nullptr;
    }
    if (const auto known = m_connections.entries.find({&socket, route});
        known != m_connections.entries.end() && known->second.key == key) {
        return &known->second;
    }
    // A connecting peer may choose its routing id, including one that another peer used before.
    if (const auto replaced = m_connections.entries.extract({&socket, route})) {
        m_accepted.shutDown(replaced.mapped().descriptor);
    }
    Connection& connection = m_connections.add(socket, route, key);
    connection.host = canonicalIp(propertyOf(frames.back(), "Peer-Address"));
    m_connections.sendKeepAlive(connection);
    // The descriptor of a closed connection may have been reused.
    connection.descriptor = connection.isBroken ? -1 : descriptorOf(frames.back());
    connection.tcp = m_accepted.identify(connection.descriptor);
    return &connection;
}

/// A stranger may send one frame, to the leader only. Its connection then stays anonymous, and soon ends.
bool EncryptedMesh::admitStranger(const std::string& route, const zmq::message_t& frame, const std::string& key)
{
    if (!isLeader() || key.empty() || !m_accepted.takeStrangersFrame(descriptorOf(frame))) {
        m_accepted.shutDown(descriptorOf(frame));
        return false;
    }
    followRemovals();  // A removal ends the code, and must not be overwritten.
    const std::optional<JoinRefusal> refusal = invitation.admit(
        frame.to_string_view(), key, canonicalIp(propertyOf(frame, "Peer-Address")), m_membership, steadyS());
    if (refusal) {
        ++refused[*refusal == JoinRefusal::notAMember ? "not-a-member" : "wrong-code"];
        m_listener.send(route, encodeFrame(*refusal));
    } else {
        (void)m_membership.write(m_folder);  // If that fails, followRemovals() drops the member again.
    }
    return !refusal;
}

void EncryptedMesh::handleControlFrame(Connection& connection, const ControlFrame& signal)
{
    if (const auto* greeting = std::get_if<KeepAlive>(&signal)) {
        if (connection.peer.process == 0) {
            // The connecting side determines the lane.
            connection.peer = {deriveProcessId(connection.key, greeting->process),
                               connection.isAccepted ? greeting->lane : connection.peer.lane, greeting->port};
            incompatibleKeys.erase(connection.key);
            if (isLeader() && connection.peer.lane == Lane::control) {
                connection.send(MemberList{m_membership.members, m_connections.addresses()});
            }
        }
    } else if (!m_membership.isLeader(connection.key) || isLeader()) {
        ++refused["not-allowed"];
    } else if (const auto* list = std::get_if<MemberList>(&signal)) {
        adoptMemberList(connection, *list);
    } else if (m_search) {
        m_search->setRefusal(std::get<JoinRefusal>(signal));
    }
}

void EncryptedMesh::adoptMemberList(const Connection& toLeader, const MemberList& list)
{
    if (list.members.front().key != toLeader.key || std::ranges::count(list.members, m_ownKey, &Member::key) == 0) {
        ++refused["malformed"];
        return;
    }
    const std::string& known = m_membership.leaderAddress;
    const std::string address = m_membership.isAddressGiven ? known : toLeader.dialedAddress;
    if (list.members != m_membership.members || address != known) {
        m_membership.members = list.members;
        m_membership.leaderAddress = address;
        (void)m_membership.write(m_folder);  // If that fails, the PC needs a code again after its next start.
    }
    m_connections.joinRequest.reset();
    for (const auto& [seenAt, key] : list.keyByAddress) {
        m_dialer.addAddress(translatePassedAddress(seenAt, toLeader.host), key);
    }
}

void EncryptedMesh::handleSocketEvent(Socket& socket, const Socket::Event& event)
{
    const bool isListener = &socket == &m_listener;
    if (isListener) {
        m_accepted.recordEvent(event);
    } else if (event.kind == ZMQ_EVENT_CONNECTED) {
        m_connections.outgoing(socket).tcp = platform::TcpConnection(event.value);
    }
    // After a frame that it cannot decrypt, libzmq may stop reading a connection while keeping it open and writing to
    // it. It does not report which connection is affected.
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        m_connections.strictLivenessUntilS = steadyS() + silentS + 2.0 * kHeartbeatS;
        ++refused[event.value == ZMQ_PROTOCOL_ERROR_ZMTP_INVALID_SEQUENCE ? "replayed" : "unreadable"];
    }
    // If a descriptor is accepted again, its previous connection has ended, even if ZeroMQ has not reported that.
    if (event.kind == ZMQ_EVENT_DISCONNECTED || event.kind == ZMQ_EVENT_ACCEPTED ||
        (event.kind == ZMQ_EVENT_CLOSED && !isListener)) {
        for (auto& [place, connection] : m_connections.entries) {
            if (place.first == &socket && (!isListener || connection.descriptor == event.value)) {
                connection.isBroken = true;
                connection.descriptor = -1;
                m_lastMaintenanceS = 0.0;
            }
        }
    }
}

void EncryptedMesh::runMaintenance()
{
    constexpr double kEveryS = 0.02;
    const double nowS = steadyS();
    if (nowS - m_lastMaintenanceS < kEveryS) {
        return;
    }
    m_lastMaintenanceS = nowS;
    if (nowS - m_lastKeepAliveS >= kHeartbeatS) {
        m_lastKeepAliveS = nowS;
        followRemovals();
        sendKeepAlives();
        if (m_endpoint.empty()) {
            listen(port());
        }
    }
    enforceLimits();
    m_responder->answer({m_ownKey, invitation.salt()});
    searchForLeader();
    m_dialer.update();
    std::erase_if(m_connections.entries, [&](const auto& each) {
        return each.first.first == &m_listener && each.second.isBroken && nowS - each.second.lastReceivedS > silentS;
    });
}

void EncryptedMesh::followRemovals()
{
    const std::optional<PcMembership> saved = isLeader() ? PcMembership::read(m_folder) : std::nullopt;
    if (saved && saved->secret == m_membership.secret && saved->isLeader(m_ownKey) &&
        saved->members != m_membership.members) {
        m_membership.members = saved->members;
        invitation.end(GOSSIP_TEXT("The code has ended because a PC was removed."), steadyS());
    }
}

void EncryptedMesh::searchForLeader()
{
    const std::string leader = m_membership.members.empty() ? "" : m_membership.members.front().key;
    if (isLeader() || m_connections.controlConnection(leader)) {
        m_search.reset();
        return;
    }
    if (!m_search) {
        m_search.emplace(m_membership, m_code, m_broadcasts);
        m_dialer.addAddress(m_membership.leaderAddress, leader);
    }
    for (const Finder::Found& found : m_search->poll(m_membership)) {
        m_dialer.addAddress(found.address, found.announcement.key);
    }
    if (m_search->isRefused()) {
        m_dialer.close();
    }
}

void EncryptedMesh::enforceLimits()
{
    m_connections.enforceLimits(maxQueuedBodies, refused);
    for (auto& [place, connection] : m_connections.entries) {
        if (connection.isBroken) {  // The dialer closes the outgoing ones.
            m_accepted.shutDown(std::exchange(connection.descriptor, -1));
        }
    }
    m_accepted.enforceLimits(refused);

    // The only way to make ZeroMQ free a stuck connection is to end all accepted ones. Members connect again at once.
    constexpr std::size_t kMaxStuckConnections = 3;
    if (m_accepted.countStuck() > kMaxStuckConnections) {
        m_listener.unbind(std::exchange(m_endpoint, {}));
        m_accepted = {};
        for (auto& [place, connection] : m_connections.entries) {
            connection.isBroken = connection.isBroken || connection.isAccepted;
            connection.descriptor = -1;
        }
    }
}

void EncryptedMesh::sendKeepAlives()
{
    const MemberList list{m_membership.members, m_connections.addresses()};
    const bool sendsList = isLeader() && std::exchange(m_sentList, list) != list;
    std::set<ProcessId> heard;
    for (const auto& [place, connection] : m_connections.entries) {
        if (connection.peer.lane == Lane::control && m_connections.isOpen(connection)) {
            heard.insert(connection.peer.process);
        }
    }
    for (auto& [place, connection] : m_connections.entries) {
        // After a network partition TCP retries at growing intervals, so opening a new connection is faster.
        connection.isBroken = !m_membership.find(connection.key) || !m_connections.isOpen(connection) ||
                              (connection.peer.process != 0 && !heard.contains(connection.peer.process));
        m_connections.sendKeepAlive(connection);
        if (sendsList && connection.peer.lane == Lane::control && m_connections.peerInfoOf(connection)) {
            connection.send(list);
        }
    }
}

}  // namespace gossip::transport
