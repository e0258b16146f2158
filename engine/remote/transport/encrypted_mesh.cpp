// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/encrypted_mesh.h"

#include <zmq.hpp>

#include <algorithm>
#include <set>

namespace gossip::transport {

namespace {

constexpr const char* kWakeEndpoint = "inproc://bell";

}  // namespace

EncryptedMesh::EncryptedMesh(MemberFile file, std::string path)
    : m_file(std::move(file)),
      m_listKeeper(m_file, std::move(path)),
      m_self(*m_file.self()),
      m_authenticator(m_context, zmq::socket_type::rep),
      m_listener(m_context, zmq::socket_type::router),
      m_wakeReceiver(m_context, zmq::socket_type::pair),
      m_wakeSender(m_context, zmq::socket_type::pair)
{
    m_wakeReceiver.bind(kWakeEndpoint);
    m_wakeSender.connect(kWakeEndpoint);
}

Result<std::unique_ptr<EncryptedMesh>> EncryptedMesh::open(const MeshOptions& options)
{
    Result<MemberFile> file = MemberFile::read(options.memberFile);
    GOSSIP_TRY(file);
    if (zmq_has("curve") == 0) {
        return error(GOSSIP_TEXT(
            "This system's ZeroMQ does not support encryption (CURVE), so it cannot connect to other PCs."));
    }
    std::unique_ptr<EncryptedMesh> mesh(new EncryptedMesh(std::move(*file), options.memberFile));
    mesh->m_listKeeper.createsListFile = options.port.has_value();
    mesh->m_listKeeper.reload();
    for (const std::string& peer : options.peers) {
        GOSSIP_TRY(mesh->m_dialer.addConfiguredAddress(peer));
    }
    if (options.beacon) {
        mesh->m_beacon.emplace();
    }
    mesh->m_interface = options.interface;
    GOSSIP_TRY(options.port ? mesh->listen(*options.port) : Result<void>());
    mesh->followLocalAddresses();
    return mesh;
}

Result<void> EncryptedMesh::listen(int port)
{
    m_listener.configureForNetwork();
    m_listener.set(zmq::sockopt::curve_server, 1);
    m_listener.set(zmq::sockopt::curve_secretkey, m_file.secret);
    m_listener.set(zmq::sockopt::zap_domain, "gossiplab");
    m_listener.set(zmq::sockopt::router_mandatory, 1);
    // Otherwise ZeroMQ would keep a second connection with the same routing id, and its frames, unread forever.
    m_listener.set(zmq::sockopt::router_handover, 1);
    m_authenticator.bind("inproc://zeromq.zap.01");
    const Result<int> opened = m_listeningPort.open(port, !m_interface.empty());
    GOSSIP_TRY(opened);
    m_connections.port = *opened;
    return {};
}

/// The network may come up after this process has started, and its addresses may change.
void EncryptedMesh::followLocalAddresses()
{
    const std::vector<LocalAddress> current = localAddresses(m_interface);
    m_unavailableInterface = current.empty() ? m_interface : "";
    if (m_connections.port != 0) {
        m_listeningPort.update(current);
    }
    if (m_beacon) {
        m_beacon->addresses = current;
        if (m_connections.port != 0) {
            m_beacon->announce(m_file, m_connections.port);
        }
    }
}

void EncryptedMesh::close()
{
    m_connections.entries.clear();
    m_dialer.close();
    m_beacon.reset();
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

/// Answers pending ZAP authentication requests; see https://rfc.zeromq.org/spec/27/
void EncryptedMesh::answerHandshakes()
{
    for (auto asked = m_authenticator.receive(); !asked.empty(); asked = m_authenticator.receive()) {
        const std::string key(asked.back().to_string_view());
        const std::vector<std::string> admitted = memberList().admittedKeys();
        const bool wasMember = memberList().findMember(key) != nullptr;
        const bool isAdmitted = std::ranges::count(admitted, key) > 0 ||
                                (!wasMember && m_newcomers.admit(key, asked.at(3).to_string(), steadyS()));
        if (!isAdmitted) {
            ++refused[wasMember ? "revoked" : "not-a-member"];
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
        m_handshakeFailures.finishEvents(m_accepted.countAnonymous());
        m_accepted.evictExcess(refused);
    }
    std::uint64_t bytes = 0;
    for (int left = kMaxFramesPerCall; left > 0 && bytes < ConnectionTable::kMaxUndeliveredBytes; --left) {
        const std::vector<zmq::message_t> frames = socket.receive();
        if (frames.empty()) {
            return;
        }
        Connection& connection = connectionFor(socket, frames);
        bytes += wireBytesOf(frames.back());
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
        const bool isMember = memberList().findActiveMember(connection.key) != nullptr;
        if (!isMember && (connection.isBroken || ++connection.framesAsNonMember > NewcomerGate::kMaxFrames ||
                          frames.back().size() > NewcomerGate::kMaxFrameBytes)) {
            connection.isBroken = true;
            continue;
        }
        auto taken = connection.receiveFrame(frames.back().to_string_view(), isMember ? maxBodyBytes : 0, m_buffers);
        if (const auto* signal = std::get_if<ControlFrame>(&taken)) {
            handleControlFrame(connection, *signal);
        } else if (const auto* refusal = std::get_if<Connection::Rejection>(&taken)) {
            ++refused[refusal->reason];
            if (const Member* member = memberList().findActiveMember(connection.key);
                member && !refusal->version.empty()) {
                incompatibleVersions[member->name] = refusal->version;
            }
        } else if (auto* message = std::get_if<WireMessage>(&taken); message && m_connections.peerInfoOf(connection)) {
            arrivals.push_back({*m_connections.peerInfoOf(connection), std::move(*message)});
        }
    }
}

Connection& EncryptedMesh::connectionFor(Socket& socket, const std::vector<zmq::message_t>& frames)
{
    if (&socket != &m_listener) {
        return m_connections.outgoing(socket);
    }
    const std::string route(frames.front().to_string_view());
    const std::string key = fromHex(propertyOf(frames.back(), "User-Id"));
    if (const auto known = m_connections.entries.find({&socket, route});
        known != m_connections.entries.end() && known->second.key == key) {
        return known->second;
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
    return connection;
}

void EncryptedMesh::handleControlFrame(Connection& connection, const ControlFrame& signal)
{
    if (const auto* keepAlive = std::get_if<KeepAlive>(&signal)) {
        if (keepAlive->listDigest != memberList().digest && memberList().findActiveMember(connection.key) &&
            std::exchange(connection.sentListDigest, memberList().digest) != memberList().digest) {
            connection.send(MemberListUpdate{memberList().text});
        }
        if (connection.peer.process == 0) {
            handleGreeting(connection, *keepAlive);
        }
    } else if (const auto* newer = std::get_if<MemberListUpdate>(&signal)) {
        if (const Result<MemberList> told = MemberList::read(newer->text, m_file.ownerKey); !told) {
            ++refused["malformed"];
        } else if (m_listKeeper.adopt(*told)) {
            m_advertisedAddresses.clear();  // A peer that has just become a member has not been sent them.
        }
    } else if (const auto from = m_connections.peerInfoOf(connection);
               from && (from->isNode || from->roles.controller)) {
        int left = 4 * kMaxMembers;  // A huge address book must not keep this thread from its other work.
        for (const auto& [address, key] : std::get<AddressBook>(signal).keyByAddress) {
            if (left-- > 0) {
                m_dialer.addAddress(translatePassedAddress(address, connection.host), key);
            }
        }
    }
}

void EncryptedMesh::handleGreeting(Connection& connection, const KeepAlive& keepAlive)
{
    // The connecting side determines the lane.
    const Lane lane = connection.isAccepted ? keepAlive.lane : connection.peer.lane;
    connection.peer = keepAlive;
    connection.peer.lane = lane;
    connection.peer.process = deriveProcessId(connection.key, keepAlive.process);
    m_handshakeFailures.discount(keepAlive.failedKeyAttempts);
    if (lane == Lane::control && m_connections.peerInfoOf(connection)) {
        incompatibleVersions.erase(m_connections.peerInfoOf(connection)->name);
        connection.send(m_connections.addresses());
    }
}

void EncryptedMesh::handleSocketEvent(Socket& socket, const Socket::Event& event)
{
    const bool isListener = &socket == &m_listener;
    if (isListener) {
        m_accepted.recordEvent(event);
    } else if (event.kind == ZMQ_EVENT_CONNECTED) {
        Connection& connection = m_connections.outgoing(socket);
        connection.tcp = platform::TcpConnection(event.value);
        connection.wasEstablished = true;
    }
    // After a frame that it cannot decrypt, libzmq may stop reading a connection while keeping it open and writing to
    // it. It does not report which connection is affected.
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        m_connections.strictLivenessUntilS = steadyS() + silentS + 2.0 * kHeartbeatS;
    }
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL && event.value == ZMQ_PROTOCOL_ERROR_ZMTP_INVALID_SEQUENCE) {
        ++refused["replayed"];
    } else if (isListener || event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        m_handshakeFailures.recordEvent(event);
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
    m_dialer.handleSocketEvent(socket, event);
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
        refused["unreadable"] += m_handshakeFailures.takeCount();
        m_listKeeper.reload();
        refused["not-a-member"] += m_newcomers.expire(memberList(), nowS);
        sendKeepAlives();
        followLocalAddresses();
    }
    enforceLimits();
    if (m_beacon) {
        for (const auto& [address, key] : m_beacon->takeDiscovered(m_file)) {
            m_dialer.addAddress(address, key);
        }
    }
    m_dialer.updateDialTargets();
    std::erase_if(m_connections.entries, [&](const auto& each) {
        return each.first.first == &m_listener && each.second.isBroken && nowS - each.second.lastReceivedS > silentS;
    });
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
        m_listeningPort.reset();
        m_accepted = {};
        for (auto& [place, connection] : m_connections.entries) {
            connection.isBroken = connection.isBroken || connection.isAccepted;
            connection.descriptor = -1;
        }
    }
}

void EncryptedMesh::sendKeepAlives()
{
    const AddressBook known = m_connections.addresses();
    const std::vector<std::string> admitted = memberList().admittedKeys();
    std::set<ProcessId> heard;
    for (const auto& [place, connection] : m_connections.entries) {
        if (connection.peer.lane == Lane::control && m_connections.isOpen(connection)) {
            heard.insert(connection.peer.process);
        }
    }
    for (auto& [place, connection] : m_connections.entries) {
        const bool isNotAdmitted =
            std::ranges::count(admitted, connection.key) == 0 && !m_newcomers.isWaiting(connection.key);
        // After a network partition TCP retries at growing intervals, so opening a new connection is faster.
        connection.isBroken = isNotAdmitted || !m_connections.isOpen(connection) ||
                              (connection.peer.process != 0 && !heard.contains(connection.peer.process));
        m_connections.sendKeepAlive(connection);
        if (known.keyByAddress != m_advertisedAddresses && connection.peer.lane == Lane::control &&
            m_connections.peerInfoOf(connection)) {
            connection.send(known);
        }
    }
    m_advertisedAddresses = known.keyByAddress;
    for (const auto& [address, key] : m_advertisedAddresses) {
        m_dialer.addAddress(address, key);
    }
    for (const Member& member : memberList().members) {
        m_dialer.addAddress(member.address, member.key);
    }
}

}  // namespace gossip::transport
